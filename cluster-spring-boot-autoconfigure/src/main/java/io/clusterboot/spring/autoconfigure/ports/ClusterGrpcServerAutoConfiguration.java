package io.clusterboot.spring.autoconfigure.ports;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.spring.membership.ClusterHolder;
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
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that publishes the port of Spring's
 * gRPC server to the other members. If the gRPC server runs inside the web server, the
 * web server's port is published.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class,
		afterName = "org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration")
@ConditionalOnClass(GrpcServerStartedEvent.class)
@ConditionalOnBean(Cluster.class)
public final class ClusterGrpcServerAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "clusterGrpcServerPortPublisher")
	GrpcServerPortPublisher clusterGrpcServerPortPublisher(ConfigurableApplicationContext context) {
		return new GrpcServerPortPublisher(ClusterHolder.clusterIn(context), context);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ GrpcServletRegistration.class, WebServerInitializedEvent.class })
	@ConditionalOnBean(GrpcServletRegistration.class)
	static class ServletConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterGrpcServletPortPublisher")
		WebServerPortPublisher clusterGrpcServletPortPublisher(ApplicationContext context) {
			return new WebServerPortPublisher(ClusterHolder.clusterIn(context), ServerKind.GRPC, context);
		}

	}

}
