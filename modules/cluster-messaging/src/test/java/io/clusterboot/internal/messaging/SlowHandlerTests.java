package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a handler that blocks delays only its own messages, between real nodes.
 */
class SlowHandlerTests {

	private static final Duration SOON = Patience.LIMIT;

	private final Nodes nodes = new Nodes(2,
			MessagingSettings.builder()
				.maxPayloadBytes(64 * 1024)
				.queueBytes(256 * 1024)
				.windowBytes(64 * 1024)
				.maxOutstandingAsks(100)
				.build());

	private final Messenger sender = this.nodes.node(0).messenger();

	private final CountDownLatch gate = new CountDownLatch(1);

	private final Queue<Object> handled = new ConcurrentLinkedQueue<>();

	@AfterEach
	void close() {
		this.gate.countDown();
		this.nodes.close();
	}

	@ParameterizedTest(name = "at node {0}")
	@ValueSource(ints = { 0, 1 })
	void otherHandlersAnswerWhileTheQueueOfOneIsFull(int receiver) {
		NodeId to = serve(receiver);
		List<String> sent = new ArrayList<>();
		for (int round = 0; round < 3; round++) {
			assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> {
				while (sent.size() < 1000) {
					String payload = sent.size() + " ".repeat(10_000);
					this.sender.tell(to, "audit", payload, Map.of());
					sent.add(payload);
				}
			}).withMessageContaining("'audit'").extracting(UndeliveredException::reason).isEqualTo(Reason.QUEUE_FULL);
			// more than a window, so that it needs credit
			for (int i = 0; i < 10; i++) {
				assertThat(ask(to, "price", "x".repeat(50_000))).succeedsWithin(SOON);
			}
		}
		assertThat(sent).as("a queue and a window").hasSizeBetween(25, 33);
		this.gate.countDown();
		Nodes.await("all are handled", () -> this.handled.size() == sent.size());
		assertThat(this.handled).containsExactlyElementsOf(sent);
	}

	@Test
	void otherHandlersAnswerWhileOneHasAllAsksThatItMayHave() {
		NodeId to = serve(1);
		List<CompletableFuture<String>> open = IntStream.range(0, 100).mapToObj((i) -> ask(to, "audit", "x")).toList();
		assertThat(ask(to, "audit", "x")).failsWithin(SOON)
			.withThrowableThat()
			.withMessageContaining("max-outstanding-asks");
		assertThat(ask(to, "price", "x")).succeedsWithin(SOON);
		this.gate.countDown();
		assertThat(open).allSatisfy((answer) -> assertThat(answer).succeedsWithin(SOON));
	}

	@Test
	void aMemberThatLeavesHandlesWhatWasHeldBack() {
		NodeId to = serve(1);
		for (int i = 0; i < 20; i++) {
			this.sender.tell(to, "audit", "x".repeat(10_000), Map.of());
		}
		assertThat(ask(to, "price", "x")).succeedsWithin(SOON);
		assertThat(this.nodes.node(1).runtime().leave()).succeedsWithin(SOON);
		this.gate.countDown();
		assertThat(this.nodes.node(1).messenger().drain(SOON)).succeedsWithin(SOON).isEqualTo(true);
		assertThat(this.handled).hasSize(20);
	}

	@Test
	void aHandlerThatChangesHeadersKeepsItsWindow() {
		this.nodes.node(1)
			.messenger()
			.handle(HandlerRegistration.of("tenant", (message) -> message.headers().remove("tenant"), String.class));
		for (int i = 0; i < 30; i++) {
			assertThat(this.sender.ask(this.nodes.node(1).id(), "tenant", "x", Map.of("tenant", "x".repeat(8000)),
					String.class, SOON))
				.succeedsWithin(SOON);
		}
	}

	private NodeId serve(int index) {
		Messenger receiver = this.nodes.node(index).messenger();
		receiver.handle(HandlerRegistration.of("audit", (message) -> {
			this.gate.await();
			this.handled.add(message.payload());
			return null;
		}, String.class));
		receiver.handle(HandlerRegistration.of("price", IncomingMessage::payload, String.class));
		return this.nodes.node(index).id();
	}

	private CompletableFuture<String> ask(NodeId to, String handler, String payload) {
		return this.sender.ask(to, handler, payload, Map.of(), String.class, SOON);
	}

}
