package io.clusterboot.internal.jobs;

import java.util.Locale;

import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport.Outcome;

/** Why a job needs an operator. The endpoint and the meters both use this rule. */
public enum JobProblem {

	/** No member can run it. */
	NO_MEMBER,

	/** Its next run is late. */
	OVERDUE,

	/** A run takes unusually long. */
	SLOW,

	/** The last run that has ended threw an exception. */
	FAILED,

	/** The last run that has ended was interrupted, or lost with its member. */
	INTERRUPTED;

	/** Returns the name in the endpoint and in meters, which must not change. */
	public String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Returns whether a job has this problem. A job that was removed has none. */
	public boolean affects(JobStatus job) {
		return job.state() != State.REMOVED && switch (this) {
			case NO_MEMBER -> job.state() == State.NO_MEMBER;
			case OVERDUE -> job.overdue();
			case SLOW ->
				job.runs().stream().anyMatch((run) -> run.outcome() == Outcome.RUNNING && !run.detail().isEmpty());
			case FAILED -> endedLastWith(Outcome.FAILED, job);
			case INTERRUPTED -> endedLastWith(Outcome.INTERRUPTED, job);
		};
	}

	/** A run that was skipped or still runs does not show that the problem is solved. */
	private static boolean endedLastWith(Outcome outcome, JobStatus job) {
		for (RunReport run : job.runs()) {
			if (run.outcome() != Outcome.RUNNING && run.outcome() != Outcome.SKIPPED) {
				return run.outcome() == outcome;
			}
		}
		return false;
	}

}
