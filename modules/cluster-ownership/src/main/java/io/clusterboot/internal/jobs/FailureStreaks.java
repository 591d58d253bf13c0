package io.clusterboot.internal.jobs;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import io.clusterboot.internal.jobs.schedule.FailoverPause;

/**
 * Decides when this member passes on a singleton because one of its jobs keeps failing.
 * It does so ever more rarely, so that a job that fails everywhere tries each member and
 * then stays. Times are monotonic ms.
 */
final class FailureStreaks {

	static final int LIMIT = FailoverPause.FAILURES;

	private final Map<String, Integer> failures = new HashMap<>();

	private final FailoverPause pause = new FailoverPause();

	void onEnded(String job, boolean failed) {
		this.failures.compute(job, (name, count) -> failed ? Objects.requireNonNullElse(count, 0) + 1 : null);
	}

	/** Returns the job for which the singleton is to move now, if there is one. */
	Optional<String> due(long now) {
		return this.pause.lasts(now) ? Optional.empty()
				: this.failures.entrySet()
					.stream()
					.filter((job) -> job.getValue() >= LIMIT)
					.map(Map.Entry::getKey)
					.findAny();
	}

	/** Starts a pause, and returns false if one has started already. */
	boolean onMoved(long now) {
		return this.pause.start(now);
	}

}
