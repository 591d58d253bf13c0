package io.clusterboot.internal;

/**
 * The durations on which it rests that a cluster has one leader. The holder of a vote or
 * a lease counts its validity from the sending of its request. Whoever waits for its end
 * waits {@linkplain #withDrift longer}. {@code clusterboot.timeout-factor} multiplies
 * them all. Times are in ms.
 */
public final class Validity {

	/** How long a vote, the promise of a deputy and the short lease are valid. */
	public static final long VOTE_MS = 2500;

	/** How long a voter is bound by its vote. */
	public static final long VOTE_BOUND_MS = withDrift(VOTE_MS);

	/** How long the lease of the witness is valid while there are no deputies. */
	public static final long WITNESS_MS = 10_000;

	/** How long work may run after the last renewal of the lease on its key. */
	public static final long KEY_LEASE_END_MS = withDrift(7500);

	/** The highest value of {@code clusterboot.timeout-factor}. */
	public static final int MAX_FACTOR = 10;

	/** A time before all others, to which durations can be added. */
	public static final long NEVER = Long.MIN_VALUE / 2;

	private Validity() {
	}

	/**
	 * Returns how long a duration takes at most on another clock: 2 % longer, as the
	 * rates of two clocks may be wrong by 1 % each.
	 */
	public static long withDrift(long duration) {
		return duration + duration / 50;
	}

	/**
	 * Returns the latest time on this clock that another clock can mean.
	 * @param now when the statement arrived
	 * @param offset how far the time is in the future by the other clock; negative for
	 * the past
	 */
	public static long latest(long now, long offset) {
		return now + offset + Math.abs(offset) / 50;
	}

}
