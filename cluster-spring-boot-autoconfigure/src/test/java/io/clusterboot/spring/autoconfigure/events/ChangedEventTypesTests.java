package io.clusterboot.spring.autoconfigure.events;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.internal.topics.TopicFormat;
import io.clusterboot.messaging.MessageName;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterWide @ClusterWide} events whose types differ between members.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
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
	void anotherVersionOfTheApplicationCausesGapsThatAreMerged(CapturedOutput output) {
		try (var old = EventNodes.join(receiver, create("spring.application.name=shop", OldListeners.class))) {
			Collections.nCopies(200, new OldName()).forEach(old::publishEvent);
			old.publishEvent(new OldPrice("A"));
			List<Object> seen = receiver.getBean(Gaps.class).seen;
			EventNodes.await(() -> seen.contains(new Price("A", null)) && seen.get(seen.size() - 1).equals("gap"));
			old.publishEvent(new End());
			assertThat(received()).startsWith("gap").endsWith(new Price("A", null), "gap").hasSizeLessThan(6);
			List.of(new Unheard(), new End()).forEach(old::publishEvent);
			assertThat(received()).isEmpty();
		}
		assertThat(output).containsOnlyOnce("unknown type: 'OldName'")
			.contains("'Price': it lacks [reason]", "unknown type: 'Unheard'");
	}

	@Test
	void anotherApplicationCausesNoGap() {
		try (var other = EventNodes.join(receiver, create("spring.application.name=billing", OldListeners.class))) {
			List.of(new OldName(), new End()).forEach(other::publishEvent);
			assertThat(received()).isEmpty();
		}
	}

	@Test
	void aTypeThatNoListenerAwaitsIsNoWarning(CapturedOutput output) {
		try (var replica = EventNodes.join(receiver, create("spring.application.name=shop"))) {
			List.of(new ForOthers(), new End()).forEach(replica::publishEvent);
			assertThat(received()).isEmpty();
		}
		assertThat(output).containsPattern("INFO .*unknown type: 'ForOthers'");
	}

	@Test
	void aListenerForASupertypeIsWarnedOfAnUnknownType(CapturedOutput output) {
		try (var audit = EventNodes.join(receiver, create("spring.application.name=audit", Audit.class))) {
			receiver.publishEvent(new Login());
			EventNodes.await(() -> output.toString().contains("'Login'"));
			assertThat(output).containsPattern("WARN .*unknown type: 'Login'");
			assertThat(audit.getBean(Gaps.class).seen).isEmpty();
		}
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

	@ClusterWide
	@MessageName("Price")
	record OldPrice(String symbol) {
	}

	@ClusterWide
	record OldName() {
	}

	@ClusterWide
	record Unheard() {
	}

	@ClusterWide
	record ForOthers() {
	}

	@ClusterWide
	interface Audited {

	}

	record Login() implements Audited {
	}

	static class Audit extends Gaps {

		@EventListener({ Audited.class, End.class })
		void on(Object event) {
			this.seen.add(event);
		}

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

	static class OldListeners extends Gaps {

		@EventListener({ OldPrice.class, OldName.class, End.class })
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
