package io.clusterboot.internal.entities;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/** A scheduled method of the entities that are always on. Its text names the method. */
public interface EntitySchedule {

	/**
	 * Returns when it first runs for an id that has come to this host; null for never.
	 */
	@Nullable Instant first(Instant now);

	/**
	 * Returns when it runs again; null if only another instance does.
	 * @param due when the run that has just ended was due
	 */
	@Nullable Instant next(Instant due, Instant now);

	/**
	 * Whether it runs at fixed times, so that another host would not make up for a run.
	 */
	boolean isCron();

	void run(Object entity) throws Exception;

}
