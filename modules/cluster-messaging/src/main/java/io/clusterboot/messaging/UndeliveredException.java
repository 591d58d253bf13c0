package io.clusterboot.messaging;

import io.clusterboot.ClusterException;
import io.clusterboot.internal.logging.Printable;

/**
 * A message was not handled, or it is unknown whether it was; see {@link #reason}.
 */
public final class UndeliveredException extends ClusterException {

	private final Reason reason;

	private final boolean mayBeHandled;

	/**
	 * Creates the exception.
	 * @param reason why
	 * @param message the reason as text, and what to do
	 */
	public UndeliveredException(Reason reason, String message) {
		this(reason, message, reason.mayBeHandled());
	}

	/**
	 * Creates an exception with an explicit value for {@link #mayBeHandled()} in place of
	 * the default of its reason.
	 * @param reason why
	 * @param message the reason as text, and what to do
	 * @param mayBeHandled whether the receiver may still have handled the message
	 */
	public UndeliveredException(Reason reason, String message, boolean mayBeHandled) {
		super(Printable.of(message));
		this.reason = reason;
		this.mayBeHandled = mayBeHandled;
	}

	/**
	 * Returns why the message was not delivered.
	 * @return the reason
	 */
	public Reason reason() {
		return this.reason;
	}

	/**
	 * Returns whether the receiver may still have handled the message.
	 * @return false if it certainly did not: sending the message again, or to another
	 * member, cannot have it handled twice
	 */
	public boolean mayBeHandled() {
		return this.mayBeHandled;
	}

	/** Why a message was not delivered. */
	public enum Reason {

		/** Too many messages wait, because the receiver is slower than the sender. */
		QUEUE_FULL,

		/** The payload is larger than {@code clusterboot.messaging.max-payload-size}. */
		PAYLOAD_TOO_LARGE,

		/** The payload could not be encoded. */
		NOT_ENCODABLE,

		/** There is no such member. */
		NO_SUCH_MEMBER,

		/** No member that could handle it appeared in time. */
		NO_ROUTEE,

		/** The member was removed; the message may have been handled before. */
		MEMBER_GONE,

		/** The connection broke; the message may have been handled before. */
		CONNECTION_LOST,

		/** No connection could be made in time. */
		NOT_CONNECTED,

		/** No answer came in time; the message may have been handled. */
		TIMEOUT,

		/**
		 * The message was handled, but its answer is too large, cannot be encoded, or did
		 * not fit into the queue.
		 */
		ANSWER_LOST,

		/** The receiver has no handler of this name. */
		NO_HANDLER,

		/** The receiver's handler does not accept payloads of this type. */
		UNKNOWN_TYPE,

		/** The receiver could not read the payload. */
		MALFORMED,

		/** This node is not in a cluster, or it stopped. */
		STOPPED;

		/**
		 * Returns whether the receiver may still have handled the message.
		 * @return true if sending it again could have it handled twice
		 */
		public boolean mayBeHandled() {
			return this == MEMBER_GONE || this == CONNECTION_LOST || this == TIMEOUT || this == ANSWER_LOST
					|| this == STOPPED;
		}

	}

}
