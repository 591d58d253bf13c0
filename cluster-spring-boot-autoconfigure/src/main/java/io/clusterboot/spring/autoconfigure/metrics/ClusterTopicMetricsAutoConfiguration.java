package io.clusterboot.spring.autoconfigure.metrics;

import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the meters of topics.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class,
		afterName = { "org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration",
				"org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration" })
@ConditionalOnClass(MeterRegistry.class)
@ConditionalOnBean({ DefaultClusterTopics.class, MeterRegistry.class })
public final class ClusterTopicMetricsAutoConfiguration {

	@Bean
	ClusterTopicMetrics clusterTopicMetrics(TopicsHolder holder) {
		return new ClusterTopicMetrics(holder.topics());
	}

}
