package io.clusterboot.internal.ownership;

import io.clusterboot.internal.Validity;

/**
 * The durations of the lease that each owner has, in ms. An answer of the leader may
 * stretch all but the intervals of renewals by a factor. That is never above the factor
 * of a node that waits for the end of the lease, or the election has delayed that node.
 *
 * @param factor the timeout factor of a node that waits
 */
record Lease(int factor) {

	/** How long a lease is valid after the request for it was sent. */
	static final long VALIDITY = 2500;

	static final long RENEWAL = 800;

	/**
	 * The interval of a process that owns nothing but shards and gets prompt answers. It
	 * is above a second, so that the checkpoints of a job with that period suffice.
	 */
	static final long IDLE_RENEWAL = 1100;

	/**
	 * How long running work may continue without a valid lease. The election of a new
	 * leader mostly takes less, so it interrupts no work.
	 */
	static final long INTERRUPTION_DELAY = 3500;

	/** How long work may take to end after its interruption. */
	static final long STOP_TIMEOUT = 1500;

	/** How long work may run after the end of the lease. */
	static final long GRACE_PERIOD = INTERRUPTION_DELAY + STOP_TIMEOUT;

	/** How long work may run after the last renewal, by the clock of another process. */
	static final long END = Validity.withDrift(VALIDITY + GRACE_PERIOD);

	/** How long a process that has provably ended counts as an owner. */
	static final long END_AFTER_CRASH = Validity.withDrift(VALIDITY);

	long end() {
		return this.factor * END;
	}

	long endAfterCrash() {
		return this.factor * END_AFTER_CRASH;
	}

}
