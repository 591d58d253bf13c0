package io.clusterboot.internal.transport.grpc;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;

/**
 * The conversations of a node, each over a separate HTTP/2 connection.
 */
final class GrpcConversations implements Conversations {

	/** Maximum size of a frame in addition to the payload of one large message. */
	private static final int FRAME_OVERHEAD = Envelope.MAX_HEADERS * MessageBatchDecoder.HEADER_LENGTH + 64 * 1024;

	private final ChannelPool channels;

	private final Routes routes;

	private final int payloadBytes;

	private final Set<PeerStream> open = ConcurrentHashMap.newKeySet();

	private volatile Acceptor acceptor = (hello, conversation) -> conversation.reject("this node accepts no messages");

	GrpcConversations(ChannelPool channels, Routes routes, int payloadBytes) {
		this.channels = channels;
		this.routes = routes;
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
		DiallingSide side = new DiallingSide(this.channels.open(this.routes.to(address)), Methods.CONVERSE,
				frameBytes());
		GrpcConversation conversation = new GrpcConversation(side, this.payloadBytes, null, listener,
				this.open::remove);
		this.open.add(conversation);
		side.start(conversation, GrpcConversation.OPEN_TIMEOUT_MS);
		conversation.introduce(hello);
		return conversation;
	}

	/** Creates the conversation of the accepting side. */
	PeerStream accept(PeerStream.Side side) {
		GrpcConversation conversation = new GrpcConversation(side, this.payloadBytes, this.acceptor, null,
				this.open::remove);
		this.open.add(conversation);
		return conversation;
	}

	@Override
	public boolean isEventLoopThread() {
		return EventLoops.isCurrent();
	}

	void close() {
		this.open.forEach((conversation) -> conversation.close("this node is stopping"));
	}

}
