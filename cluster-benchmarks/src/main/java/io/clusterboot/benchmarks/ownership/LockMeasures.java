package io.clusterboot.benchmarks.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.HdrHistogram.Histogram;

/**
 * Measures the locks of one system.
 */
final class LockMeasures {

	/** How long a client holds a lock that the other one waits for. */
	private static final int HOLD_MS = 3;

	private final LockSystem system;

	LockMeasures(LockSystem system) {
		this.system = system;
	}

	/**
	 * Acquires and releases free locks.
	 * @param threads the number of threads, each with a lock of its own
	 * @param seconds the duration
	 * @param times receives the time of each lock in ns
	 * @return how many locks were acquired per second
	 * @throws Exception if a lock cannot be acquired
	 */
	double free(int threads, int seconds, Histogram times) throws Exception {
		return repeat(threads, seconds, times, (client, name) -> this.system.lock(client, name).run());
	}

	/** Repeats an operation as {@link #free} repeats a lock. */
	static double repeat(int threads, int seconds, Histogram times, Operation operation) throws Exception {
		long start = System.nanoTime();
		long end = start + TimeUnit.SECONDS.toNanos(seconds);
		List<Callable<Histogram>> tasks = new ArrayList<>();
		for (int i = 0; i < threads; i++) {
			String name = "free-" + i;
			int client = i % 2;
			tasks.add(() -> repeatUntil(end, client, name, operation));
		}
		for (Histogram result : runAll(tasks)) {
			times.add(result);
		}
		return times.getTotalCount() * 1e9 / (System.nanoTime() - start);
	}

	private static Histogram repeatUntil(long end, int client, String name, Operation operation) throws Exception {
		Histogram times = new Histogram(3);
		long now = System.nanoTime();
		while (now < end) {
			long before = now;
			operation.run(client, name);
			now = System.nanoTime();
			times.recordValue(now - before);
		}
		return times;
	}

	/**
	 * Lets two clients acquire the same lock in turn.
	 * @param seconds the duration
	 * @param times receives the times from a release until the other client has the lock,
	 * in ns
	 * @throws Exception if a lock cannot be acquired
	 */
	void handOver(int seconds, Histogram times) throws Exception {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
		Baton baton = new Baton();
		List<Callable<Histogram>> tasks = List.of(() -> alternate(end, 0, baton), () -> alternate(end, 1, baton));
		for (Histogram result : runAll(tasks)) {
			times.add(result);
		}
	}

	private Histogram alternate(long end, int client, Baton baton) throws Exception {
		Histogram times = new Histogram(3);
		Semaphore turn = (client == 0) ? baton.first : baton.second;
		Semaphore otherTurn = (client == 0) ? baton.second : baton.first;
		while (System.nanoTime() < end) {
			turn.acquire();
			Runnable release = this.system.lock(client, "shared");
			long now = System.nanoTime();
			if (baton.releasedAt != 0) {
				times.recordValue(now - baton.releasedAt);
			}
			// the other client may begin to wait
			otherTurn.release();
			Thread.sleep(HOLD_MS);
			baton.releasedAt = System.nanoTime();
			release.run();
		}
		otherTurn.release();
		return times;
	}

	private static <T> List<T> runAll(List<Callable<T>> tasks) throws Exception {
		ExecutorService executor = Executors.newFixedThreadPool(tasks.size());
		try {
			List<T> results = new ArrayList<>();
			for (Future<T> future : executor.invokeAll(tasks)) {
				results.add(future.get());
			}
			return results;
		}
		finally {
			executor.shutdownNow();
		}
	}

	/** What a thread repeats. */
	interface Operation {

		void run(int client, String name) throws Exception;

	}

	/** Lets two clients wait for the lock in turn. */
	private static final class Baton {

		private final Semaphore first = new Semaphore(1);

		private final Semaphore second = new Semaphore(0);

		/** When the lock was released last. Guarded by the measured lock. */
		private volatile long releasedAt;

	}

}
