package io.clusterboot.internal.spring.discovery;

import java.util.List;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * {@link DiscoveryClient} that finds the members of the cluster by role.
 */
public final class ClusterDiscoveryClient implements DiscoveryClient {

	private final ClusterServiceInstances instances;

	public ClusterDiscoveryClient(ClusterServiceInstances instances) {
		this.instances = instances;
	}

	@Override
	public String description() {
		return "Cluster members by role";
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		return this.instances.instances(serviceId);
	}

	@Override
	public List<String> getServices() {
		return this.instances.services();
	}

}
