package io.clusterboot.messaging;

import java.util.Map;
import java.util.function.Supplier;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Observes all messages that this member sends and handles, for traces and timings,
 * except for the internal messages of Cluster Boot. The threads of senders and handlers
 * call the observer concurrently, so its methods must be thread-safe and quick.
 */
public interface MessageObserver {

	/**
	 * Called before the current thread sends a message.
	 * @param message the message
	 * @return an object that adds headers and is notified of the outcome
	 */
	Sending sending(OutgoingMessage message);

	/**
	 * Passes a message to its handler.
	 * @param message the message
	 * @param handler the handler, which must be called once and by the current thread
	 * @return the handler's result. If that result is a stage, you can return another
	 * stage that completes in the same way. The result of a listener with a generic
	 * return type is a {@link TypedPayload}
	 * @throws Exception what the handler threw
	 */
	@Nullable Object handling(IncomingMessage message, MessageHandler handler) throws Exception;

	/**
	 * Returns the trace of the current thread. A message that is sent later or resent
	 * continues its sender's trace. The log line of a failure continues the trace of the
	 * handler that failed.
	 * @return the trace; by default {@link Trace#NONE}
	 */
	default Trace currentTrace() {
		return Trace.NONE;
	}

	/**
	 * A trace that was captured on one thread. Any thread can continue the trace, even
	 * after the trace has ended.
	 */
	interface Trace {

		/** Runs work without entering a trace. */
		Trace NONE = Supplier::get;

		/**
		 * Runs work on the current thread, within this trace.
		 * @param work the work, which must be run once
		 * @param <T> the type of its result
		 * @return its result
		 */
		<T> T call(Supplier<T> work);

		/**
		 * Runs work without a result on the current thread, within this trace.
		 * @param work the work
		 */
		default void run(Runnable work) {
			call(() -> {
				work.run();
				return true;
			});
		}

	}

	/** One message that is being sent. */
	interface Sending {

		/**
		 * Returns the headers to send.
		 * @return the headers of the message and the headers that the observer has added
		 */
		Map<String, String> headers();

		/**
		 * Called once, when the message was accepted for sending or the ask was answered,
		 * or when the sending or the ask failed.
		 * @param failure the failure; null for success
		 */
		void ended(@Nullable RuntimeException failure);

	}

	/**
	 * A message that is about to be sent.
	 *
	 * @param to the receiving member
	 * @param handler the name of the handler on that member
	 * @param type the name of the payload's type on the wire
	 * @param ask whether the sender expects an answer
	 * @param headers the headers of the message
	 */
	record OutgoingMessage(NodeId to, String handler, String type, boolean ask, Map<String, String> headers) {
	}

}
