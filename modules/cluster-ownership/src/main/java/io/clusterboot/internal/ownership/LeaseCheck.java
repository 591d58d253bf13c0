package io.clusterboot.internal.ownership;

import java.util.function.LongSupplier;

/**
 * Tells whether the lease of a session is valid, mostly without its lock. A lease is
 * never shortened, so an answer of the session holds until either clock has advanced by
 * the remaining time. Only the time of day advances while the machine is suspended. Times
 * are in ms. Safe for use by many threads.
 */
final class LeaseCheck {

	private final LongSupplier monotonic;

	private final LongSupplier timeOfDay;

	private final LongSupplier remaining;

	private volatile Reading last = new Reading(0, 0, 0);

	/**
	 * Creates a check.
	 * @param remaining asks the session for how long its lease is valid
	 */
	LeaseCheck(LongSupplier monotonic, LongSupplier timeOfDay, LongSupplier remaining) {
		this.monotonic = monotonic;
		this.timeOfDay = timeOfDay;
		this.remaining = remaining;
	}

	boolean isValid() {
		Reading last = this.last;
		long monotonic = this.monotonic.getAsLong();
		long timeOfDay = this.timeOfDay.getAsLong();
		if (last.covers(monotonic - last.monotonic()) && last.covers(timeOfDay - last.timeOfDay())) {
			return true;
		}
		long remaining = this.remaining.getAsLong();
		this.last = new Reading(monotonic, timeOfDay, remaining);
		return remaining > 0;
	}

	private record Reading(long monotonic, long timeOfDay, long remaining) {

		boolean covers(long elapsed) {
			return elapsed >= 0 && elapsed < this.remaining;
		}

	}

}
