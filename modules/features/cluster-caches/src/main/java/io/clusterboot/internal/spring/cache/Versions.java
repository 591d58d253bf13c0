package io.clusterboot.internal.spring.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Orders the changes of caches and the starts of loads. There is one order for all caches
 * of a process, because a transaction does not know at its start which it will use. A
 * version is about the nanoseconds since this class was loaded.
 */
final class Versions {

	/** Precedes all changes. */
	static final long FIRST = 0;

	/**
	 * Keys share the slots, so a collision costs a load. With 1000 evictions a second,
	 * one in 65 transactions of a second does not store a value.
	 */
	private static final int SLOT_BITS = 16;

	private static final long START_NANOS = System.nanoTime();

	private static final AtomicLong last = new AtomicLong(FIRST);

	private static final AtomicLongArray evictedAt = new AtomicLongArray(1 << SLOT_BITS);

	private Versions() {
	}

	static long current() {
		return last.get();
	}

	static long next() {
		return last.accumulateAndGet(System.nanoTime() - START_NANOS, (before, now) -> Math.max(before + 1, now));
	}

	/** Returns a version that precedes all changes since a {@link System#nanoTime()}. */
	static long before(long nanos) {
		return Math.max(FIRST, nanos - START_NANOS - 1);
	}

	static void markEvicted(Object cache, Object key, long version) {
		evictedAt.accumulateAndGet(slotOf(cache, key), version, Math::max);
	}

	/** Returns a version that no eviction of the key follows. */
	static long evictedAt(Object cache, Object key) {
		return evictedAt.get(slotOf(cache, key));
	}

	/** Fibonacci hashing (Knuth, volume 3, section 6.4). */
	private static int slotOf(Object cache, Object key) {
		return ((System.identityHashCode(cache) + key.hashCode()) * 0x9E3779B9) >>> (Integer.SIZE - SLOT_BITS);
	}

}
