package io.clusterboot.benchmarks.replicas;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.HdrHistogram.Histogram;

/**
 * The figures of an operation that threads have repeated for some time.
 *
 * @param count the number of operations of all threads
 * @param perSecond their rate
 * @param medianNanos the median time of one operation
 */
record Repetition(long count, long perSecond, long medianNanos) {

	/** Repeats an operation. Each thread waits for one before it begins the next. */
	static Repetition of(int threads, Duration duration, Operation operation)
			throws InterruptedException, ExecutionException {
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
			long count = times.getTotalCount();
			return new Repetition(count, Math.round(count * 1e9 / (System.nanoTime() - start)),
					times.getValueAtPercentile(50));
		}
		finally {
			executor.shutdownNow();
		}
	}

	private static Histogram repeat(int thread, long end, Operation operation) throws Exception {
		Histogram times = new Histogram(3);
		long now = System.nanoTime();
		do {
			long before = now;
			operation.run(thread);
			now = System.nanoTime();
			times.recordValue(now - before);
		}
		while (now - end < 0);
		return times;
	}

	Figure time() {
		return new Figure(this.medianNanos, this.count);
	}

	Figure rate() {
		return new Figure(this.perSecond, this.count);
	}

	/** What a thread repeats. */
	interface Operation {

		/** Runs once, in the thread with the given number. */
		void run(int thread) throws Exception;

	}

}
