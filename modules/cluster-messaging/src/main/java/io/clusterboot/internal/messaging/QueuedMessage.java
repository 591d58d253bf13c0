package io.clusterboot.internal.messaging;

import java.util.function.Predicate;

import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;

/**
 * A message that waits in a {@link SendQueue}.
 */
class QueuedMessage {

	final Envelope envelope;

	final int weight;

	/**
	 * Whether another member could handle the message, so that it does not wait for a
	 * connection that fails.
	 */
	final boolean replaceable;

	/**
	 * Called with the reason if the message was never sent. Returns whether the message
	 * was sent in another way. Otherwise, or if this is null, the message is lost.
	 */
	final @Nullable Predicate<UndeliveredException> returned;

	QueuedMessage(Envelope envelope) {
		this(envelope, false, null);
	}

	QueuedMessage(Envelope envelope, boolean replaceable, @Nullable Predicate<UndeliveredException> returned) {
		this.envelope = envelope;
		this.weight = envelope.weight();
		this.replaceable = replaceable;
		this.returned = returned;
	}

	/** Whether it still makes sense to send the message. */
	boolean isWanted() {
		return true;
	}

	/** Called when the message is passed to the connection. */
	void onSending() {
	}

}
