package io.clusterboot.spring.autoconfigure.events;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.internal.topics.TopicFormat;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterWide @ClusterWide} events whose types differ between members.
 */
@Tag("slow")
class ChangedEventTypesTests {

	private static AnnotationConfigApplicationContext receiver;

	@BeforeAll
	static void start() {
		receiver = EventNodes.start(create("spring.application.name=shop", Listeners.class));
	}

	@AfterAll
	static void stop() {
		receiver.close();
	}

	@Test
	void aMemberWithoutListenersGetsNoGap() {
		try (var other = EventNodes.join(receiver, create("spring.application.name=shop", Gaps.class))) {
			other.publishEvent(new End());
			assertThat(received()).isEmpty();
			DefaultClusterTopics topics = other.getBean(DefaultClusterTopics.class);
			EventNodes.await(() -> topics.ready().isDone());
			List.of(new Price("A", "B"), new Price("C", "D"), new End()).forEach(receiver::publishEvent);
			assertThat(received()).hasSize(2);
			EventNodes.await(() -> topics.statistics().get(0).received() == 1);
			assertThat(topics.statistics().get(0).skipped()).isEqualTo(2);
			assertThat(other.getBean(Gaps.class).seen).isEmpty();
		}
	}

	@Test
	void aPublisherThatNamesNoApplicationIsAReplicaIfItHasTheSameRoles() {
		assertThat(receivedWithoutHeader("spring.application.name=shop")).containsExactly("gap");
		assertThat(receivedWithoutHeader("clusterboot.roles=billing")).isEmpty();
	}

	private List<Object> receivedWithoutHeader(String property) {
		try (var other = EventNodes.join(receiver, create(property))) {
			DefaultTopic<String> topic = other.getBean(DefaultClusterTopics.class)
				.toOthers("clusterboot.events", new EmptyEvents());
			List.of("Legacy", "End").forEach(topic::publish);
			return received();
		}
	}

	private static AnnotationConfigApplicationContext create(String property, Class<?>... beans) {
		return EventNodes.create(List.of("clusterboot.name=all", "clusterboot.host=127.0.0.1", property), beans);
	}

	private static List<Object> received() {
		List<Object> seen = receiver.getBean(Gaps.class).seen;
		EventNodes.await(() -> seen.contains(new End()));
		List<Object> before = new ArrayList<>(seen.subList(0, seen.indexOf(new End())));
		seen.clear();
		return before;
	}

	@ClusterWide
	record End() {
	}

	@ClusterWide
	record Price(String symbol, String reason) {
	}

	static class Gaps {

		final List<Object> seen = new CopyOnWriteArrayList<>();

		@EventListener(TopicGapEvent.class)
		void onGap() {
			this.seen.add("gap");
		}

	}

	static class Listeners extends Gaps {

		@EventListener({ Price.class, End.class })
		void on(Object event) {
			this.seen.add(event);
		}

	}

	/** Sends a name as an event without components and headers. */
	private static final class EmptyEvents implements TopicFormat<String> {

		@Override
		public String typeOf(String name) {
			return name;
		}

		@Override
		public byte[] encode(String name) {
			return "{}".getBytes(StandardCharsets.UTF_8);
		}

		@Override
		public String decode(String type, byte[] payload) {
			return type;
		}

	}

}
