package io.clusterboot.spring.autoconfigure.discovery;

import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.spring.discovery.ClusterDiscoveryClient;
import io.clusterboot.internal.spring.discovery.ClusterReactiveDiscoveryClient;
import io.clusterboot.internal.spring.discovery.ClusterServiceInstances;
import io.clusterboot.internal.spring.discovery.DiscoveryHeartbeatPublisher;
import io.clusterboot.internal.spring.discovery.LoadBalancerCacheEviction;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for Spring Cloud discovery clients
 * that find the members of the cluster by role or application.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class, beforeName = {
		"org.springframework.cloud.client.CommonsClientAutoConfiguration",
		"org.springframework.cloud.client.ReactiveCommonsClientAutoConfiguration",
		"org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration",
		"org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration" })
@ConditionalOnClass(DiscoveryClient.class)
@ConditionalOnBean(Cluster.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = "clusterboot.discovery.enabled", matchIfMissing = true)
public final class ClusterDiscoveryAutoConfiguration {

	@Bean
	ClusterServiceInstances clusterServiceInstances(Cluster cluster) {
		return new ClusterServiceInstances(cluster);
	}

	@Bean
	DiscoveryHeartbeatPublisher clusterDiscoveryHeartbeatPublisher(ClusterServiceInstances instances,
			ApplicationEventPublisher publisher, ObjectProvider<LoadBalancerCacheEviction> evictions) {
		List<LoadBalancerCacheEviction> caches = evictions.stream().toList();
		return new DiscoveryHeartbeatPublisher(instances, publisher,
				() -> caches.forEach(LoadBalancerCacheEviction::evict));
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBlockingDiscoveryEnabled
	static class BlockingConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterDiscoveryClient")
		ClusterDiscoveryClient clusterDiscoveryClient(ClusterServiceInstances instances) {
			return new ClusterDiscoveryClient(instances);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = "reactor.core.publisher.Flux")
	@ConditionalOnReactiveDiscoveryEnabled
	static class ReactiveConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterReactiveDiscoveryClient")
		ClusterReactiveDiscoveryClient clusterReactiveDiscoveryClient(ClusterServiceInstances instances,
				ObjectProvider<ReactiveCompositeDiscoveryClient> composite) {
			return new ClusterReactiveDiscoveryClient(instances, SingletonSupplier
				.of(() -> composite.stream().flatMap((all) -> all.getDiscoveryClients().stream()).toList()));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(LoadBalancerCacheManager.class)
	static class LoadBalancerConfiguration {

		@Bean
		LoadBalancerCacheEviction clusterLoadBalancerCacheEviction(ListableBeanFactory beans, Cluster cluster) {
			return new LoadBalancerCacheEviction(beans, NodeServices.of(cluster).newTimer());
		}

	}

}
