package io.clusterboot.internal.spring.jobs;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.ownership.Ownership;

/**
 * Moves a singleton when its {@link FailureStreaks} say so. It is the move of an
 * operator, which neither repeats nor loses a run.
 */
final class JobFailover {

	private final Map<String, FailureStreaks> bySingleton = new HashMap<>();

	private final SharedJobBoard board;

	private final Ownership ownership;

	JobFailover(SharedJobBoard board, Ownership ownership) {
		this.board = board;
		this.ownership = ownership;
	}

	/** The board has the end of a run. */
	synchronized void onEnded(String job, boolean failed) {
		JobStatus status = (failed || !this.bySingleton.isEmpty())
				? this.board.read((board) -> board.status(job, Instant.now())) : null;
		if (status != null) {
			FailureStreaks streaks = this.bySingleton.computeIfAbsent(status.singleton(),
					(name) -> new FailureStreaks());
			streaks.onEnded(job, failed);
			streaks.due(now())
				.ifPresent((failing) -> this.board.read((board) -> board.successor(failing))
					.ifPresent((next) -> move(status.singleton(), failing, next, streaks)));
		}
	}

	/** The failures of a job count only while this member has and owns it. */
	synchronized void forget(String job) {
		this.bySingleton.values().forEach((streaks) -> streaks.onEnded(job, false));
	}

	private void move(String singleton, String job, NodeAddress next, FailureStreaks streaks) {
		Future<?> unused = this.ownership.move(singleton, next).whenComplete((begun, refusal) -> {
			synchronized (this) {
				if (refusal != null) {
					Loggers.OWNERSHIP.debug("'{}' stays until its next run: {}", singleton, refusal.toString());
				}
				else if (streaks.onMoved(now())) {
					Loggers.OWNERSHIP.warn(
							"Job '{}' has failed at least {} times in a row on this member. It moves to {}", job,
							FailureStreaks.LIMIT, next);
				}
			}
		});
	}

	private static long now() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
	}

}
