package io.clusterboot.spring.autoconfigure.metrics;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for metrics of singletons and locks.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ DefaultOwnership.class, DefaultClusterLocks.class, MeterRegistry.class })
public final class ClusterOwnershipMetricsAutoConfiguration {

	@Bean
	ClusterOwnershipMetrics clusterOwnershipMetrics(OwnershipServices services) {
		return new ClusterOwnershipMetrics(services.ownership(), services.locks());
	}

}
