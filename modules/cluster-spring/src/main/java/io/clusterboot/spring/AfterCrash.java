package io.clusterboot.spring;

/**
 * What happens to a scheduled run that was cut short because its member crashed, lost its
 * connection to the other members, or stopped before the run had ended.
 * <p>
 * This setting also applies if a member loses its connection to the leader just as a cron
 * run is about to start, because the next owner cannot tell whether that run has begun.
 */
public enum AfterCrash {

	/** The next owner continues with the next run. */
	SKIP,

	/**
	 * The next owner repeats the run.
	 * <p>
	 * The run starts from the beginning, with the same {@link JobRun#dueTime() due time}.
	 * A job with a fixed rate or delay does not wait for its interval first. A run that
	 * is recorded as failed is not repeated, and neither is one that an operator has
	 * started.
	 */
	REPEAT

}
