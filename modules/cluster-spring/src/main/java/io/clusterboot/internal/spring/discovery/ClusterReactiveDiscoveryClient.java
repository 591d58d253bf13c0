package io.clusterboot.internal.spring.discovery;

import java.util.List;
import java.util.function.Supplier;

import io.clusterboot.internal.feature.NodeServices;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

/**
 * {@link ReactiveDiscoveryClient} that finds the members of the cluster by role or
 * application.
 *
 * @param instances the members
 * @param clients all clients that Spring Cloud combines
 */
public record ClusterReactiveDiscoveryClient(ClusterServiceInstances instances,
		Supplier<List<ReactiveDiscoveryClient>> clients) implements ReactiveDiscoveryClient {

	@Override
	public String description() {
		return ClusterDiscoveryClient.DESCRIPTION;
	}

	@Override
	public int getOrder() {
		return ClusterDiscoveryClient.ORDER;
	}

	@Override
	public Flux<ServiceInstance> getInstances(String serviceId) {
		return isServedByEarlierClient(serviceId).filter((served) -> !served)
			.flatMap((notServed) -> lookUp(() -> this.instances.instances(serviceId)))
			.doOnNext((found) -> {
				if (found.isEmpty()) {
					this.instances.onNotFound(serviceId);
				}
			})
			.flatMapIterable((found) -> found);
	}

	/**
	 * Spring Cloud takes the reactive client that answers first, whatever its order. This
	 * one would always beat a registry that asks its server.
	 */
	private Mono<Boolean> isServedByEarlierClient(String serviceId) {
		return Flux.defer(() -> Flux.fromIterable(this.clients.get()))
			.filter((client) -> client.getOrder() < getOrder())
			.concatMap((client) -> client.getInstances(serviceId))
			.hasElements();
	}

	@Override
	public Flux<String> getServices() {
		return lookUp(this.instances::services).flatMapIterable((found) -> found);
	}

	private <T> Mono<List<T>> lookUp(Supplier<List<T>> lookup) {
		return Mono.fromSupplier(() -> this.instances.isAwaitingJoin() && lookup.get().isEmpty())
			.filter((waits) -> !waits)
			.repeatWhenEmpty((attempts) -> attempts.delayElements(NodeServices.JOIN_POLL))
			.map((done) -> lookup.get());
	}

}
