package io.clusterboot.internal.jobs;

/** What an operator can do with a job. */
public enum JobCommand {

	/** Starts a run now, also if the job is paused. The schedule stays as it is. */
	RUN,

	/** Skips all scheduled runs from now on. A run that has started continues. */
	PAUSE,

	/** Ends a pause. Skipped runs are not made up for. */
	RESUME

}
