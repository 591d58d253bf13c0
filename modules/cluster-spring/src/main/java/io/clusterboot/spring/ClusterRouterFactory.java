package io.clusterboot.spring;

import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.WorkerFactory;
import io.clusterboot.routing.WorkerPool;

/**
 * Creates routers and worker pools at run time. Spring closes those that are beans. Close
 * all others yourself.
 * <p>
 * The usual way to call another member is an interface with
 * {@link ClusterExchange @ClusterExchange}, or a {@link ClusterRouter} that you declare
 * in {@code clusterboot.routers}.
 */
public interface ClusterRouterFactory {

	/**
	 * Create a router for messages to one handler.
	 * @param settings the settings of the router
	 * @return the router, to be {@link ClusterRouter#destroy() destroyed} after use
	 */
	ClusterRouter create(RouterSettings settings);

	/**
	 * Create the workers of this node for a pool that is configured by properties. There
	 * are none if this node does not have the role of the router.
	 * @param router the name of a router in {@code clusterboot.routers} that has a
	 * {@code pool}
	 * @param workers creates the workers
	 * @param types the types of payload that the workers handle, at least one
	 * @return the pool, to be {@link WorkerPool#close() closed} after use
	 * @throws IllegalArgumentException if there is no such router, or it has no pool
	 */
	WorkerPool createPool(String router, WorkerFactory workers, Class<?>... types);

	/**
	 * Create the workers of this node for a pool. There are none if this node does not
	 * have the role of the router.
	 * @param settings the settings of the routers that send to the pool
	 * @param workers creates the workers
	 * @param types the types of payload that the workers handle, at least one
	 * @return the pool, to be {@link WorkerPool#close() closed} after use
	 * @throws IllegalArgumentException if the settings have no pool
	 */
	WorkerPool createPool(RouterSettings settings, WorkerFactory workers, Class<?>... types);

}
