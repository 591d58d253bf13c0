package io.clusterboot.spring.autoconfigure.cache;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the invalidation of caches on
 * all members.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
public final class ClusterCacheAutoConfiguration {

}
