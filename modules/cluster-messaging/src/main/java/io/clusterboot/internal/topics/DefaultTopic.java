package io.clusterboot.internal.topics;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicListener;
import io.clusterboot.topics.TopicSubscription;
import org.jspecify.annotations.Nullable;

/**
 * One {@link Topic} of a node. It is subscribed to for as long as it has listeners.
 *
 * @param <T> the type of the messages
 */
public final class DefaultTopic<T> implements Topic<T> {

	/**
	 * Longer than encoding a usual message, and shorter than waiting for another member.
	 * A rate would not reveal a burst, because sending each message at once limits it.
	 */
	private static final long PAUSE_NANOS = 50_000;

	private final TopicCounters counters = new TopicCounters();

	private final String name;

	private final TopicFormat<T> format;

	private final boolean own;

	private final TopicRuntime runtime;

	private final @Nullable TopicObserver observer;

	private final Executor worker;

	private @Nullable Inbox<T> inbox;

	private volatile long appendedAt = System.nanoTime();

	/**
	 * Creates a topic.
	 * @param own whether its listeners also receive the messages of this node
	 */
	DefaultTopic(String name, TopicFormat<T> format, boolean own, TopicRuntime runtime,
			@Nullable TopicObserver observer, Executor executor) {
		this.name = name;
		this.format = format;
		this.own = own;
		this.runtime = runtime;
		this.observer = observer;
		this.worker = new BoundedExecutor(executor, 1);
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public void publish(T message) {
		prepare(message).run();
	}

	/**
	 * Encodes a message with the current trace, and checks it.
	 * @return publishes it, or throws an {@link UndeliveredException} if this node is
	 * leaving or has left
	 * @throws UndeliveredException if it cannot be encoded or is too large
	 */
	public Runnable prepare(T message) {
		Objects.requireNonNull(message, "'message' must not be null");
		byte[] bytes;
		try {
			String type = this.format.typeOf(message);
			byte[] payload = this.format.encode(message);
			Map<String, String> headers = this.format.headersOf(message);
			Map<String, String> trace = (this.observer != null) ? this.observer.publishing(this.name, type) : Map.of();
			if (!trace.isEmpty()) {
				headers = new HashMap<>(headers);
				headers.putAll(trace);
			}
			bytes = LogEntry.encode(type, headers, payload);
		}
		catch (RuntimeException ex) {
			UndeliveredException failure = new UndeliveredException(Reason.NOT_ENCODABLE,
					"the message for topic '" + this.name + "' cannot be encoded: " + ex);
			failure.initCause(ex);
			throw failure;
		}
		if (bytes.length > this.runtime.maxMessageBytes()) {
			throw new UndeliveredException(Reason.PAYLOAD_TOO_LARGE,
					"the message for topic '" + this.name + "' has " + bytes.length + " bytes, at most "
							+ this.runtime.maxMessageBytes() + " are allowed: publish less, or set "
							+ "clusterboot.messaging.max-payload-size on all members, up to 8MB");
		}
		return () -> {
			append(bytes);
			this.counters.published.increment();
		};
	}

	/**
	 * Notifies the subscribers of a gap, in place of messages that may not be true.
	 * @throws UndeliveredException if this node is leaving or has left
	 */
	public void sendGap() {
		append(LogEntry.GAP);
	}

	private void append(byte[] entry) {
		this.runtime.publish(this.name, entry, System.nanoTime() - this.appendedAt > PAUSE_NANOS);
		this.appendedAt = System.nanoTime();
	}

	/**
	 * Announces that messages may follow, as after the commit of a transaction. Until the
	 * reservation ends, a node that leaves does not claim to have sent its last message.
	 * @return an action that ends the reservation; further calls of it have no effect
	 * @throws UndeliveredException if this node is leaving or has left
	 */
	public Runnable reserve() {
		this.runtime.reserve(this.name);
		AtomicBoolean open = new AtomicBoolean(true);
		return () -> {
			if (open.getAndSet(false)) {
				this.runtime.release();
			}
		};
	}

	@Override
	public synchronized TopicSubscription subscribe(TopicListener<? super T> listener) {
		Objects.requireNonNull(listener, "'listener' must not be null");
		if (this.inbox != null) {
			return this.inbox.subscribe(listener, this::unsubscribeIfUnused);
		}
		Inbox<T> created = new Inbox<>(this.name, this.format, this.counters, this.observer, this.runtime, this.worker);
		TopicSubscription subscription = created.subscribe(listener, this::unsubscribeIfUnused);
		this.inbox = created;
		this.counters.advanceTo(System.nanoTime());
		this.runtime.subscribe(this.name, this.own, created);
		return subscription;
	}

	private synchronized void unsubscribeIfUnused() {
		if (this.inbox != null && this.inbox.size() == 0) {
			this.inbox = null;
			this.runtime.unsubscribe(this.name);
		}
	}

	synchronized List<CompletableFuture<Void>> readiness() {
		return (this.inbox != null) ? this.inbox.readiness() : List.of();
	}

	/** The subscribers of the application's own topics wait for their readiness. */
	synchronized void reportLateReadiness() {
		if (this.inbox != null && !this.own) {
			this.inbox.reportLateReadiness();
		}
	}

	/**
	 * Returns a value of {@link System#nanoTime()} such that the listeners have handled
	 * all that members published between the subscription and that time, or were notified
	 * of a gap. It advances every 3 s, while this node can reach all members. A member
	 * counts from the time at which this node knows that it uses topics.
	 */
	public long currentAsOfNanos() {
		return this.counters.currentAsOfNanos();
	}

	/** Lets {@link #currentAsOfNanos} advance each second for a time. */
	public void stayEager(Duration time) {
		this.runtime.stayEager(time.toMillis());
	}

	/** Returns the notices of the node. */
	public Notices notices() {
		return this.runtime.notices;
	}

	/** Passes a task to a worker after a delay, unless the topics are closed before. */
	public void after(long delayMs, Executor worker, Runnable task) {
		this.runtime.handOver(delayMs, worker, task);
	}

	public synchronized TopicStatistics statistics() {
		int subscribers = (this.inbox != null) ? this.inbox.size() : 0;
		long asOf = currentAsOfNanos();
		return new TopicStatistics(this.name, subscribers, this.counters.published.sum(), this.counters.received.sum(),
				this.counters.gaps.sum(), this.counters.skipped.sum(), this.counters.failed.sum(),
				this.runtime.retainedBytes(this.name), this.runtime.laggingMembers(this.name),
				(subscribers > 0) ? Duration.ofNanos(System.nanoTime() - asOf) : Duration.ZERO);
	}

}
