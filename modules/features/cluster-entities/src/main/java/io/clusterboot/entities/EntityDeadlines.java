package io.clusterboot.entities;

import java.time.Instant;
import java.util.Collection;

/**
 * Names the entities of one type whose stored deadlines are near. Cluster Boot activates
 * these entities, so that {@link EntityLifecycle#activate} can set the timers again.
 * <p>
 * Each member that runs the type calls this bean every 5 s, and also after the member has
 * taken over entities from another member. If the type's {@code idleTimeout} is below 10
 * s, the member calls the bean twice within that timeout.
 */
@FunctionalInterface
public interface EntityDeadlines {

	/**
	 * Finds the entities to activate. Each member that runs the type calls this method
	 * every few seconds. The method may block.
	 * @param time a few seconds from now
	 * @return all ids that have an unhandled deadline at or before that time, however
	 * long ago the deadline has passed
	 */
	Collection<String> dueBy(Instant time);

}
