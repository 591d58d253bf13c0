package io.clusterboot.entities;

import java.time.Instant;
import java.util.Collection;

/**
 * Names the entities of one type whose stored deadlines are near. Their owners activate
 * them, so that {@link EntityLifecycle#activate} can set the timers again.
 * <p>
 * Each member that runs the type asks every 5 s, and after it has taken over entities
 * from another member. If the {@code idleTimeout} of the type is below 10 s, it asks
 * twice within that time.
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
