package io.clusterboot.messaging;

import io.clusterboot.ClusterException;
import io.clusterboot.internal.logging.Printable;

/**
 * Thrown when a message was not handled, or when its outcome is unknown to the sender.
 * See {@link #reason} and {@link #mayBeHandled}.
 */
public final class UndeliveredException extends ClusterException {

	private final Reason reason;

	private final boolean mayBeHandled;

	/**
	 * Creates the exception.
	 * @param reason why the message was not delivered
	 * @param message the reason as text, and what to do
	 */
	public UndeliveredException(Reason reason, String message) {
		this(reason, message, reason.mayBeHandled());
	}

	/**
	 * Creates an exception with an explicit value for {@link #mayBeHandled()} in place of
	 * the default of its reason.
	 * @param reason why the message was not delivered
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
	 * @return false if the receiver has certainly not handled the message. You can then
	 * send the message again, or to another member, without the risk that it is handled
	 * twice
	 */
	public boolean mayBeHandled() {
		return this.mayBeHandled;
	}

	/** Why a message was not delivered. */
	public enum Reason {

		/** Too many messages wait, because the receiver is slower than the sender. */
		QUEUE_FULL,

		/**
		 * The payload is larger than {@code clusterboot.messaging.max-payload-size} of
		 * the sender or the receiver, and was not handled. Send less, or raise the limit.
		 */
		PAYLOAD_TOO_LARGE,

		/**
		 * The sender could not convert the payload to bytes, so the message was not
		 * handled. Send a type that a {@link MessageCodec} supports.
		 */
		NOT_ENCODABLE,

		/**
		 * No member has the address that you have named, so the message was not handled.
		 * Take a current address from {@code Cluster.state()}.
		 */
		NO_SUCH_MEMBER,

		/** No member that could handle the message appeared in time. */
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
		 * The message was handled, but its answer is too large or cannot be encoded, or
		 * unsent answers already fill half of the receiver's heap. Return a smaller
		 * answer, of a type that can be sent.
		 */
		ANSWER_LOST,

		/** The receiver has no handler of this name. */
		NO_HANDLER,

		/**
		 * The payload or the answer has a different class name than expected. If the
		 * fault is in the payload, the message was not handled. If the fault is in the
		 * answer, the message was handled. Give both classes the same simple name or
		 * {@link MessageName}.
		 */
		UNKNOWN_TYPE,

		/**
		 * The payload or the answer arrived, but could not be read. If the fault is in
		 * the payload, the message was not handled. If the fault is in the answer, the
		 * message was handled. Check that the classes of both members are compatible, and
		 * that their JSON settings agree.
		 */
		MALFORMED,

		/**
		 * This node is not a member of a cluster, or this member is shutting down. An ask
		 * that had been sent may have been handled. Send only between the join and the
		 * shutdown.
		 */
		STOPPED;

		/**
		 * Returns whether the receiver may still have handled the message.
		 * @return true if the message could be handled twice if you send it again
		 */
		public boolean mayBeHandled() {
			return this == MEMBER_GONE || this == CONNECTION_LOST || this == TIMEOUT || this == ANSWER_LOST
					|| this == STOPPED;
		}

	}

}
