package io.clusterboot.routing;

import java.util.concurrent.CompletionException;

import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;

/**
 * Whether a message that failed at one routee may be sent to another one. If several
 * routees fail, the failure with the latest constant is reported.
 */
enum RetryDecision {

	/** The routee certainly did not handle the message. */
	RETRY,

	/** The member could not read the message, which one of another version may. */
	RETRY_ELSEWHERE,

	/** The routee is gone, and may have handled the message. */
	RETRY_IF_IDEMPOTENT,

	/** The message would fail again at another routee, or its time is over. */
	FAIL;

	static RetryDecision of(Throwable failure) {
		if (!(cause(failure) instanceof UndeliveredException undelivered)) {
			return FAIL;
		}
		return switch (undelivered.reason()) {
			case NO_SUCH_MEMBER, MEMBER_GONE, CONNECTION_LOST, NOT_CONNECTED, NO_HANDLER ->
				undelivered.mayBeHandled() ? RETRY_IF_IDEMPOTENT : RETRY;
			case UNKNOWN_TYPE, MALFORMED -> undelivered.mayBeHandled() ? FAIL : RETRY_ELSEWHERE;
			case QUEUE_FULL, PAYLOAD_TOO_LARGE, NOT_ENCODABLE, NO_ROUTEE, TIMEOUT, ANSWER_LOST, STOPPED -> FAIL;
		};
	}

	/** Whether the routee is no longer a member. */
	static boolean isGone(UndeliveredException failure) {
		return failure.reason() == Reason.MEMBER_GONE || failure.reason() == Reason.NO_SUCH_MEMBER;
	}

	/** Whether the routee has no handler with the name. */
	static boolean isWithoutHandler(Throwable failure) {
		return cause(failure) instanceof UndeliveredException undelivered && undelivered.reason() == Reason.NO_HANDLER;
	}

	/** The failure without the exception that futures wrap it in. */
	static Throwable cause(Throwable failure) {
		return (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause() : failure;
	}

}
