package io.clusterboot.benchmarks.replicas;

/**
 * The result of a turn.
 *
 * @param value nanoseconds or operations per second, as the {@link Measure} says
 * @param operations the number of operations in the turn
 */
record Figure(long value, long operations) {
}
