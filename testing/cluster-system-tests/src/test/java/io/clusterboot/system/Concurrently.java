package io.clusterboot.system;

import java.util.List;
import java.util.concurrent.FutureTask;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

import org.springframework.util.function.ThrowingFunction;

/** Runs scenarios that mostly wait at the same time. */
final class Concurrently {

	private Concurrently() {
	}

	/** Returns when all scenarios have ended, and reports each that has failed. */
	static void run(List<Executable> scenarios) {
		List<FutureTask<List<Throwable>>> tasks = scenarios.stream().map(Concurrently::start).toList();
		List<Throwable> failures = tasks.stream()
			.map(ThrowingFunction.<FutureTask<List<Throwable>>, List<Throwable>>of(FutureTask::get))
			.flatMap(List::stream)
			.toList();
		if (!failures.isEmpty() && failures.stream().allMatch(TestAbortedException.class::isInstance)) {
			throw (TestAbortedException) failures.get(0);
		}
		Assertions.assertAll(failures.stream().map((failure) -> () -> {
			throw failure;
		}));
	}

	private static FutureTask<List<Throwable>> start(Executable scenario) {
		FutureTask<List<Throwable>> task = new FutureTask<>(() -> {
			try {
				scenario.execute();
				return List.of();
			}
			catch (Throwable ex) {
				// The other scenarios may run for much longer.
				System.out.println("A scenario has failed: " + ex);
				return List.of(ex);
			}
		});
		new Thread(task, "scenario").start();
		return task;
	}

}
