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

/**
 * Default {@link ClusterRouterFactory}. It also creates the beans for
 * {@code clusterboot.routers}.
 */
public record DefaultClusterRouterFactory(Cluster cluster, Messenger messenger, Executor executor, Duration askTimeout,
		ConfiguredRouters routers) implements ClusterRouterFactory {

	@Override
	public ClusterRouter create(RouterSettings settings) {
		return new ClusterRouter(createRouter(settings, this.messenger), this.askTimeout);
	}

	@Override
	public WorkerPool createPool(String router, WorkerFactory workers, Class<?>... types) {
		return createPool(settings(router), workers, types);
	}

	@Override
	public WorkerPool createPool(RouterSettings settings, WorkerFactory workers, Class<?>... types) {
		return new WorkerPool(this.cluster, this.messenger::handle, settings, workers, this.executor, types);
	}

	/** Returns the settings of a router in {@code clusterboot.routers}. */
	RouterSettings settings(String name) {
		RouterSettings settings = this.routers.find(name, null);
		if (settings == null) {
			throw new IllegalArgumentException(
					"The router '" + name + "' does not exist. Set clusterboot.routers." + name + ".strategy");
		}
		return settings;
	}

	/** Creates a router that the caller must close. */
	Router createRouter(RouterSettings settings, MessageSender sender) {
		return new Router(this.cluster, sender, settings, this.executor);
	}

}
