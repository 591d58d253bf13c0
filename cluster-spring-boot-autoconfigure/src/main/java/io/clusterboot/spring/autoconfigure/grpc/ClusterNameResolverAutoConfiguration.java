package io.clusterboot.spring.autoconfigure.grpc;

import io.clusterboot.Cluster;
import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.grpc.ManagedChannelBuilder;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the gRPC target
 * {@code cluster:///role}, which is available to all channels of the process. In an
 * application without gRPC's stub classes, the target is registered only when the
 * {@code ClusterNameResolverProvider} bean is first used.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnBean(Cluster.class)
public final class ClusterNameResolverAutoConfiguration {

	@Bean(initMethod = "register")
	@Lazy
	@ConditionalOnMissingBean
	ClusterNameResolverProvider clusterNameResolverProvider(Cluster cluster) {
		return new ClusterNameResolverProvider(cluster);
	}

	/** Any bean of such an application may build a channel. */
	@Bean
	@ConditionalOnClass(name = "io.grpc.stub.AbstractStub")
	static BeanFactoryPostProcessor clusterNameResolverRegistration() {
		return (beans) -> {
			if (beans.containsBeanDefinition("clusterNameResolverProvider")) {
				beans.getBeanDefinition("clusterNameResolverProvider").setLazyInit(false);
			}
		};
	}

	/** For Spring Boot 4.0, in place of {@link ClusterGrpcClientAutoConfiguration}. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(GrpcChannelBuilderCustomizer.class)
	@ConditionalOnMissingClass("org.springframework.boot.grpc.client.autoconfigure.GrpcClientDefaultServiceConfigCustomizer")
	static class SpringGrpcConfiguration {

		/**
		 * Depends on the provider, so that gRPC knows the scheme before the first
		 * channel.
		 */
		@Bean
		@ConditionalOnMissingBean(name = "clusterGrpcChannelBuilderCustomizer")
		<T extends ManagedChannelBuilder<T>> GrpcChannelBuilderCustomizer<T> clusterGrpcChannelBuilderCustomizer(
				Cluster cluster, ClusterNameResolverProvider registered, Environment environment) {
			return (channel, builder) -> {
				rejectIgnoredTarget(channel, environment);
				builder.setNameResolverArg(ClusterNameResolverProvider.CLUSTER, cluster);
			};
		}

		/** The channel would otherwise call a host that has the name of the channel. */
		private static void rejectIgnoredTarget(String channel, Environment environment) {
			String ignored = "spring.grpc.client.channel." + channel + ".target";
			String address = "spring.grpc.client.channels." + channel + ".address";
			String target = environment.getProperty(ignored, "");
			if (target.startsWith(ClusterNameResolverProvider.SCHEME + ":") && !environment.containsProperty(address)) {
				throw new IllegalStateException(
						ignored + " requires spring-boot-starter-grpc-client of Spring Boot 4.1 "
								+ "or newer. With Spring gRPC 1.0, set " + address + "=" + target);
			}
		}

	}

}
