package io.clusterboot.internal.jobs;

import java.time.Instant;
import java.util.List;

import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A job as one member sees it.
 *
 * @param name the name: that of the singleton, followed by {@code .method} if the
 * singleton is a class or has several methods, and by {@code [bean]} if several beans
 * have the method
 * @param singleton the name of the singleton
 * @param role the role that the owner needs; empty for none
 * @param schedule the schedule as text
 * @param state what the job does at the moment
 * @param paused whether an operator has paused it
 * @param overdue whether the next run is more than a minute late
 * @param owner the owner; null if no member has reported that it is the owner
 * @param nextRun when the next run is due; null if there is none, or if this is unknown
 * @param runs up to 20 runs, the last one first
 */
public record JobStatus(String name, String singleton, String role, String schedule, State state, boolean paused,
		boolean overdue, @Nullable NodeAddress owner, @Nullable Instant nextRun, List<RunReport> runs) {

	public JobStatus {
		runs = List.copyOf(runs);
	}

	/** What a job does at the moment. */
	public enum State {

		/** It has an owner, and no run is in progress. */
		IDLE,

		/** A run is in progress. */
		RUNNING,

		/** A member can run it, but none has reported that it is the owner. */
		NO_OWNER,

		/** A member has it, but none can run it, for example for lack of the role. */
		NO_MEMBER,

		/** No member has it any longer. */
		REMOVED

	}

}
