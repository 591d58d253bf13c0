package io.clusterboot.benchmarks.replicas;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import org.HdrHistogram.Histogram;

/**
 * Repeats an operation, which receives the number of its thread. Each thread waits for
 * one before it begins the next.
 */
final class Repetition {

	static final int THREADS = 16;

	private Repetition() {
	}

	/** Measures the median time with one thread. */
	static Figure time(Turn turn, IntConsumer operation) throws Exception {
		Histogram times = run(turn.heats() ? THREADS : 1, turn.duration(), operation);
		return new Figure(times.getValueAtPercentile(50), times.getTotalCount());
	}

	/** Measures the median time of an operation that is long enough to heat itself. */
	static Figure timeAlone(Turn turn, IntConsumer operation) throws Exception {
		return time(new Turn(turn.measure(), 0, turn.duration()), operation);
	}

	/** Measures the rate of many threads. */
	static Figure rate(Turn turn, IntConsumer operation) throws Exception {
		long start = System.nanoTime();
		return Figure.rate(run(THREADS, turn.duration(), operation).getTotalCount(), System.nanoTime() - start);
	}

	private static Histogram run(int threads, Duration duration, IntConsumer operation) throws Exception {
		ExecutorService executor = Executors.newFixedThreadPool(threads);
		try {
			Histogram times = new Histogram(3);
			long start = System.nanoTime();
			List<Callable<Histogram>> tasks = IntStream.range(0, threads)
				.<Callable<Histogram>>mapToObj((thread) -> () -> repeat(thread, start + duration.toNanos(), operation))
				.toList();
			for (Future<Histogram> result : executor.invokeAll(tasks)) {
				times.add(result.get());
			}
			return times;
		}
		finally {
			executor.shutdownNow();
		}
	}

	private static Histogram repeat(int thread, long end, IntConsumer operation) {
		Histogram times = new Histogram(3);
		long now = System.nanoTime();
		do {
			long before = now;
			operation.accept(thread);
			now = System.nanoTime();
			times.recordValue(now - before);
		}
		while (now - end < 0);
		return times;
	}

}
