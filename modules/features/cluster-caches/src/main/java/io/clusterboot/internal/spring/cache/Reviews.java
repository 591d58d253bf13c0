package io.clusterboot.internal.spring.cache;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

/**
 * The invalidations of one cache that wait for the end of the bound. An eviction is
 * repeated then, because a value that is stored soon after it may still be the old one:
 * the eviction preceded the write, a replica of the database lags, or the application had
 * read the value earlier. Not thread-safe.
 */
final class Reviews {

	/** Beyond it, the oldest run early, which keeps the bound for all but late values. */
	static final int CAPACITY = 20_000;

	private static final Comparator<Review> BY_TIME = (one, other) -> Long.signum(one.dueNanos() - other.dueNanos());

	private final Queue<Review> waiting = new PriorityQueue<>(BY_TIME);

	/** The few that a burst must not make run early, and thus again and again. */
	private final Queue<Review> onTime = new PriorityQueue<>(BY_TIME);

	void add(Review review) {
		this.waiting.add(review);
	}

	void addOnTime(Review review) {
		this.onTime.add(review);
	}

	void remove(Review review) {
		if (!this.onTime.remove(review)) {
			this.waiting.remove(review);
		}
	}

	/** Returns the earlier of a limit and the time at which the first one is due. */
	long next(long nowNanos, long limitNanos) {
		Review first = first();
		return (first == null) ? limitNanos
				: StalenessBound.earlier((this.waiting.size() > CAPACITY) ? nowNanos : first.dueNanos(), limitNanos);
	}

	/** Returns the first one if it is due. It remains until it has run. */
	@Nullable Review findDue(long nowNanos) {
		return (next(nowNanos, nowNanos + 1) - nowNanos <= 0) ? first() : null;
	}

	private @Nullable Review first() {
		Review usual = this.waiting.peek();
		Review other = this.onTime.peek();
		return (usual == null
				|| (other != null && this.waiting.size() <= CAPACITY && BY_TIME.compare(other, usual) < 0)) ? other
						: usual;
	}

	/**
	 * An invalidation that waits.
	 *
	 * @param dueNanos the time from which no read may precede it
	 * @param invalidation takes the {@link Versions version} as of which it counts
	 */
	record Review(long dueNanos, LongConsumer invalidation) {

		/** It counts from its time, so that it rejects no load of a later transaction. */
		void run(long nowNanos) {
			this.invalidation.accept(Versions.next() - Math.max(0, nowNanos - this.dueNanos));
		}

	}

}
