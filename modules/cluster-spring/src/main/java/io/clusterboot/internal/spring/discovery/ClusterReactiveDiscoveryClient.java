package io.clusterboot.internal.spring.discovery;

import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

/**
 * {@link ReactiveDiscoveryClient} that finds the members of the cluster by role.
 */
public record ClusterReactiveDiscoveryClient(ClusterServiceInstances instances) implements ReactiveDiscoveryClient {

	@Override
	public String description() {
		return "Cluster members by role";
	}

	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		return Flux.defer(() -> Flux.fromIterable(this.instances.instances(serviceId)));
	}

	@Override
	public Flux<String> getServices() {
		return Flux.defer(() -> Flux.fromIterable(this.instances.services()));
	}

}
