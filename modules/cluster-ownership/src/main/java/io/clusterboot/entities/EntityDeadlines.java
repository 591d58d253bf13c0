package io.clusterboot.entities;

import java.time.Instant;
import java.util.Collection;

/**
 * Names the entities of one type whose stored deadlines are near. Their owners activate
 * them, so that {@link EntityLifecycle#activate} can set the timers again.
 */
@FunctionalInterface
public interface EntityDeadlines {

	/**
	 * Finds the entities to wake. Each member that runs the type calls it every few
	 * seconds, and it may block.
	 * @param time a few seconds from now
	 * @return all ids with a deadline up to that time that has not been handled, however
	 * long ago it has passed
	 */
	Collection<String> dueBy(Instant time);

}
