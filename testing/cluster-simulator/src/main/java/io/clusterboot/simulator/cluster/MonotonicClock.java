package io.clusterboot.simulator.cluster;

/**
 * The monotonic clock of one machine. It has its own origin and may run slightly fast or
 * slow. Times are in ms.
 */
final class MonotonicClock {

	/**
	 * The largest drift in ppm. Unsynchronised clocks drift by some tens of ppm, bad ones
	 * by hundreds.
	 */
	static final int WORST_DRIFT = 200;

	private static final long MILLION = 1_000_000;

	private final long offset;

	private final int drift;

	/**
	 * Creates a clock.
	 * @param offset the time at the start of the run
	 * @param drift the drift in ppm, negative if the clock is slow
	 */
	MonotonicClock(long offset, int drift) {
		this.offset = offset;
		this.drift = drift;
	}

	/** Returns the time of this clock at a virtual time. */
	long at(long time) {
		return this.offset + time + time * this.drift / MILLION;
	}

	/** Returns the first virtual time at which this clock has reached a time. */
	long when(long shown) {
		long elapsed = shown - this.offset;
		long time = elapsed - elapsed * this.drift / (MILLION + this.drift);
		while (at(time) < shown) {
			time++;
		}
		while (at(time - 1) >= shown) {
			time--;
		}
		return time;
	}

}
