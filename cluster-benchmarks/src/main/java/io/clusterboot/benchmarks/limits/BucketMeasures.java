package io.clusterboot.benchmarks.limits;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.Contender;
import io.clusterboot.benchmarks.local.Repetition;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;

/**
 * Takes single tokens from buckets that neither run empty nor refill during the run.
 */
final class BucketMeasures implements Contender {

	static final int BUCKETS = 1000;

	private static final long CAPACITY = 1_000_000_000;

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(CAPACITY).refillIntervally(CAPACITY, Duration.ofDays(1)))
		.build();

	private final List<Bucket> many;

	private final List<Bucket> busy;

	BucketMeasures(BiFunction<String, Supplier<BucketConfiguration>, Bucket> store, String busyKey) {
		this.many = IntStream.range(0, BUCKETS).mapToObj((i) -> store.apply("user-" + i, () -> LIMIT)).toList();
		this.busy = List.of(store.apply(busyKey, () -> LIMIT));
	}

	@Override
	public Map<String, Long> measure(Duration duration, boolean warmup)
			throws InterruptedException, ExecutionException {
		long before = tokens();
		Repetition spread = consume(Repetition.THREADS, duration, this.many);
		Repetition contended = consume(Repetition.THREADS, duration, this.busy);
		Repetition single = consume(1, duration, this.many);
		long admitted = spread.count() + contended.count() + single.count();
		long charged = before - tokens();
		// a cold JVM can be silent for so long that another member stands in
		if (charged != admitted && !warmup) {
			throw new IllegalStateException(admitted + " requests were admitted for " + charged + " tokens");
		}
		return Map.of("manyPerSecond", spread.perSecond(), "busyPerSecond", contended.perSecond(), "medianNanos",
				single.medianNanos());
	}

	private long tokens() {
		return Stream.concat(this.many.stream(), this.busy.stream()).mapToLong(Bucket::getAvailableTokens).sum();
	}

	private static Repetition consume(int threads, Duration duration, List<Bucket> buckets)
			throws InterruptedException, ExecutionException {
		return Repetition.of(threads, duration, (thread) -> {
			if (!buckets.get(ThreadLocalRandom.current().nextInt(buckets.size())).tryConsume(1)) {
				throw new IllegalStateException("A bucket with tokens has refused a request");
			}
		});
	}

}
