package io.clusterboot.benchmarks.events;

/**
 * The figures of a system in one round.
 *
 * @param valid whether each subscriber received each message once and in order; otherwise
 * the figures are 0
 * @param perSecond the highest rate of messages, each of which reaches all subscribers
 * @param p50Micros the median time to the last listener at the fixed rate
 * @param p99Micros the 99th percentile of that time
 */
record Round(boolean valid, long perSecond, long p50Micros, long p99Micros) {

	static final Round INVALID = new Round(false, 0, 0, 0);

}
