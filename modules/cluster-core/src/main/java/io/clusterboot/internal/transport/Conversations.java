package io.clusterboot.internal.transport;

import io.clusterboot.NodeAddress;

/**
 * Opens and accepts conversations between members. Each has its own flow control, so one
 * whose receiver does not read delays neither the others nor the probes.
 */
public interface Conversations {

	/**
	 * Sets what accepts or rejects the conversations of other nodes. Before that, all are
	 * rejected.
	 * @param acceptor the acceptor
	 */
	void serve(Acceptor acceptor);

	/**
	 * Opens a conversation, and returns at once.
	 * @param address the address of the other member
	 * @param hello the two members
	 * @param listener handles the events of the conversation
	 * @return the conversation, which is not open yet
	 */
	Conversation dial(NodeAddress address, ConversationHello hello, Conversation.Listener listener);

	/**
	 * Returns whether the current thread is an event-loop thread, which must not block.
	 */
	boolean isEventLoopThread();

	/** Accepts or rejects the conversations of other nodes. */
	@FunctionalInterface
	interface Acceptor {

		/**
		 * Another node has opened a conversation, and waits for an answer for a few
		 * seconds.
		 * @param hello the two members
		 * @param conversation the conversation to accept or reject
		 */
		void onConversation(ConversationHello hello, PendingConversation conversation);

	}

	/** A conversation that is neither accepted nor rejected yet. */
	interface PendingConversation {

		/**
		 * Accepts the conversation. Frames arrive after {@link Conversation#next}.
		 * @param listener handles the events of the conversation
		 * @param windowBytes the {@link Conversation#windowBytes window} to offer; above
		 * 0
		 * @return the conversation
		 */
		Conversation accept(Conversation.Listener listener, int windowBytes);

		/**
		 * Rejects the conversation.
		 * @param reason the reason as text, for the other side
		 */
		void reject(String reason);

		/** Returns whether the conversation has ended, so that no answer is needed. */
		boolean isEnded();

	}

}
