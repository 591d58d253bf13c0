package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;

import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * One run of a job, or several in a row that were skipped for the same reason.
 *
 * @param token the fencing token of the owner
 * @param number orders the runs of one token
 * @param due when the run was due
 * @param member the owner
 * @param manual whether an operator started it
 * @param started when it started; null if it was skipped
 * @param duration how long it took; null if it was skipped, still runs, or if its member
 * failed
 * @param outcome how it ended
 * @param detail the exception of a failure, the thread of a slow run, or the reason of an
 * interruption or a skip; otherwise empty. It has up to 200 characters, and may contain
 * any of them
 */
public record RunReport(long token, long number, Instant due, NodeAddress member, boolean manual,
		@Nullable Instant started, @Nullable Duration duration, Outcome outcome, String detail) {

	/** How a run ended. */
	public enum Outcome {

		RUNNING, SUCCEEDED, FAILED, INTERRUPTED, SKIPPED

	}

}
