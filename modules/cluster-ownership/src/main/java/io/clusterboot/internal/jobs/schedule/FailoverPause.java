package io.clusterboot.internal.jobs.schedule;

import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.ExponentialBackoff;

/**
 * The time for which a member passes on no further work that keeps failing. It grows with
 * each move, so that work that fails everywhere moves ever more rarely. Times are
 * monotonic ms.
 */
public final class FailoverPause {

	/** The failures in a row after which work moves. */
	public static final int FAILURES = 3;

	private static final long FIRST_PAUSE_MS = TimeUnit.MINUTES.toMillis(5);

	private static final long LONGEST_PAUSE_MS = TimeUnit.HOURS.toMillis(6);

	private final ExponentialBackoff pauses = new ExponentialBackoff(FIRST_PAUSE_MS);

	private long until = Long.MIN_VALUE;

	public boolean lasts(long now) {
		return now < this.until;
	}

	/** Starts a pause, and returns false if one has started already. */
	public boolean start(long now) {
		if (lasts(now)) {
			return false;
		}
		if (now - LONGEST_PAUSE_MS > this.until) {
			this.pauses.reset();
		}
		this.until = now + this.pauses.next(LONGEST_PAUSE_MS);
		return true;
	}

}
