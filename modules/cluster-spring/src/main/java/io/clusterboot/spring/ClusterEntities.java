package io.clusterboot.spring;

import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;

/**
 * Provides references to {@link ClusterEntity entities}, wherever they are. Safe for use
 * by many threads.
 *
 * <pre class="code">
 * entities.get(Auction.class, "lot-12").bid(bid);
 * </pre>
 */
public interface ClusterEntities {

	/**
	 * Returns a reference to an entity, without contacting it. A reference is cheap, is
	 * safe for use by many threads, and remains valid when the entity moves. References
	 * are equal if their types and ids are.
	 * <p>
	 * A call runs at most once. It fails with an exception that the method declares, with
	 * a {@link HandlerFailedException} for any other exception of the entity, with an
	 * {@link UndeliveredException} if there is no answer, or with an
	 * {@link EntityCycleException}.
	 * @param type the interface of the entity
	 * @param id the id, with 1 to 255 characters
	 * @param <T> the type of the interface
	 * @return the reference
	 * @throws IllegalArgumentException if the id is not valid, or if no entity can have
	 * the interface
	 */
	<T> T get(Class<T> type, String id);

	/**
	 * Asks the members that run entities that are always on to read their
	 * {@linkplain ClusterEntity#ids list} at once. In a transaction, it asks after the
	 * commit or rollback. It does not wait, and a member that misses it reads the list at
	 * its next interval.
	 * @param type the class of the entity, or its interface
	 * @throws IllegalArgumentException if it is a class without {@code ids}
	 */
	default void refresh(Class<?> type) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement refresh");
	}

}
