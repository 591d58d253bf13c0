package io.clusterboot.internal.transport;

import java.util.List;

/**
 * A stream of application messages between two members, in order in each direction. The
 * member that dialled sends requests, the other one replies. Each conversation belongs to
 * one event-loop thread, on which its {@link Listener} is called.
 */
public interface Conversation {

	/**
	 * Returns the largest payload that the other side accepts, in bytes. It is known once
	 * the conversation is open. A frame with a larger payload would end the conversation.
	 */
	int payloadBytes();

	/**
	 * Returns the {@link Envelope#weight weight} of the messages for one handler that may
	 * be sent without {@link Envelope.Kind#CREDIT credit}. It is known once the
	 * conversation is open.
	 */
	int windowBytes();

	/**
	 * Sets whether the other member is reachable, which it is at first. The side that
	 * dialled ends a conversation that stays silent while the member is reachable.
	 * @param reachable whether the members that observe it get answers
	 */
	void setReachable(boolean reachable);

	/**
	 * Returns whether the next frame can be sent without a long delay. If too much data
	 * is waiting for the other side, {@link Listener#onReady} is called once it has been
	 * read.
	 */
	boolean isReady();

	/**
	 * Sends messages in one frame. Only the thread of the conversation may call this. A
	 * frame that is sent while the conversation is not {@link #isReady ready} waits in
	 * memory.
	 * @param envelopes the messages, at least one
	 */
	void send(List<Envelope> envelopes);

	/**
	 * Sends a small message on the current thread, if the connection is idle. Never
	 * waits, and may be called by any thread.
	 * @param envelope the message
	 * @param beforeWrite runs if the message will be sent, and must not wait. The message
	 * then follows all frames that were {@link #send sent} before, and this call precedes
	 * {@link Listener#onClosed}
	 * @return whether the message was sent
	 */
	default boolean trySend(Envelope envelope, Runnable beforeWrite) {
		return false;
	}

	/** Requests the next frame. Frames arrive only after a request. */
	void next();

	/**
	 * Runs a task on the thread of the conversation.
	 * @param task the task, which must not block
	 */
	void execute(Runnable task);

	/**
	 * Ends the sending direction of the side that dialled. Later frames are dropped. The
	 * other side still answers all requests and then closes the conversation. Idempotent.
	 */
	void stopSending();

	/**
	 * Ends the conversation after all sent frames. The listener is not called.
	 * Idempotent.
	 * @param reason the reason as text, for the other side
	 */
	void close(String reason);

	/** Handles the events of a conversation, on its thread, and must not block. */
	interface Listener {

		/**
		 * The other side has accepted the conversation. Only called on the side that
		 * dialled.
		 */
		void onOpened();

		/** The other side reads again, so that further frames can be sent. */
		void onReady();

		/**
		 * A frame has arrived.
		 * @param envelopes its messages, in order
		 */
		void onMessages(List<Envelope> envelopes);

		/**
		 * The other side, which dialled, has stopped sending. It waits until this side
		 * has answered all requests and closes the conversation.
		 */
		void onSendingStopped();

		/**
		 * The conversation has ended or could not be opened. No further calls follow.
		 * @param detail the reason as text
		 */
		void onClosed(String detail);

	}

}
