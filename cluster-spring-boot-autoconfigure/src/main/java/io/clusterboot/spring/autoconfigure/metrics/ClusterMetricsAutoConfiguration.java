package io.clusterboot.spring.autoconfigure.metrics;

import io.clusterboot.Cluster;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterMetrics}.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass({ Cluster.class, MeterRegistry.class })
@ConditionalOnBean({ Cluster.class, MeterRegistry.class })
public final class ClusterMetricsAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean
	ClusterMetrics clusterMetrics(Cluster cluster) {
		return new ClusterMetrics(cluster);
	}

	@Bean
	@ConditionalOnBean(ClusterRuntime.class)
	@ConditionalOnMissingBean(name = "clusterRuntimeMetrics")
	MeterBinder clusterRuntimeMetrics(ClusterHolder node, ObjectProvider<GrpcTransport> transport) {
		return new ClusterRuntimeMetrics(node.runtime(), transport.getIfAvailable());
	}

}
