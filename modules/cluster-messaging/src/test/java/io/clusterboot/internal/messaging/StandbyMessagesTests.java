package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Member;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which messages a member on standby handles. */
class StandbyMessagesTests {

	private static final Duration SOON = Patience.LIMIT;

	@Test
	void handlesAMessageThatNamesIt() {
		try (Nodes nodes = new Nodes(2)) {
			Nodes.Node blue = nodes.node(0);
			Nodes.Node green = nodes.node(1);
			AtomicInteger handled = new AtomicInteger();
			green.messenger()
				.handle(HandlerRegistration.of("count", (message) -> "" + handled.incrementAndGet(), String.class));
			green.runtime().putMetadata(Map.of(Member.STANDBY_KEY, "true")).join();
			assertThat(ask(blue, green)).succeedsWithin(SOON).isEqualTo("1");
			blue.messenger().tell(green.id(), "count", "", Map.of());
			Nodes.await("handled", () -> handled.get() == 2);
		}
	}

	private static CompletableFuture<String> ask(Nodes.Node from, Nodes.Node to) {
		return from.messenger().ask(to.id(), "count", "", Map.of(), String.class, SOON);
	}

}
