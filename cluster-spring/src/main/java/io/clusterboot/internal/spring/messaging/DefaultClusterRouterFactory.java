package io.clusterboot.internal.spring.messaging;

import java.time.Duration;
import java.util.concurrent.Executor;

import io.clusterboot.Cluster;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.WorkerFactory;
import io.clusterboot.routing.WorkerPool;
import io.clusterboot.spring.ClusterRouter;
import io.clusterboot.spring.ClusterRouterFactory;
import org.jspecify.annotations.Nullable;

/**
 * Default {@link ClusterRouterFactory}. It also creates the beans for
 * {@code clusterboot.routers}.
 */
public final class DefaultClusterRouterFactory implements ClusterRouterFactory {

	private final Cluster cluster;

	private final Messenger messenger;

	private final Executor executor;

	private final Duration askTimeout;

	private final ConfiguredRouters routers;

	public DefaultClusterRouterFactory(Cluster cluster, Messenger messenger, Executor executor, Duration askTimeout,
			ConfiguredRouters routers) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.executor = executor;
		this.askTimeout = askTimeout;
		this.routers = routers;
	}

	@Override
	public ClusterRouter create(RouterSettings settings) {
		return new ClusterRouter(createRouter(settings), this.askTimeout);
	}

	@Override
	public WorkerPool createPool(String router, WorkerFactory workers, Class<?>... types) {
		return createPool(settings(router), workers, types);
	}

	@Override
	public WorkerPool createPool(RouterSettings settings, WorkerFactory workers, Class<?>... types) {
		return new WorkerPool(this.cluster, this.messenger::handle, settings, workers, this.executor, types);
	}

	/** Creates a router from {@code clusterboot.routers}. */
	ClusterRouter createFromProperties(String name) {
		return create(settings(name));
	}

	private RouterSettings settings(String name) {
		RouterSettings settings = this.routers.find(name, null);
		if (settings == null) {
			throw new IllegalArgumentException(
					"The router '" + name + "' does not exist. Set clusterboot.routers." + name + ".strategy");
		}
		return settings;
	}

	public @Nullable RouterSettings findSettings(String name, String handler) {
		return this.routers.find(name, handler);
	}

	/** Creates a router that the caller must close. */
	Router createRouter(RouterSettings settings) {
		return createRouter(settings, this.messenger);
	}

	/** Creates a router with a sender of its own, which the caller must close. */
	Router createRouter(RouterSettings settings, MessageSender sender) {
		return new Router(this.cluster, sender, settings, this.executor);
	}

}
