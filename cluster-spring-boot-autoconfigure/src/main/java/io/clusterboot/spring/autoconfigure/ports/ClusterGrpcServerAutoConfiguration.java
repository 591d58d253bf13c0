package io.clusterboot.spring.autoconfigure.ports;

import java.util.Map;

import io.clusterboot.Cluster;
import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.clusterboot.internal.spring.ports.GrpcServerPortPublisher;
import io.clusterboot.internal.spring.ports.WebServerPortPublisher;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.grpc.server.GrpcServletRegistration;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that publishes the port of Spring's
 * gRPC server to the other members. This is the port of the web server if the gRPC server
 * is part of it.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class,
		afterName = "org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration")
@ConditionalOnClass(GrpcServerStartedEvent.class)
@ConditionalOnBean(Cluster.class)
public final class ClusterGrpcServerAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "clusterGrpcServerPortPublisher")
	GrpcServerPortPublisher clusterGrpcServerPortPublisher(Cluster cluster, ConfigurableApplicationContext context) {
		return new GrpcServerPortPublisher(cluster, context);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ GrpcServletRegistration.class, WebServerInitializedEvent.class })
	@ConditionalOnBean(GrpcServletRegistration.class)
	static class ServletConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterGrpcServletPortPublisher")
		WebServerPortPublisher clusterGrpcServletPortPublisher(Cluster cluster) {
			return new WebServerPortPublisher(cluster, ClusterNameResolverProvider.PORT, Map.of());
		}

	}

}
