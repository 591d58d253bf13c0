package io.clusterboot.internal.jobs;

import java.util.List;

import org.jspecify.annotations.Nullable;

/** The jobs of one singleton, as far as they may wait for a thread of their scheduler. */
public interface WaitingJobs {

	/**
	 * Returns the runs that are due and have no thread; null unless this is the owner.
	 */
	@Nullable List<Wait> waits();

	/** Returns the ms until the next timer is due; {@link Long#MAX_VALUE} without one. */
	long timerDelayMs();

	/** A move would stop a bean, wait for a run, and drop one that was requested. */
	boolean isMovable();

	/** A run that is due, and has no thread. */
	record Wait(JobNames names, String scheduler, long timerNumber) {
	}

}
