package io.clusterboot.internal.spring.cache;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The invalidations of one cache that wait for the end of the bound. An eviction is
 * repeated then, because a value that is stored soon after it may still be the old one:
 * the eviction preceded the write, a replica of the database lags, or the application had
 * read the value earlier. Not thread-safe.
 */
final class Reviews {

	/** Beyond it, the oldest run early, which keeps the bound for all but late values. */
	static final int CAPACITY = 20_000;

	private final Queue<Review> waiting = new ArrayDeque<>();

	/** Adds a review that is due no earlier than those before it. */
	void add(long dueNanos, Runnable invalidation) {
		this.waiting.add(new Review(dueNanos, invalidation));
	}

	/** Runs those that are due, and returns the earlier of a limit and the next time. */
	long runDue(long nowNanos, long limitNanos) {
		for (Review next = this.waiting.peek(); next != null; next = this.waiting.peek()) {
			if (nowNanos - next.dueNanos() < 0 && this.waiting.size() <= CAPACITY) {
				return StalenessBound.earlier(next.dueNanos(), limitNanos);
			}
			this.waiting.remove().invalidation().run();
		}
		return limitNanos;
	}

	private record Review(long dueNanos, Runnable invalidation) {
	}

}
