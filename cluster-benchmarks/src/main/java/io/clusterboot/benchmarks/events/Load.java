package io.clusterboot.benchmarks.events;

/**
 * What the publisher sends in a round.
 *
 * @param millis the duration of each of the two measures
 * @param window by how many messages the publisher may lead the slowest subscriber
 * @param fixedRate the messages per second while times are measured
 */
record Load(long millis, int window, int fixedRate) {

	int timedMessages() {
		return Math.toIntExact(Math.max(1, this.millis * this.fixedRate / 1000));
	}

}
