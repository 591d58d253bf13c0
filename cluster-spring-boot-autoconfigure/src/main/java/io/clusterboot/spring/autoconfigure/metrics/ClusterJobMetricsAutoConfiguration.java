package io.clusterboot.spring.autoconfigure.metrics;

import io.clusterboot.Cluster;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for metrics of scheduled jobs.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ Cluster.class, ClusterJobs.class, MeterRegistry.class })
public final class ClusterJobMetricsAutoConfiguration {

	@Bean
	ClusterJobMetrics clusterJobMetrics(ClusterJobs jobs, BeanFactory beans) {
		return new ClusterJobMetrics(jobs, ClusterHolder.clusterIn(beans).state().name());
	}

}
