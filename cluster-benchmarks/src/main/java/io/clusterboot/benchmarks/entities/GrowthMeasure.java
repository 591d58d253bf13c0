package io.clusterboot.benchmarks.entities;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the time and the heap for each entity while a new host fills up. */
final class GrowthMeasure {

	private static final int SMALL = 10_000;

	private static final int LARGE = 100_000;

	/** These calls claim the shards, and create the threads and buffers of a new pair. */
	private static final int WARMUP_CALLS = 50_000;

	private GrowthMeasure() {
	}

	static void run(MeasuredSystem system, int repetitions, int inFlight, Consumer<Record> out)
			throws InterruptedException {
		long beanBytes = Heap.sizeOf(Counter::new);
		Samples samples = new Samples();
		for (int i = -1; i < repetitions; i++) {
			try (Pair pair = system.start()) {
				fill(new Caller(pair::call, LARGE, inFlight), beanBytes, (i >= 0) ? samples : new Samples());
			}
		}
		samples.report(system, out);
	}

	private static void fill(Caller caller, long beanBytes, Samples samples) throws InterruptedException {
		Set<Integer> existing = new HashSet<>(Caller.ONE_PER_SHARD);
		caller.call(IntStream.range(0, WARMUP_CALLS).map((i) -> Caller.ONE_PER_SHARD.get(i % existing.size())));
		long before = Heap.used();
		long nanos = 0;
		int from = 0;
		for (int size : List.of(SMALL, LARGE)) {
			int added = size - existing.size();
			nanos += caller.call(IntStream.range(from, size).filter((entity) -> !existing.contains(entity)));
			samples.add("first_call_nanos", size, nanos / added);
			samples.add("idle_bytes_beyond_bean", size, (Heap.used() - before) / added - beanBytes);
			// the counts in these answers prove that all entities were in the heap
			samples.add("later_call_nanos", size, caller.call(IntStream.range(0, LARGE).map((i) -> i % size)) / LARGE);
			from = size;
		}
	}

}
