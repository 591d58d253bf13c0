package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import io.clusterboot.testsupport.Patience;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A peer that opens a conversation with any handshake and sends any messages.
 */
final class TestPeer implements AutoCloseable {

	private static final Duration SOON = Patience.LIMIT;

	private final GrpcTransport transport;

	private final CompletableFuture<Conversation> opened = new CompletableFuture<>();

	private final CompletableFuture<String> closed = new CompletableFuture<>();

	private final BlockingQueue<Envelope> received = new LinkedBlockingQueue<>();

	/** The listener waits for it, as the node may answer before the dial returns. */
	private final CompletableFuture<Conversation> conversation = new CompletableFuture<>();

	TestPeer(@Nullable TlsMaterial tls) {
		this.transport = new GrpcTransport(tls, (server) -> {
		}, (channel) -> {
		});
	}

	TestPeer dial(NodeAddress address, ConversationHello hello) {
		this.conversation.complete(this.transport.conversations().dial(address, hello, new Listener()));
		return this;
	}

	/** Returns the reason why the node rejected the conversation. */
	String reason() {
		assertThat(this.closed).succeedsWithin(SOON);
		assertThat(this.opened).isNotDone();
		return this.closed.join();
	}

	void awaitOpen() {
		assertThat(this.opened).as(() -> "closed: " + this.closed.getNow("no")).succeedsWithin(SOON);
	}

	/** Returns the reason why the node ended the conversation. */
	String awaitEnd() {
		assertThat(this.closed).succeedsWithin(SOON);
		return this.closed.join();
	}

	void send(Envelope... envelopes) {
		awaitOpen();
		Conversation open = this.opened.join();
		open.execute(() -> open.send(List.of(envelopes)));
	}

	Envelope next() throws InterruptedException {
		Envelope next = this.received.poll(SOON.toSeconds(), TimeUnit.SECONDS);
		assertThat(next).as("an answer").isNotNull();
		assertThat(this.closed).isNotDone();
		return next;
	}

	@Override
	public void close() {
		this.transport.close();
	}

	private final class Listener implements Conversation.Listener {

		@Override
		public void onOpened() {
			Conversation open = TestPeer.this.conversation.join();
			open.next();
			TestPeer.this.opened.complete(open);
		}

		@Override
		public void onReady() {
		}

		@Override
		public void onMessages(List<Envelope> envelopes) {
			TestPeer.this.received.addAll(envelopes);
			TestPeer.this.conversation.join().next();
		}

		@Override
		public void onSendingStopped() {
		}

		@Override
		public void onClosed(String detail) {
			TestPeer.this.closed.complete(detail);
		}

	}

}
