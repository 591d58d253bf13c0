package io.clusterboot.spring.autoconfigure.ports;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.ports.ShutdownDelay;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that keeps this member's web and
 * gRPC servers running at a shutdown until clients have switched to other members.
 */
@AutoConfiguration(after = { ClusterAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class })
@ConditionalOnBean({ Cluster.class, ClusterProperties.class })
public final class ClusterShutdownAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(name = "clusterShutdownDelay")
	ShutdownDelay clusterShutdownDelay(ClusterHolder node, ApplicationContext context, ClusterProperties properties) {
		return new ShutdownDelay(node.cluster(), context, properties.shutdownDelay());
	}

}
