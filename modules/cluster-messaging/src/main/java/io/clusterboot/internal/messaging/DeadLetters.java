package io.clusterboot.internal.messaging;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.MessageUndeliveredEvent;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;

/**
 * Counts the messages that were accepted from their sender but lost, logs them, and
 * notifies the listeners.
 */
final class DeadLetters {

	/**
	 * The maximum number of notifications that wait for listeners. Further messages are
	 * only counted.
	 */
	private static final int MAX_PENDING = 1000;

	private final Notices notices;

	private final LossLog log;

	private final List<Consumer<? super MessageUndeliveredEvent>> listeners = new CopyOnWriteArrayList<>();

	private final AtomicLongArray counts = new AtomicLongArray(Reason.values().length);

	private final AtomicInteger pending = new AtomicInteger();

	private final Supplier<NodeId> self;

	private final Executor executor;

	DeadLetters(Supplier<NodeId> self, Executor executor, Notices notices) {
		this.notices = notices;
		this.log = new LossLog(notices);
		this.self = self;
		this.executor = executor;
	}

	void addListener(Consumer<? super MessageUndeliveredEvent> listener) {
		this.listeners.add(listener);
	}

	long count(Reason reason) {
		return this.counts.get(reason.ordinal());
	}

	/**
	 * Records a message of this node that was not sent. It is lost unless its sender
	 * takes it back.
	 */
	void onNotSent(NodeId to, QueuedMessage message, UndeliveredException failure) {
		MessageUndeliveredEvent lost = new MessageUndeliveredEvent(this.self.get(), to, message.envelope.handler(),
				message.envelope.type(), failure.reason(), String.valueOf(failure.getMessage()));
		Predicate<UndeliveredException> returned = message.returned;
		if (returned == null) {
			this.log.onNotSent(lost.handler(), failure);
			add(lost);
			return;
		}
		this.executor.execute(() -> {
			if (!returned.test(failure)) {
				this.log.onNotSent(lost.handler(), failure);
				add(lost);
			}
		});
	}

	/** Records a message for this node that was not handled. */
	void onNotHandled(NodeId from, Envelope message, Reason reason, String detail) {
		this.log.onNotHandled(from, message.handler(), reason, detail);
		add(new MessageUndeliveredEvent(from, this.self.get(), message.handler(), message.type(), reason, detail));
	}

	void add(MessageUndeliveredEvent lost) {
		this.counts.incrementAndGet(lost.reason().ordinal());
		for (Consumer<? super MessageUndeliveredEvent> listener : this.listeners) {
			if (this.pending.incrementAndGet() <= MAX_PENDING) {
				this.executor.execute(() -> notify(listener, lost));
			}
			else {
				this.pending.decrementAndGet();
			}
		}
	}

	private void notify(Consumer<? super MessageUndeliveredEvent> listener, MessageUndeliveredEvent lost) {
		try {
			listener.accept(lost);
		}
		catch (RuntimeException | LinkageError | AssertionError ex) {
			this.notices.warn("messaging.undelivered-listener-failed",
					"A listener failed on an undelivered message: " + ex, ex);
		}
		finally {
			this.pending.decrementAndGet();
		}
	}

}
