package io.clusterboot.internal.messaging;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests connections for messages that a firewall drops while the members stay reachable.
 */
class DroppedConnectionTests {

	private static final Duration SOON = Duration.ofSeconds(10);

	private final List<AutoCloseable> resources = new ArrayList<>();

	private final CountDownLatch gate = new CountDownLatch(1);

	@AfterEach
	void close() throws Exception {
		this.gate.countDown();
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	/** One test for both cases, as each takes ten seconds. */
	@Test
	@Tag("slow")
	void aDroppedConnectionIsReplacedWithinTenSecondsAndAWorkingOneIsKept() throws Exception {
		Pair used = new Pair();
		Pair blocked = new Pair();
		blocked.block();
		used.proxy.drop();
		long dropped = System.nanoTime();
		CompletableFuture<String> lost = used.ask("echo");
		Nodes.await("the silence is noticed", () -> used.closed.get() == 1);
		assertThat(Duration.ofNanos(System.nanoTime() - dropped)).isLessThan(Duration.ofSeconds(10));
		assertThat(lost).failsWithin(SOON)
			.withThrowableThat()
			.havingCause()
			.isInstanceOf(UndeliveredException.class)
			.withMessageContaining("nothing arrived for 8 s");
		assertThat(used.ask("echo")).succeedsWithin(SOON);
		this.gate.countDown();
		assertThat(blocked.ask("blocks")).succeedsWithin(SOON);
		assertThat(blocked.proxy.connections()).isEqualTo(1);
	}

	@Test
	void lateFramesOfAConnectionDoNotFollowThoseOfItsSuccessor() throws Exception {
		Nodes nodes = new Nodes(2);
		TestPeer first = new TestPeer(null);
		TestPeer second = new TestPeer(null);
		this.resources.addAll(List.of(first, second, nodes));
		List<Object> handled = new CopyOnWriteArrayList<>();
		nodes.node(1)
			.messenger()
			.handle(HandlerRegistration.of("log", (message) -> String.valueOf(handled.add(message.payload())),
					String.class));
		NodeId to = nodes.node(1).id();
		ConversationHello hello = new ConversationHello(nodes.node(0).runtime().state().clusterId(), nodes.node(0).id(),
				to);
		first.dial(to.address(), hello).awaitOpen();
		second.dial(to.address(), hello).send(log("new"));
		second.next();
		first.send(log("late"));
		assertThat(first.awaitEnd()).contains("replaced");
		second.send(log("newer"));
		second.next();
		assertThat(handled).containsExactly("new", "newer");
	}

	@Test
	void whatEarlierConnectionsDeliveredCountsTowardsTheCeiling() throws Exception {
		Nodes nodes = new Nodes(2,
				MessagingSettings.builder().maxPayloadBytes(64 * 1024).windowBytes(64 * 1024).build());
		TestPeer first = new TestPeer(null);
		TestPeer second = new TestPeer(null);
		this.resources.addAll(List.of(first, second, nodes));
		nodes.node(1).messenger().handle(HandlerRegistration.of("blocks", (message) -> {
			this.gate.await();
			return null;
		}, byte[].class));
		nodes.node(1)
			.messenger()
			.handle(HandlerRegistration.of("log", (message) -> String.valueOf(this.gate.getCount()), String.class));
		NodeId to = nodes.node(1).id();
		ConversationHello hello = new ConversationHello(nodes.node(0).runtime().state().clusterId(), nodes.node(0).id(),
				to);
		Envelope large = new Envelope(Envelope.Kind.TELL, "blocks", "byte[]", 0, Map.of(), new byte[64 * 1024]);
		first.dial(to.address(), hello);
		for (int i = 0; i < 15; i++) {
			first.send(large);
		}
		first.send(log("below the ceiling"));
		first.next();
		second.dial(to.address(), hello).send(large, log("reaches it"));
		second.next();
		second.send(log("waits"));
		for (int i = 0; i < 20; i++) {
			assertThat(nodes.node(1)
				.messenger()
				.ask(nodes.node(0).id(), "none", "x", Map.of(), String.class, Patience.LIMIT))
				.failsWithin(Patience.LIMIT);
		}
		this.gate.countDown();
		Envelope answer = second.next();
		while (answer.kind() == Envelope.Kind.CREDIT) {
			answer = second.next();
		}
		assertThat(answer.payload()).asString(StandardCharsets.UTF_8).as("closed gates").isEqualTo("0");
	}

	private static Envelope log(String text) {
		return new Envelope(Envelope.Kind.ASK, "log", "String", 1, Map.of(), text.getBytes(StandardCharsets.UTF_8));
	}

	/** Two members, whose messages pass a proxy. */
	private final class Pair {

		private final Nodes nodes = new Nodes(0);

		private final AtomicInteger closed = new AtomicInteger();

		private final DroppingProxy proxy;

		/** Starts the members and opens their conversation. */
		private Pair() throws IOException {
			Nodes.Node receiver = this.nodes.add(Nodes.patientSettings());
			this.proxy = new DroppingProxy(receiver.id().address());
			DroppedConnectionTests.this.resources.addAll(List.of(this.nodes, this.proxy));
			this.nodes.add(Nodes.patientSettings(), (conversations) -> new Proxied(conversations, this));
			this.nodes.awaitUp(2);
			receiver.messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, String.class));
			receiver.messenger().handle(HandlerRegistration.of("blocks", (message) -> {
				DroppedConnectionTests.this.gate.await();
				return null;
			}, String.class));
			assertThat(ask("echo")).succeedsWithin(Patience.LIMIT);
		}

		private void block() {
			for (int i = 0; i < 30; i++) {
				this.nodes.node(1).messenger().tell(this.nodes.node(0).id(), "blocks", "x".repeat(100_000), Map.of());
			}
		}

		private CompletableFuture<String> ask(String handler) {
			return this.nodes.node(1)
				.messenger()
				.ask(this.nodes.node(0).id(), handler, "x", Map.of(), String.class, Duration.ofMinutes(1));
		}

	}

	private record Proxied(Conversations conversations, Pair pair) implements Conversations {

		@Override
		public void serve(Acceptor acceptor) {
			this.conversations.serve(acceptor);
		}

		@Override
		public Conversation dial(NodeAddress address, ConversationHello hello, Conversation.Listener listener) {
			return this.conversations.dial(this.pair.proxy.address(), hello,
					new CountingEnds(listener, this.pair.closed));
		}

		@Override
		public boolean isEventLoopThread() {
			return this.conversations.isEventLoopThread();
		}

	}

	private record CountingEnds(Conversation.Listener listener, AtomicInteger closed) implements Conversation.Listener {

		@Override
		public void onOpened() {
			this.listener.onOpened();
		}

		@Override
		public void onReady() {
			this.listener.onReady();
		}

		@Override
		public void onMessages(List<Envelope> envelopes) {
			this.listener.onMessages(envelopes);
		}

		@Override
		public void onSendingStopped() {
			this.listener.onSendingStopped();
		}

		@Override
		public void onClosed(String detail) {
			this.listener.onClosed(detail);
			this.closed.incrementAndGet();
		}

	}

}
