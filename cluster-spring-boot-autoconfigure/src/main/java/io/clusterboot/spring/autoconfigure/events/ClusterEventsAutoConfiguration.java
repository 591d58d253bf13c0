package io.clusterboot.spring.autoconfigure.events;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for events that reach all members.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
public final class ClusterEventsAutoConfiguration {

}
