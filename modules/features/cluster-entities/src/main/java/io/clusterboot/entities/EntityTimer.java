package io.clusterboot.entities;

/**
 * A task that an entity has {@linkplain EntityContext#schedule scheduled}.
 */
@FunctionalInterface
public interface EntityTimer {

	/** Prevents the task from running, unless the task has already started. */
	void cancel();

}
