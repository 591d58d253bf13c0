package io.clusterboot.spring.autoconfigure.bucket4j;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * {@link ConfigurationProperties Properties} for rate limits with Bucket4j.
 *
 * @param enabled Whether to provide the Bucket4j beans ProxyManager and
 * AsyncProxyManager, with which a rate limit applies to all members with the same
 * application name together.
 * @param maxSize Memory for the buckets (the counters of rate limits) that this member
 * keeps, between 64KB and 512MB. When it is full, a new bucket replaces one that has
 * tokens left and is no emptier, or else its request is denied. Buckets that move between
 * members can use as much again, so allow twice this size in the heap.
 */
@ConfigurationProperties("clusterboot.bucket4j")
public record ClusterBucket4jProperties(@DefaultValue("false") boolean enabled,
		@DefaultValue("32MB") DataSize maxSize) {
}
