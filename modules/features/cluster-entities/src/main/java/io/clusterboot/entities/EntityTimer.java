package io.clusterboot.entities;

/**
 * A task that an entity has {@linkplain EntityContext#schedule scheduled}.
 */
@FunctionalInterface
public interface EntityTimer {

	/** Prevents the task from running, unless it has started. */
	void cancel();

}
