package io.clusterboot.spring.autoconfigure.metrics;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the meters of topics.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
public final class ClusterTopicMetricsAutoConfiguration {

}
