package io.clusterboot.internal.publishing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.internal.health.ListenerCalls;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

/**
 * Calls the listeners of the application, in order, on a thread that does nothing else.
 * The event thread adds each change after the features have seen it.
 * <p>
 * Loads and metadata may change every second, and each waiting change holds a state. So
 * beyond {@link #MERGE_AFTER} changes, successive ones of these kinds become one. No
 * other event is ever dropped.
 */
public final class ApplicationListeners {

	static final int MERGE_AFTER = 1000;

	private final Thread thread = new Thread(this::run);

	private final List<Subscriber> subscribers = new ArrayList<>();

	private final Deque<Delivery> waiting = new ArrayDeque<>();

	private final ListenerCalls calls;

	private final Notices notices;

	private @Nullable Delivery current;

	/** Whether a listener may wait for the node during the current delivery. */
	private boolean awaitsNode;

	private volatile boolean ended;

	ApplicationListeners(ListenerCalls calls, Notices notices) {
		this.calls = calls;
		this.notices = notices;
		this.thread.setDaemon(true);
	}

	public void start(String threadName) {
		this.thread.setName(threadName);
		this.thread.start();
	}

	synchronized void add(Subscriber subscriber, List<ClusterEvent> firstEvents) {
		if (!subscriber.isCancelled()) {
			this.subscribers.add(subscriber);
			enqueue(List.of(subscriber), firstEvents, null);
		}
	}

	synchronized void remove(Subscriber subscriber) {
		this.subscribers.remove(subscriber);
		this.waiting.removeIf((delivery) -> delivery.receivers().stream().allMatch(Subscriber::isCancelled));
	}

	synchronized void publish(ClusterEvent event) {
		enqueue(this.subscribers, List.of(event), null);
	}

	/** Adds the events that lead from one state to the next. */
	void publish(ClusterState before, ClusterState after, List<ClusterEvent> events) {
		if (!events.isEmpty() && addOrMerge(before, after, events)) {
			this.notices.warn("membership.listeners-behind",
					"Listeners are behind: at least " + MERGE_AFTER + " changes wait for " + describeCurrent()
							+ ". Further changes of loads and metadata are merged. Move long work to another thread");
		}
	}

	/** Returns whether the change was merged. */
	private synchronized boolean addOrMerge(ClusterState before, ClusterState after, List<ClusterEvent> events) {
		boolean mergeable = events.stream()
			.allMatch((event) -> event instanceof LoadChangedEvent || event instanceof MetadataChangedEvent);
		ClusterState base = (mergeable && this.waiting.size() >= MERGE_AFTER) ? this.waiting.getLast().base() : null;
		if (base == null || !this.waiting.getLast().receivers().containsAll(this.subscribers)) {
			enqueue(this.subscribers, events, mergeable ? before : null);
			return false;
		}
		this.waiting.removeLast();
		enqueue(this.subscribers, StateDifference.between(base, after), base);
		return true;
	}

	private void enqueue(List<Subscriber> receivers, List<ClusterEvent> events, @Nullable ClusterState base) {
		if (!receivers.isEmpty() && !events.isEmpty()) {
			this.waiting.add(new Delivery(List.copyOf(receivers), events, base, System.nanoTime()));
			notifyAll();
		}
	}

	/** The caller may wait for the node. If it is a listener, nothing waits for it. */
	public void excuseCaller() {
		if (Thread.currentThread() == this.thread) {
			synchronized (this) {
				this.awaitsNode = true;
				notifyAll();
			}
		}
	}

	/**
	 * Waits until the listeners have handled the events up to a time, or lag behind.
	 * @param nanoTime the time, of {@link System#nanoTime}
	 * @param maxLagNanos the age of an unhandled event at which the wait ends
	 */
	public synchronized void awaitHandled(long nanoTime, long maxLagNanos) throws InterruptedException {
		while (!this.awaitsNode) {
			Delivery oldest = (this.current != null) ? this.current : this.waiting.peek();
			long left = (oldest != null && oldest.addedAt() - nanoTime <= 0)
					? oldest.addedAt() + maxLagNanos - System.nanoTime() : 0;
			if (left <= 0) {
				return;
			}
			TimeUnit.NANOSECONDS.timedWait(this, left);
		}
	}

	/** Waits until no event is left, unless a listener calls it. */
	public synchronized void awaitIdle(long timeoutMs) throws InterruptedException {
		long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
		while (Thread.currentThread() != this.thread && (this.current != null || !this.waiting.isEmpty())
				&& deadline - System.nanoTime() > 0) {
			TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
		}
	}

	/** Ends the thread after the events that wait. */
	synchronized void end() {
		this.ended = true;
		notifyAll();
	}

	/** Waits for the last events, unless a listener calls it. */
	public void awaitEnd(long timeoutMs) throws InterruptedException {
		if (Thread.currentThread() != this.thread) {
			this.thread.join(timeoutMs);
			if (this.thread.isAlive()) {
				this.notices.warn("membership.listener-abandoned",
						"The member stops without its listeners: " + describeCurrent()
								+ " is still busy at the end of the shutdown. Listeners may miss the last events. "
								+ "Shorten its work, or raise clusterboot.leave-timeout");
			}
		}
	}

	private String describeCurrent() {
		return this.calls.describe(this.thread).orElse("a listener");
	}

	public boolean hasDied() {
		return !this.thread.isAlive() && !this.ended;
	}

	private void run() {
		for (Delivery next = take(); next != null; next = take()) {
			try {
				deliver(next);
			}
			catch (Throwable ex) {
				Loggers.MEMBERSHIP.error("A task of the event thread failed. The thread continues. "
						+ "Restart the application if this repeats, and report a bug unless the cause is an OutOfMemoryError",
						ex);
			}
		}
	}

	private void deliver(Delivery delivery) {
		for (ClusterEvent event : delivery.events()) {
			for (Subscriber subscriber : delivery.receivers()) {
				this.calls.run(event.getClass(), () -> subscriber.deliver(event));
				// a listener may leave the thread interrupted
				Thread.interrupted();
			}
		}
	}

	private synchronized @Nullable Delivery take() {
		this.current = null;
		this.awaitsNode = false;
		notifyAll();
		while (this.waiting.isEmpty() && !this.ended) {
			try {
				wait();
			}
			catch (InterruptedException ex) {
				// as when a lock that a listener has taken is lost
				Loggers.MEMBERSHIP.debug("The thread of the listeners was interrupted while it was idle", ex);
			}
		}
		this.current = this.waiting.poll();
		return this.current;
	}

	/** The events of a change. If they can be merged, it has the state before them. */
	private record Delivery(List<Subscriber> receivers, List<ClusterEvent> events, @Nullable ClusterState base,
			long addedAt) {
	}

}
