package io.clusterboot.internal.spring.cache;

import java.util.BitSet;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Decides which keys of a cache expire, so that no entry outlives
 * {@code clusterboot.cache.max-age}. It needs no time for each entry, which a hit would
 * have to look up: each part of the keys expires once in that time. The parts follow each
 * other within a tenth of it, which spreads the loads. Not thread-safe.
 */
final class AgeLimit {

	private static final int PARTS = 16;

	private final long maxAgeNanos;

	private final long[] dueNanos = new long[PARTS];

	AgeLimit(long maxAgeNanos, long nowNanos) {
		this.maxAgeNanos = maxAgeNanos;
		for (int part = 0; part < PARTS; part++) {
			this.dueNanos[part] = nowNanos + maxAgeNanos - part * (maxAgeNanos / 10 / PARTS);
		}
	}

	/** Returns the keys that have expired since the last call, or null for none. */
	@Nullable Expiry expire(long nowNanos) {
		BitSet parts = new BitSet(PARTS);
		for (int part = 0; part < PARTS; part++) {
			long late = nowNanos - this.dueNanos[part];
			if (late >= 0) {
				parts.set(part);
				this.dueNanos[part] += (late / this.maxAgeNanos + 1) * this.maxAgeNanos;
			}
		}
		return parts.isEmpty() ? null : new Expiry(this.maxAgeNanos,
				(key) -> parts.get((key.hashCode() & Integer.MAX_VALUE) % PARTS), parts.get(0));
	}

	/** Returns the earlier of a limit and the time at which further keys expire. */
	long next(long limitNanos) {
		long next = limitNanos;
		for (long due : this.dueNanos) {
			next = StalenessBound.earlier(next, due);
		}
		return next;
	}

	/**
	 * The keys that expire.
	 *
	 * @param maxAgeNanos the limit, which a provider's own expiry may keep already
	 * @param keys tells whether a key expires
	 * @param whole whether a cache is cleared that cannot list its keys
	 */
	record Expiry(long maxAgeNanos, Predicate<Object> keys, boolean whole) {
	}

}
