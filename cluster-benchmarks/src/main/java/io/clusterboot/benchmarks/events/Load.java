package io.clusterboot.benchmarks.events;

/**
 * What the publisher sends in a round.
 *
 * @param millis the duration of each of the two measures
 * @param window by how many messages the publisher may lead the slowest subscriber
 * @param fixedRate the messages per second while times are measured
 */
record Load(long millis, int window, int fixedRate) {

	/**
	 * The fixed rate of a warm-up, at which the JIT compiler sees enough single messages.
	 */
	private static final int WARMUP_RATE = 5000;

	/** Returns the load of a warm-up, which has at least as many timed messages. */
	Load forWarmup() {
		return new Load(this.millis, this.window, Math.max(this.fixedRate, WARMUP_RATE));
	}

	int timedMessages() {
		return Math.toIntExact(Math.max(1, this.millis * this.fixedRate / 1000));
	}

}
