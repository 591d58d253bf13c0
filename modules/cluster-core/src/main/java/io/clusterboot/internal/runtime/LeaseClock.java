package io.clusterboot.internal.runtime;

import java.util.function.LongSupplier;

/**
 * A clock for leases. Unlike the monotonic clock, it also advances while the machine is
 * suspended. It notices this from the time of day. If that is set forward, a lease ends
 * too early, which does no harm. Times are in ms. Not safe for use by several threads.
 */
public final class LeaseClock {

	/** Smaller differences are corrections of the time of day. */
	private static final long TOLERANCE_MS = 1000;

	private final LongSupplier monotonic;

	private final LongSupplier timeOfDay;

	private long offset;

	private long suspended;

	/** Creates a clock from the two clocks of the machine. */
	public LeaseClock(LongSupplier monotonic, LongSupplier timeOfDay) {
		this.monotonic = monotonic;
		this.timeOfDay = timeOfDay;
		this.offset = timeOfDay.getAsLong() - monotonic.getAsLong();
	}

	/** Returns the monotonic time plus that of all suspensions. */
	public long now() {
		long timeOfDay = this.timeOfDay.getAsLong();
		long time = this.monotonic.getAsLong();
		long offset = timeOfDay - time;
		if (this.offset - offset > TOLERANCE_MS) {
			// the thread may have been paused between the two readings
			offset = this.timeOfDay.getAsLong() - time;
		}
		if (offset - this.offset > TOLERANCE_MS) {
			this.suspended += offset - this.offset;
		}
		this.offset = offset;
		return time + this.suspended;
	}

	/** Returns for how long the machine has been suspended. */
	public long suspended() {
		return this.suspended;
	}

}
