package com.example.contract.events;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.example.contract.Members;
import io.clusterboot.messaging.MessageName;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterWide @ClusterWide} events whose types differ between members.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ChangedEventContractTests {

	private static final Members MEMBERS = new Members();

	private static ConfigurableApplicationContext receiver;

	@BeforeAll
	static void start() {
		receiver = member("spring.application.name=shop", Listeners.class);
	}

	@AfterAll
	static void stop() {
		MEMBERS.close();
	}

	@Test
	void anotherVersionOfTheApplicationCausesGapsThatAreMerged(CapturedOutput output) {
		try (var old = member("spring.application.name=shop", OldListeners.class)) {
			Collections.nCopies(200, new OldName()).forEach(old::publishEvent);
			old.publishEvent(new OldPrice("A"));
			List<Object> seen = receiver.getBean(Gaps.class).seen;
			Members.await(() -> seen.contains(new Price("A", null)));
			old.publishEvent(new End());
			assertThat(received()).startsWith("gap").contains(new Price("A", null)).hasSizeLessThan(6);
			List.of(new Unheard(), new End()).forEach(old::publishEvent);
			assertThat(received()).isEmpty();
		}
		assertThat(output).containsOnlyOnce("unknown type: 'OldName'").contains("unknown type: 'Unheard'");
	}

	@ParameterizedTest
	@MethodSource("olderStocks")
	void aRenamedComponentIsAGapAndAnAddedOneHasItsDefault(Object event, Object expected) {
		try (Members own = new Members()) {
			List<Object> seen = own.start(StockListener.class).getBean(Gaps.class).seen;
			List.of(event, new End()).forEach(own.start(Object.class)::publishEvent);
			Members.await(() -> seen.contains(new End()));
			assertThat(seen).containsExactly(expected, new End());
		}
	}

	static List<Arguments> olderStocks() {
		return List.of(Arguments.of(new StockOfArticle("tea", 3), "gap"),
				Arguments.of(new UncountedStock("tea"), new Stock("tea", 0)));
	}

	@Test
	void anotherApplicationCausesNoGap() {
		try (var other = member("spring.application.name=billing", OldListeners.class)) {
			List.of(new OldName(), new End()).forEach(other::publishEvent);
			assertThat(received()).isEmpty();
		}
	}

	@Test
	void aTypeThatNoListenerAwaitsIsNoWarning(CapturedOutput output) {
		try (var replica = member("spring.application.name=shop", Object.class)) {
			List.of(new ForOthers(), new End()).forEach(replica::publishEvent);
			assertThat(received()).isEmpty();
		}
		assertThat(output).containsPattern("INFO .*unknown type: 'ForOthers'");
	}

	@Test
	void aListenerForASupertypeIsWarnedOfAnUnknownType(CapturedOutput output) {
		try (var audit = member("spring.application.name=audit", Audit.class)) {
			receiver.publishEvent(new Login());
			Members.await(() -> output.toString().contains("'Login'"));
			assertThat(output).containsPattern("WARN .*unknown type: 'Login'");
			assertThat(audit.getBean(Gaps.class).seen).isEmpty();
		}
	}

	private static ConfigurableApplicationContext member(String property, Class<?> beans) {
		return MEMBERS.start(beans, "clusterboot.name=all", "clusterboot.shutdown-delay=0s", property);
	}

	private static List<Object> received() {
		List<Object> seen = receiver.getBean(Gaps.class).seen;
		Members.await(() -> seen.contains(new End()));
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
	record Stock(String item, int count) {
	}

	@ClusterWide
	@MessageName("Stock")
	record StockOfArticle(String article, int count) {
	}

	@ClusterWide
	@MessageName("Stock")
	record UncountedStock(String item) {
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

	static class StockListener extends Gaps {

		@EventListener({ Stock.class, End.class })
		void on(Object event) {
			this.seen.add(event);
		}

	}

}
