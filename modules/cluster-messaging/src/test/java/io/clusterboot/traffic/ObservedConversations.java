package io.clusterboot.traffic;

import java.util.List;
import java.util.function.BiConsumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;

/**
 * {@link Conversations} that pass each message to a listener when it is handed to the
 * connection.
 */
final class ObservedConversations implements Conversations {

	private final Conversations conversations;

	private final BiConsumer<NodeAddress, Envelope> sent;

	ObservedConversations(Conversations conversations, BiConsumer<NodeAddress, Envelope> sent) {
		this.conversations = conversations;
		this.sent = sent;
	}

	@Override
	public void serve(Acceptor acceptor) {
		this.conversations.serve(acceptor);
	}

	@Override
	public Conversation dial(NodeAddress address, ConversationHello hello, Conversation.Listener listener) {
		return new ObservedConversation(this.conversations.dial(address, hello, listener), address);
	}

	@Override
	public boolean isEventLoopThread() {
		return this.conversations.isEventLoopThread();
	}

	private final class ObservedConversation implements Conversation {

		private final Conversation conversation;

		private final NodeAddress address;

		private ObservedConversation(Conversation conversation, NodeAddress address) {
			this.conversation = conversation;
			this.address = address;
		}

		@Override
		public int payloadBytes() {
			return this.conversation.payloadBytes();
		}

		@Override
		public int windowBytes() {
			return this.conversation.windowBytes();
		}

		@Override
		public void setReachable(boolean reachable) {
			this.conversation.setReachable(reachable);
		}

		@Override
		public boolean isReady() {
			return this.conversation.isReady();
		}

		@Override
		public void send(List<Envelope> envelopes) {
			envelopes.forEach((envelope) -> ObservedConversations.this.sent.accept(this.address, envelope));
			this.conversation.send(envelopes);
		}

		@Override
		public void next() {
			this.conversation.next();
		}

		@Override
		public void execute(Runnable task) {
			this.conversation.execute(task);
		}

		@Override
		public void stopSending() {
			this.conversation.stopSending();
		}

		@Override
		public void close(String reason) {
			this.conversation.close(reason);
		}

	}

}
