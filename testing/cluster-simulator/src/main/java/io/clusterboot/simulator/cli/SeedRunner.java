package io.clusterboot.simulator.cli;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.LongFunction;

import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.run.Violation;
import io.clusterboot.simulator.schedule.Schedule;

/**
 * Runs many seeds in parallel and returns the results in the order of the seeds. Every
 * hundredth seed runs twice to verify that runs are deterministic.
 */
final class SeedRunner {

	private static final int REPEAT_INTERVAL = 100;

	/** The number of results per thread that may wait for an earlier one. */
	private static final int MAX_WAITING_PER_THREAD = 4;

	private final LongFunction<Schedule> schedules;

	private final int threads;

	SeedRunner(LongFunction<Schedule> schedules, int threads) {
		this.schedules = schedules;
		this.threads = threads;
	}

	void run(SeedRange seeds, Consumer<Result> results) {
		if (seeds.isOne()) {
			results.accept(one(seeds.from()));
			return;
		}
		ExecutorService executor = Executors.newFixedThreadPool(this.threads);
		try {
			Deque<Future<Result>> pending = new ArrayDeque<>();
			for (long seed = seeds.from(); seed <= seeds.to(); seed++) {
				long ofRun = seed;
				pending.add(executor.submit(() -> one(ofRun)));
				if (pending.size() > this.threads * MAX_WAITING_PER_THREAD) {
					results.accept(result(pending.remove()));
				}
			}
			while (!pending.isEmpty()) {
				results.accept(result(pending.remove()));
			}
		}
		finally {
			executor.shutdownNow();
		}
	}

	private Result one(long seed) {
		Schedule schedule = this.schedules.apply(seed);
		Result result = Simulation.run(schedule, seed);
		if (seed % REPEAT_INTERVAL != 0) {
			return result;
		}
		String again = Simulation.run(schedule, seed).hash();
		return again.equals(result.hash()) ? result : result.and(new Violation(0, "not deterministic",
				"two runs with the same seed have the hashes " + result.hash() + " and " + again));
	}

	private static Result result(Future<Result> future) {
		try {
			return future.get();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("The run failed unexpectedly", ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted", ex);
		}
	}

}
