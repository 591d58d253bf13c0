package io.clusterboot.spring;

import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.WorkerFactory;
import io.clusterboot.routing.WorkerPool;

/**
 * Creates routers and worker pools at run time. Spring closes a router or a pool that is
 * a bean. Close any other router or pool yourself.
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
	 * Create this member's workers for a pool that is configured by properties. No
	 * workers are created if this member lacks the router's role.
	 * @param router the name of a router in {@code clusterboot.routers} that has a
	 * {@code pool}
	 * @param workers creates the workers
	 * @param types the types of payload that the workers handle, at least one
	 * @return the pool, to be {@link WorkerPool#close() closed} after use
	 * @throws IllegalArgumentException if there is no such router, or if the router has
	 * no pool
	 */
	WorkerPool createPool(String router, WorkerFactory workers, Class<?>... types);

	/**
	 * Create this member's workers for a pool. No workers are created if this member
	 * lacks the router's role.
	 * @param settings the settings of the routers that send to the pool
	 * @param workers creates the workers
	 * @param types the types of payload that the workers handle, at least one
	 * @return the pool, to be {@link WorkerPool#close() closed} after use
	 * @throws IllegalArgumentException if the settings have no pool
	 */
	WorkerPool createPool(RouterSettings settings, WorkerFactory workers, Class<?>... types);

}
