package io.clusterboot.internal.spring.discovery;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.clusterboot.internal.feature.NodeServices;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * {@link DiscoveryClient} that finds the members of the cluster by role or application.
 */
public record ClusterDiscoveryClient(ClusterServiceInstances instances) implements DiscoveryClient {

	/**
	 * Spring Cloud takes the instances of the first client that has any. The clients of
	 * other registries have the order 0, so they keep the names that they serve.
	 */
	static final int ORDER = 100;

	static final String DESCRIPTION = "Cluster members by role or application";

	@Override
	public String description() {
		return DESCRIPTION;
	}

	@Override
	public int getOrder() {
		return ORDER;
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		List<ServiceInstance> found = lookUp(() -> this.instances.instances(serviceId));
		if (found.isEmpty()) {
			this.instances.onNotFound(serviceId);
		}
		return found;
	}

	@Override
	public List<String> getServices() {
		return lookUp(this.instances::services);
	}

	private <T> List<T> lookUp(Supplier<List<T>> lookup) {
		while (this.instances.isAwaitingJoin() && lookup.get().isEmpty() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(NodeServices.JOIN_POLL.toNanos());
		}
		return lookup.get();
	}

}
