package io.clusterboot.internal.messaging;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.clusterboot.messaging.MessageObserver.Trace;
import org.jspecify.annotations.Nullable;

/**
 * The answer of a handler that has put the message into a bounded queue of its own. The
 * message leaves the window of the handler at once, so that it delays no other. A node
 * that has left still waits for the answer.
 */
public final class AdmittedAnswer extends CompletableFuture<Object> {

	private volatile BooleanSupplier room = () -> true;

	private final @Nullable Trace trace;

	/** Creates an answer whose failure is logged in the trace of its message. */
	public AdmittedAnswer() {
		this.trace = null;
	}

	/** Creates the answer to a {@link FollowUp}, with the trace of the call. */
	public AdmittedAnswer(Trace trace) {
		this.trace = trace;
	}

	Trace traceOr(Trace ofMessage) {
		return (this.trace != null) ? this.trace : ofMessage;
	}

	void onAdmitted(BooleanSupplier room) {
		this.room = room;
	}

	/**
	 * Returns false while earlier answers of the handler to the same sender fill the
	 * queue.
	 */
	public boolean hasRoom() {
		return this.room.getAsBoolean();
	}

}
