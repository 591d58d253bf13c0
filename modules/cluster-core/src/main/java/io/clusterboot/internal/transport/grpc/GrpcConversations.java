package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.transport.NodeMonitor;

/**
 * The conversations of a node.
 */
final class GrpcConversations implements Conversations {

	/** Maximum size of a frame in addition to the payload of one large message. */
	private static final int FRAME_OVERHEAD = Envelope.MAX_HEADERS * MessageBatchDecoder.HEADER_LENGTH + 64 * 1024;

	/** The rejection of a node without messaging, in all versions. */
	private static final String NO_MESSAGES = "this member accepts no messages";

	private final ChannelPool channels;

	private final Supplier<Timing> timing;

	private final Routes routes;

	private final NodeMonitor monitor;

	private final int payloadBytes;

	private final Set<PeerStream> open = ConcurrentHashMap.newKeySet();

	private volatile Acceptor acceptor = (hello, conversation) -> conversation.reject(NO_MESSAGES);

	GrpcConversations(ChannelPool channels, Routes routes, NodeMonitor monitor, int payloadBytes,
			Supplier<Timing> timing) {
		this.timing = timing;
		this.channels = channels;
		this.routes = routes;
		this.monitor = monitor;
		this.payloadBytes = payloadBytes;
	}

	/** Returns the maximum size of a frame in bytes. */
	int frameBytes() {
		return this.payloadBytes + FRAME_OVERHEAD;
	}

	@Override
	public void serve(Acceptor acceptor) {
		this.acceptor = acceptor;
	}

	@Override
	public Conversation dial(NodeAddress address, ConversationHello hello, Conversation.Listener listener) {
		DiallingSide side = new DiallingSide(this.channels.acquire(this.routes.to(address)), Methods.CONVERSE,
				frameBytes());
		GrpcConversation conversation = new GrpcConversation(side, this.timing.get(), this.payloadBytes, null, listener,
				this.open::remove);
		this.open.add(conversation);
		side.afterHandshake((failure) -> {
			if (failure == null || failure.equals(NO_MESSAGES)) {
				this.monitor.onDialAnswered(hello.to());
			}
			else {
				this.monitor.onDialFailed(hello.to(), failure);
			}
		});
		side.start(conversation, this.timing.get().of(GrpcConversation.OPEN_TIMEOUT));
		conversation.introduce(hello);
		return conversation;
	}

	/** Opens a conversation only for the monitor, and closes it again. */
	void tryConversation(ConversationHello hello) {
		Trial trial = new Trial();
		Conversation conversation = dial(hello.to().address(), hello, trial);
		Future<?> unused = trial.opened.thenRun(() -> conversation.close("the conversation was a trial"));
	}

	/** Creates the conversation of the accepting side. */
	PeerStream accept(PeerStream.Side side) {
		GrpcConversation conversation = new GrpcConversation(side, this.timing.get(), this.payloadBytes, this.acceptor,
				null, this.open::remove);
		this.open.add(conversation);
		return conversation;
	}

	@Override
	public boolean isEventLoopThread() {
		return EventLoops.isCurrent();
	}

	void close() {
		this.open.forEach((conversation) -> conversation.close("this member is stopping"));
	}

	/** Listens to a conversation that carries no messages. */
	private static final class Trial implements Conversation.Listener {

		private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

		@Override
		public void onOpened() {
			this.opened.complete(true);
		}

		@Override
		public void onReady() {
		}

		@Override
		public void onMessages(List<Envelope> envelopes) {
		}

		@Override
		public void onSendingStopped() {
		}

		@Override
		public void onClosed(String detail) {
			// The monitor has received it.
		}

	}

}
