package io.clusterboot.internal.spring.discovery;

import java.util.List;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * {@link DiscoveryClient} that finds the members of the cluster by role.
 */
public record ClusterDiscoveryClient(ClusterServiceInstances instances) implements DiscoveryClient {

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
