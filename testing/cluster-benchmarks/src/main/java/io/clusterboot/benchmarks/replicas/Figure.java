package io.clusterboot.benchmarks.replicas;

/**
 * The result of a turn.
 *
 * @param value nanoseconds or operations per second, as the {@link Measure} says
 * @param operations the number of operations in the turn
 */
record Figure(long value, long operations) {

	static Figure rate(long operations, long nanos) {
		return new Figure(Math.round(operations * 1e9 / nanos), operations);
	}

}
