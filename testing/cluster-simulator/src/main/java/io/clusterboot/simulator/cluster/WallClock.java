package io.clusterboot.simulator.cluster;

/**
 * The wall clock of a machine, which determines the incarnations of the node. Times are
 * in ms.
 */
final class WallClock {

	/** The time at the start of a run, which leaves room to jump back by days. */
	private static final long EPOCH = 1_000_000_000_000L;

	private long ahead;

	/**
	 * Creates a clock.
	 * @param off the difference to other clocks
	 */
	WallClock(long off) {
		this.ahead = EPOCH + off;
	}

	/** Changes the clock, backwards if negative. */
	void jump(long millis) {
		this.ahead += millis;
	}

	/** Returns the time of this clock at a virtual time. */
	long at(long now) {
		return this.ahead + now;
	}

}
