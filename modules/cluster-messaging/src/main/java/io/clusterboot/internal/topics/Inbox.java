package io.clusterboot.internal.topics;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.topics.protocol.Delivery;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import io.clusterboot.topics.TopicSubscription;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The listeners that share one subscription of the protocol. It decodes each message
 * once, and calls them in turn on a worker thread. The windows of the publishers limit
 * what waits here.
 */
final class Inbox<T> {

	/** A listener reloads its state after a gap, which may take longer than a message. */
	static final long GAP_PAUSE_MS = 3000;

	private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> ready = new CompletableFuture<>();

	/** Whether a {@link Delivery.Current} waits, so that further ones do not pile up. */
	private final AtomicBoolean currentWaits = new AtomicBoolean();

	/** The deliveries that the worker has not finished. */
	private final AtomicInteger unfinished = new AtomicInteger();

	/** The publishers in the pause after a gap, with a time before any further loss. */
	private final Map<NodeId, OptionalLong> paused = new ConcurrentHashMap<>();

	private final String topic;

	private final TopicFormat<T> format;

	private final TopicCounters counters;

	private final @Nullable TopicObserver observer;

	private final TopicRuntime runtime;

	private final Executor worker;

	/** Whether the application has become ready first. Only the worker uses it. */
	private boolean late;

	Inbox(String topic, TopicFormat<T> format, TopicCounters counters, @Nullable TopicObserver observer,
			TopicRuntime runtime, Executor worker) {
		this.topic = topic;
		this.format = format;
		this.counters = counters;
		this.observer = observer;
		this.runtime = runtime;
		this.worker = worker;
	}

	/**
	 * Adds a listener.
	 * @param onClosed called after the listener was removed
	 */
	TopicSubscription subscribe(TopicListener<? super T> listener, Runnable onClosed) {
		Subscriber added = new Subscriber(listener, onClosed);
		this.subscribers.add(added);
		// unlike a dependent stage, this leaves nothing behind when it is closed
		added.settle();
		return added;
	}

	int size() {
		return this.subscribers.size();
	}

	List<CompletableFuture<Void>> readiness() {
		return this.subscribers.stream().map(Subscriber::ready).toList();
	}

	void fail(RuntimeException failure) {
		this.ready.completeExceptionally(failure);
		this.subscribers.forEach(Subscriber::settle);
	}

	/** Reports a gap after the readiness, unless that is queued already. */
	void reportLateReadiness() {
		this.worker.execute(() -> this.late = true);
	}

	/** Queues a delivery. Never blocks. */
	void add(long subscription, Delivery delivery) {
		if (delivery instanceof Delivery.Current current && this.unfinished.get() == 0) {
			// an idle topic wakes no worker
			advance(current);
		}
		else if (!(delivery instanceof Delivery.Current) || this.currentWaits.compareAndSet(false, true)) {
			this.unfinished.incrementAndGet();
			this.worker.execute(() -> {
				try {
					handle(subscription, delivery);
				}
				finally {
					this.unfinished.decrementAndGet();
				}
			});
		}
	}

	/** A loss that waits for its gap has not been handled. */
	private void advance(Delivery.Current current) {
		long asOf = TimeUnit.MILLISECONDS.toNanos(current.asOf());
		for (OptionalLong lostAt : this.paused.values()) {
			asOf = (lostAt.orElse(asOf) - asOf < 0) ? lostAt.getAsLong() : asOf;
		}
		this.counters.advanceTo(asOf);
	}

	private void handle(long subscription, Delivery delivery) {
		if (delivery instanceof Delivery.Messages messages) {
			try {
				onMessages(messages.publisher(), messages.messages().duplicate());
			}
			finally {
				this.runtime.onHandled(this.topic, subscription, messages);
			}
		}
		else if (delivery instanceof Delivery.Gap gap) {
			logGap(gap);
			onGap(gap.publisher());
		}
		else if (delivery instanceof Delivery.Current current) {
			advance(current);
			this.currentWaits.set(false);
		}
		else {
			this.ready.complete(null);
			this.subscribers.forEach(Subscriber::settle);
			if (this.late) {
				onGap(this.runtime.self());
			}
		}
	}

	private void onMessages(NodeId publisher, ByteBuffer batch) {
		while (batch.hasRemaining() && !this.subscribers.isEmpty()) {
			LogEntry entry;
			try {
				entry = LogEntry.read(batch);
			}
			catch (BufferUnderflowException ex) {
				onMalformed(publisher, "it is incomplete");
				return;
			}
			onEntry(publisher, entry);
		}
	}

	private void onEntry(NodeId publisher, LogEntry entry) {
		if (entry.type.isEmpty()) {
			logGap(publisher, Level.INFO,
					"The publisher could not send them, or does not know whether their transaction has committed");
			onGap(publisher);
			return;
		}
		T message;
		try {
			message = this.format.decode(entry.type, entry.payload);
		}
		catch (Throwable ex) {
			onMalformed(publisher, "it is not a readable '" + entry.type + "': " + ex.getMessage());
			return;
		}
		if (message == null) {
			this.counters.skipped.increment();
			Loggers.MESSAGING.debug("Skipped a message of the unknown type '{}' in topic '{}'", entry.type, this.topic);
			if (this.format.isLoss(entry.type, publisher, entry.headers)) {
				onUnusable(publisher);
			}
			return;
		}
		deliver(publisher, entry, message);
	}

