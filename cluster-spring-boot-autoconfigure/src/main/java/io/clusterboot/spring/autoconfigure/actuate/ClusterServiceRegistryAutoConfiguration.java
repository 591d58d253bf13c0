package io.clusterboot.spring.autoconfigure.actuate;

import java.util.HashMap;
import java.util.Map;

import io.clusterboot.internal.spring.discovery.ClusterRegistration;
import io.clusterboot.internal.spring.discovery.ClusterServiceInstances;
import io.clusterboot.internal.spring.discovery.ClusterServiceRegistry;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import io.clusterboot.internal.spring.ports.ServerPublisher;
import io.clusterboot.spring.autoconfigure.discovery.ClusterDiscoveryAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for Spring Cloud's
 * {@link Registration}, {@link ServiceRegistry} and their endpoint. Spring Cloud allows
 * only one bean of each type, so this auto-configuration runs last, and backs off if
 * there is any other registry.
 */
@AutoConfiguration(after = ClusterDiscoveryAutoConfiguration.class,
		afterName = "org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(Registration.class)
@ConditionalOnBean({ ClusterServiceInstances.class, ReadinessPublisher.class })
public final class ClusterServiceRegistryAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean({ Registration.class, ServiceRegistry.class })
	static class RegistryConfiguration {

		/** An application may have a {@code ServiceInstance} bean of its own. */
		@Bean
		@Fallback
		Registration clusterRegistration(ClusterHolder node, Environment environment,
				ObjectProvider<ServerPublisher> servers) {
			return new ClusterRegistration(node.cluster(), environment.getProperty("spring.application.name", ""),
					() -> {
						Map<String, String> entries = new HashMap<>();
						servers.forEach((server) -> entries.putAll(server.entries()));
						return entries;
					});
		}

		@Bean
		ClusterServiceRegistry clusterServiceRegistry(ClusterServiceInstances instances, Registration registration,
				ReadinessPublisher readiness, ApplicationEventPublisher publisher) {
			return new ClusterServiceRegistry(instances, registration, readiness, publisher);
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
		static class EndpointConfiguration {

			@Bean
			@ConditionalOnMissingBean(ServiceRegistryEndpoint.class)
			@ConditionalOnAvailableEndpoint(ServiceRegistryEndpoint.class)
			ClusterServiceRegistryEndpoint clusterServiceRegistryEndpoint(ServiceRegistry<?> registry,
					Registration registration) {
				return new ClusterServiceRegistryEndpoint(registry, registration);
			}

		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
	static class AdvisorConfiguration {

		@Bean
		@ConditionalOnMissingBean
		@ConditionalOnAvailableEndpoint(ServiceRegistryEndpoint.class)
		OtherRegistryAdvisor clusterOtherRegistryAdvisor(ReadinessPublisher readiness) {
			return new OtherRegistryAdvisor(readiness);
		}

	}

}
