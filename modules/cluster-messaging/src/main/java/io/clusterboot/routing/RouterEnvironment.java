package io.clusterboot.routing;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Time, randomness and threads of routers and pools, which tests replace.
 *
 * @param clock monotonic ns
 * @param random safe for use by many threads
 * @param executor runs tasks that may block
 * @param delayedTasks runs tasks later
 */
record RouterEnvironment(LongSupplier clock, RandomGenerator random, Executor executor, DelayedTasks delayedTasks) {

	static RouterEnvironment real(Executor executor) {
		return new RouterEnvironment(System::nanoTime, () -> ThreadLocalRandom.current().nextLong(), executor,
				DelayedTasks.on(executor));
	}

}
