package io.clusterboot.benchmarks.entities;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Measures the heap of this JVM, which contains both members. */
final class Heap {

	/**
	 * Only each fourth serial collection removes all garbage:
	 * MarkSweepAlwaysCompactCount.
	 */
	private static final int COLLECTIONS = 4;

	private Heap() {
	}

	/** Returns the bytes in use at the end of a full garbage collection. */
	static long used() {
		return LongStream.generate(Heap::collect).limit(COLLECTIONS).min().orElseThrow();
	}

	private static long collect() {
		System.gc();
		return ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP)
			.mapToLong((pool) -> pool.getCollectionUsage().getUsed())
			.sum();
	}

	/** Returns the bytes of one object. */
	static long sizeOf(Supplier<Object> create) {
		Object[] objects = new Object[2_000_000];
		long before = used();
		Arrays.setAll(objects, (i) -> create.get());
		try {
			return Math.round((double) (used() - before) / objects.length);
		}
		finally {
			Reference.reachabilityFence(objects);
		}
	}

}
