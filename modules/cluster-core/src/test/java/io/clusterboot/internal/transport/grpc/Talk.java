package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.jspecify.annotations.Nullable;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Envelope;

import static org.assertj.core.api.Assertions.assertThat;

/** One conversation between two transports. */
final class Talk implements AutoCloseable {

	final End dialling;

	final End accepting;

	Talk(@Nullable TlsMaterial tls, Consumer<NettyServerBuilder> server, Consumer<NettyChannelBuilder> channel) {
		this.dialling = new End(new GrpcTransport(tls, server, channel));
		this.accepting = new End(new GrpcTransport(tls, server, channel));
	}

	/** Prepares a further conversation on the connection of an open one. */
	Talk(Talk open) {
		this.dialling = new End(open.dialling.transport);
		this.dialling.id = open.dialling.id;
		this.accepting = new End(open.accepting.transport);
		this.accepting.id = open.accepting.id;
	}

	/** Opens the conversation, and sends one message each way. */
	Talk open(int windowBytes) throws InterruptedException {
		this.accepting.transport.conversations().serve((hello, pending) -> {
			this.accepting.conversation.complete(pending.accept(this.accepting, windowBytes));
			this.accepting.onOpened();
		});
		NodeId to = this.accepting.bind();
		this.dialling.conversation.complete(this.dialling.transport.conversations()
			.dial(to.address(), new ConversationHello(new ClusterId(1, 1), this.dialling.bind(), to), this.dialling));
		assertThat(this.dialling.opened).succeedsWithin(NamedNode.TIMEOUT);
		this.dialling.send(message(1, 1));
		this.accepting.next();
		this.accepting.send(message(1, 1));
		this.dialling.next();
		return this;
	}

	/** Returns a message whose content follows from its number. */
	static Envelope message(int number, int bytes) {
		byte[] payload = new byte[bytes];
		for (int i = 0; i < bytes; i++) {
			payload[i] = (byte) (number + i);
		}
		return new Envelope(Envelope.Kind.ASK, "handler", "type", number, Map.of(), payload);
	}

	@Override
	public void close() {
		this.dialling.transport.close();
		this.accepting.transport.close();
	}

	static final class End implements Conversation.Listener {

		final GrpcTransport transport;

		final BlockingQueue<Envelope> received = new LinkedBlockingQueue<>();

		final CompletableFuture<String> closed = new CompletableFuture<>();

		final AtomicInteger direct = new AtomicInteger();

		final AtomicInteger announced = new AtomicInteger();

		final AtomicInteger readyAgain = new AtomicInteger();

		private final CompletableFuture<Conversation> conversation = new CompletableFuture<>();

		private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

		private final AtomicInteger forTheLoop = new AtomicInteger();

		private @Nullable NodeId id;

		private End(GrpcTransport transport) {
			this.transport = transport;
		}

		private NodeId bind() {
			if (this.id == null) {
				this.id = new NodeId(this.transport.bind(new NodeAddress("127.0.0.1", 0), "127.0.0.1", 0, (input) -> {
				}), 1);
			}
			return this.id;
		}

		Conversation conversation() {
			return this.conversation.join();
		}

		NioSocketChannel socket() {
			return Objects
				.requireNonNull(this.transport.sockets.find(((GrpcConversation) conversation()).attributes()));
		}

		/** Sends in order, on the current thread if that is possible. */
		void send(Envelope message) {
			if (this.forTheLoop.get() == 0 && trySend(message)) {
				this.direct.incrementAndGet();
				return;
			}
			this.forTheLoop.incrementAndGet();
			conversation().execute(() -> {
				conversation().send(List.of(message));
				this.forTheLoop.decrementAndGet();
			});
		}

		boolean trySend(Envelope message) {
			return conversation().trySend(message, this.announced::incrementAndGet);
		}

		/** Sends on the current thread, as soon as the event loop allows it. */
		void sendDirectly(Envelope message) {
			NamedNode.await("a direct write", () -> trySend(message));
		}

		Envelope next() throws InterruptedException {
			return Objects.requireNonNull(this.received.poll(NamedNode.TIMEOUT.toSeconds(), TimeUnit.SECONDS),
					() -> "no message, closed: " + this.closed.getNow("no"));
		}

		void expect(Envelope message) throws InterruptedException {
			Envelope next = next();
			assertThat(next.correlation()).isEqualTo(message.correlation());
			assertThat(next.payload()).isEqualTo(message.payload());
		}

		@Override
		public void onOpened() {
			this.opened.complete(true);
			conversation().next();
		}

		@Override
		public void onReady() {
			this.readyAgain.incrementAndGet();
		}

		@Override
		public void onMessages(List<Envelope> envelopes) {
			this.received.addAll(envelopes);
			conversation().next();
		}

		@Override
		public void onSendingStopped() {
			this.closed.complete("sending stopped");
		}

		@Override
		public void onClosed(String detail) {
			this.closed.complete(detail);
		}

	}

}
