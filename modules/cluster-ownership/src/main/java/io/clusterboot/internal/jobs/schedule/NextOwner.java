package io.clusterboot.internal.jobs.schedule;

/** The builds that may have to continue from a checkpoint. */
public enum NextOwner {

	/** Only builds that read the present form. */
	PRESENT_BUILD,

	/** Also the first release, as in a rolling update or a rollback. */
	ANY_BUILD

}
