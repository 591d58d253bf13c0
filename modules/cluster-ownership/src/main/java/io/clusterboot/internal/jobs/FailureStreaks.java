package io.clusterboot.internal.jobs;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.ExponentialBackoff;

/**
 * Decides when this member passes on a singleton because one of its jobs keeps failing.
 * It does so ever more rarely, so that a job that fails everywhere tries each member and
 * then stays. Times are monotonic ms.
 */
final class FailureStreaks {

	static final int LIMIT = 3;

	private static final long FIRST_PAUSE_MS = TimeUnit.MINUTES.toMillis(5);

	private static final long LONGEST_PAUSE_MS = TimeUnit.HOURS.toMillis(6);

	private final Map<String, Integer> failures = new HashMap<>();

	private final ExponentialBackoff pauses = new ExponentialBackoff(FIRST_PAUSE_MS);

	private long staysUntil = Long.MIN_VALUE;

	void onEnded(String job, boolean failed) {
		this.failures.compute(job, (name, count) -> failed ? Objects.requireNonNullElse(count, 0) + 1 : null);
	}

	/** Returns the job for which the singleton is to move now, if there is one. */
	Optional<String> due(long now) {
		return (now < this.staysUntil) ? Optional.empty()
				: this.failures.entrySet()
					.stream()
					.filter((job) -> job.getValue() >= LIMIT)
					.map(Map.Entry::getKey)
					.findAny();
	}

	/** Starts a pause, and returns false if one has started already. */
	boolean onMoved(long now) {
		if (now < this.staysUntil) {
			return false;
		}
		if (now - LONGEST_PAUSE_MS > this.staysUntil) {
			this.pauses.reset();
		}
		this.staysUntil = now + this.pauses.next(LONGEST_PAUSE_MS);
		return true;
	}

}
