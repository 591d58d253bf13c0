package io.clusterboot.spring;

/**
 * What happens to a scheduled run that was interrupted, because its member crashed, lost
 * the connection to the others, or stopped before the run had ended.
 */
public enum AfterCrash {

	/** The next member continues with the next run. */
	SKIP,

	/** The next member repeats the run. */
	REPEAT

}
