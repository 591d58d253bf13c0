package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.testsupport.HeldTimer;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that the messenger runs no callback on the thread of all timers. */
class SharedTimerTests {

	private final Nodes nodes = new Nodes(1);

	private final Nodes.Node node = this.nodes.node(0);

	private final HeldTimer timer = new HeldTimer(this.node.runtime().services());

	@AfterEach
	void stop() {
		this.timer.close();
		this.nodes.close();
	}

	@Test
	void aCallbackThatBlocksOnATimedOutAskDelaysNoTimer() {
		this.node.messenger()
			.handle(HandlerRegistration.of("silent", (message) -> new CompletableFuture<>(), String.class));
		this.timer.assertNotDelayedByCallbackOf(this.node.messenger()
			.ask(this.node.id(), "silent", "ping", Map.of(), String.class, Duration.ofMillis(1)));
	}

	@Test
	void aCallbackThatBlocksOnADrainDelaysNoTimer() {
		this.timer.assertNotDelayedByCallbackOf(this.node.messenger().drain(Patience.LIMIT));
	}

}
