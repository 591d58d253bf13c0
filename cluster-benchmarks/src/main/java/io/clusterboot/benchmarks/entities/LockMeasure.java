package io.clusterboot.benchmarks.entities;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.clusterboot.internal.entities.EntityKey;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.ownership.ClusterLocks;
import org.HdrHistogram.Histogram;

/** Measures a free lock at a follower that holds either no shard or all that it can. */
final class LockMeasure {

	private static final List<String> TYPES = IntStream.range(0, EntityType.MAX_TYPES)
		.mapToObj((i) -> "Counter" + i)
		.toList();

	/** Spans several renewals of the lease. */
	private static final Duration TURN = Duration.ofSeconds(2);

	private LockMeasure() {
	}

	static void run(int repetitions, Consumer<Record> out) throws InterruptedException {
		Samples samples = new Samples();
		List<List<String>> order = Arrays.asList(List.of(), TYPES);
		try (EnginePair.Entities pair = new EnginePair.Entities()) {
			for (int i = -2; i < repetitions; i++) {
				for (List<String> types : order) {
					claimShards(pair, types);
					Histogram times = lockRepeatedly(pair.host.ownership.locks());
					int shards = pair.shards();
					if (shards != types.size() * Shards.COUNT) {
						throw new IllegalStateException("The host holds " + shards + " shards of " + types);
					}
					if (i >= 0) {
						samples.add("lock_p50_nanos", shards, times.getValueAtPercentile(50));
						samples.add("lock_p99_nanos", shards, times.getValueAtPercentile(99));
						samples.add("lock_mean_nanos", shards, Math.round(times.getMean()));
					}
				}
				Collections.reverse(order);
			}
		}
		samples.report(MeasuredSystem.engine, out);
	}

	private static void claimShards(EnginePair.Entities pair, List<String> types) throws InterruptedException {
		pair.replaceTypes(types);
		for (String type : types) {
			new Caller((id, payload) -> pair.call(new EntityKey(type, id), EnginePair.Entities.COUNT, payload),
					Collections.max(Caller.ONE_PER_SHARD) + 1, Shards.COUNT)
				.call(Caller.ONE_PER_SHARD.stream().mapToInt(Integer::intValue));
		}
	}

	private static Histogram lockRepeatedly(ClusterLocks locks) throws InterruptedException {
		// the first lock may wait behind the releases of shards
		locks.acquire("free", Pair.TIMEOUT).close();
		Histogram times = new Histogram(3);
		long start = System.nanoTime();
		for (long before = start; before - start < TURN.toNanos(); before = System.nanoTime()) {
			locks.acquire("free", Pair.TIMEOUT).close();
			times.recordValue(System.nanoTime() - before);
		}
		return times;
	}

}
