package io.clusterboot.internal.ownership;

import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import com.google.protobuf.MessageLite;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.slf4j.event.Level;

/**
 * Sends the messages of one state machine in order, but outside its lock: this node may
 * be their receiver. Safe for use by many threads.
 */
final class Outbox {

	/**
	 * How many messages one call sends. Other threads may add further ones all the time.
	 */
	static final int TURN = 256;

	private final Messenger messenger;

	private final Runnable flushLater;

	private final Notices notices;

	private final Queue<Letter> letters = new ConcurrentLinkedQueue<>();

	private final AtomicBoolean sending = new AtomicBoolean();

	/**
	 * Creates an outbox.
	 * @param flushLater makes another thread call {@link #flush} soon
	 */
	Outbox(Messenger messenger, Notices notices, Runnable flushLater) {
		this.notices = notices;
		this.messenger = messenger;
		this.flushLater = flushLater;
	}

	void add(NodeId to, MessageLite message) {
		this.letters.add(new Letter(to, message));
	}

	/** Sends the messages, unless another call does that already. */
	void flush() {
		int left = TURN;
		while (left > 0 && !this.letters.isEmpty() && this.sending.compareAndSet(false, true)) {
			try {
				Letter letter = this.letters.poll();
				if (letter != null) {
					left--;
					send(letter.to(), letter.message());
				}
			}
			finally {
				this.sending.set(false);
			}
		}
		if (left == 0) {
			this.flushLater.run();
		}
	}

	private void send(NodeId to, MessageLite message) {
		try {
			this.messenger.tell(to, OwnershipRuntime.HANDLER, message, Map.of(), false,
					(failure) -> onUndelivered(to, message, failure));
		}
		catch (UndeliveredException ex) {
			onUndelivered(to, message, ex);
		}
	}

	/** Returns true, as the protocol repeats the message: it is no dead letter. */
	private boolean onUndelivered(NodeId to, MessageLite message, UndeliveredException failure) {
		Reason reason = failure.reason();
		if (reason == Reason.PAYLOAD_TOO_LARGE || reason == Reason.NOT_ENCODABLE || reason == Reason.QUEUE_FULL) {
			this.notices.log(Level.WARN, "ownership.message-unsent", reason + message.getClass()
				.getName(), "A message about singletons and locks was not sent to " + to + ": "
						+ Printable.clause(failure.getMessage()) + ". If that continues, their leases expire"
						+ ((reason == Reason.QUEUE_FULL) ? ". Check whether that member is frozen or overloaded" : ""),
					null);
		}
		else {
			Loggers.OWNERSHIP.debug("A message about singletons and locks has not reached {}: {}", to,
					failure.getMessage());
		}
		return true;
	}

	private record Letter(NodeId to, MessageLite message) {
	}

}