	private void deliver(NodeId publisher, LogEntry entry, T message) {
		this.counters.received.increment();
		if (this.observer == null) {
			onMessage(publisher, message);
		}
		else {
			observe(this.observer, publisher, entry, message);
		}
	}

	/** An observer that fails must not cost the listeners their message. */
	private void observe(TopicObserver present, NodeId publisher, LogEntry entry, T message) {
		AtomicBoolean delivered = new AtomicBoolean();
		AtomicBoolean listenerFailed = new AtomicBoolean();
		try {
			present.receiving(this.topic, entry.type, publisher, entry.headers, () -> {
				delivered.set(true);
				Throwable failure = onMessage(publisher, message);
				listenerFailed.set(failure != null);
				if (failure != null) {
					throw (failure instanceof RuntimeException unchecked) ? unchecked
							: new IllegalStateException(failure);
				}
			});
		}
		catch (Throwable ex) {
			if (!listenerFailed.get()) {
				this.runtime.notices.log(Level.WARN, "messaging.observation-failed", this.topic,
						"The observation of a message failed: " + Printable.clause(ex)
								+ ". The message is not affected, but its trace or its metrics may be missing",
						ex);
			}
		}
		if (!delivered.get()) {
			onMessage(publisher, message);
		}
	}

	/** Calls all listeners, and returns the first failure. */
	private @Nullable Throwable onMessage(NodeId publisher, T message) {
		Throwable first = null;
		for (Subscriber subscriber : this.subscribers) {
			try {
				subscriber.listener.onMessage(message);
			}
			catch (Throwable ex) {
				onListenerFailed(publisher, ex);
				first = (first != null) ? first : ex;
			}
		}
		return first;
	}

	private void onMalformed(NodeId publisher, String reason) {
		this.runtime.notices.log(Level.WARN, "messaging.topic-unreadable", this.topic,
				"A message of " + publisher.address() + " in topic '" + this.topic
						+ "' cannot be read, so the listeners are notified of a gap: " + reason
						+ ". That is normal during a rolling update that changes its class. Otherwise deploy the "
						+ "same class to all members",
				null);
		onUnusable(publisher);
	}

	private void logGap(Delivery.Gap gap) {
		String reason = switch (gap.cause()) {
			case DISCARDED -> "The publisher no longer has them, because this member was too slow or not connected";
			case REMOVED -> "The publisher or this node is no longer a member, and the last message is unknown";
			case RETURNED -> "The two members were not in the same cluster for some time";
		};
		logGap(gap.publisher(), (gap.cause() == Delivery.Cause.DISCARDED) ? Level.WARN : Level.INFO, reason);
	}

	private void logGap(NodeId publisher, Level level, String reason) {
		this.runtime.notices.log(level, "messaging.topic-gap", this.topic + reason,
				"Messages of " + publisher.address() + " may be missing in topic '" + this.topic + "'. " + reason
						+ ". The listeners are notified of a gap. If yours keep state, let them reload it"
						+ ((level == Level.WARN) ? ". If this repeats, make them faster, or publish less" : ""),
				null);
	}

	/** Reports a gap at once, and one for all further losses at the end of the pause. */
	private void onUnusable(NodeId publisher) {
		if (this.paused.putIfAbsent(publisher, OptionalLong.empty()) != null) {
			this.paused.replace(publisher, OptionalLong.empty(), OptionalLong.of(this.counters.currentAsOfNanos()));
			return;
		}
		onGap(publisher);
		this.runtime.handOver(GAP_PAUSE_MS, this.worker, () -> {
			if (this.paused.remove(publisher).isPresent()) {
				onUnusable(publisher);
			}
		});
	}

	private void onGap(NodeId publisher) {
		this.counters.gaps.increment();
		TopicGapEvent gap = new TopicGapEvent(this.topic, publisher);
		for (Subscriber subscriber : this.subscribers) {
			try {
				subscriber.listener.onGap(gap);
			}
			catch (Throwable ex) {
				onListenerFailed(publisher, ex);
			}
		}
	}

	private void onListenerFailed(NodeId publisher, Throwable failure) {
		this.counters.failed.increment();
		this.runtime.notices
			.log(Level.WARN, "messaging.topic-listener-failed", this.topic,
					"A listener of topic '" + this.topic + "' failed on a message of " + publisher.address() + ": "
							+ Printable.clause(failure) + ". The listener is not called again for that message",
					failure);
	}

	private final class Subscriber implements TopicSubscription {

		private final CompletableFuture<Void> settled = new CompletableFuture<>();

		private final TopicListener<? super T> listener;

		private final Runnable onClosed;

		private Subscriber(TopicListener<? super T> listener, Runnable onClosed) {
			this.listener = listener;
			this.onClosed = onClosed;
		}

		@SuppressWarnings("FutureReturnValueIgnored") // the outcome is passed on
		private void settle() {
			if (Inbox.this.ready.isDone()) {
				this.settled.completeAsync(Inbox.this.ready::join, Runnable::run);
			}
		}

		@Override
		public CompletableFuture<Void> ready() {
			return this.settled.copy();
		}

		@Override
		public void close() {
			if (Inbox.this.subscribers.remove(this)) {
				this.onClosed.run();
				this.settled.cancel(false);
			}
		}

	}

}
