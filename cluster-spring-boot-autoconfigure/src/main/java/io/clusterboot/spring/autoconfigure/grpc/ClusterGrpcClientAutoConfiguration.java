package io.clusterboot.spring.autoconfigure.grpc;

import io.clusterboot.Cluster;
import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.grpc.ManagedChannelBuilder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.grpc.client.autoconfigure.GrpcClientDefaultServiceConfigCustomizer;
import org.springframework.boot.grpc.client.autoconfigure.GrpcClientProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for Spring Boot's gRPC channels to
 * {@code cluster:///role}. These channels use the cluster of their application and keep
 * gRPC's service config from their properties.
 */
@AutoConfiguration(after = ClusterNameResolverAutoConfiguration.class)
@ConditionalOnClass({ GrpcChannelBuilderCustomizer.class, GrpcClientDefaultServiceConfigCustomizer.class })
@ConditionalOnBean({ Cluster.class, ClusterNameResolverProvider.class })
public final class ClusterGrpcClientAutoConfiguration {

	@Bean
	ClusterTargetConfigurer clusterTargetConfigurer(Cluster cluster, ClusterNameResolverProvider registered,
			ObjectProvider<GrpcClientProperties> properties, Environment environment) {
		return new ClusterTargetConfigurer(cluster, properties, environment);
	}

	@Bean
	@ConditionalOnMissingBean(name = "clusterGrpcChannelBuilderCustomizer")
	<T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> clusterGrpcChannelBuilderCustomizer(
			ClusterTargetConfigurer configurer) {
		return configurer::configureChannel;
	}

	/** Runs after the customizers of the application, which may choose another policy. */
	@Bean
	@Order
	@ConditionalOnMissingBean(name = "clusterGrpcServiceConfigCustomizer")
	GrpcClientDefaultServiceConfigCustomizer clusterGrpcServiceConfigCustomizer(ClusterTargetConfigurer configurer) {
		return configurer::configureServiceConfig;
	}

}
