package io.clusterboot.spring.autoconfigure.bucket4j;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * {@link ConfigurationProperties Properties} for rate limits with Bucket4j.
 *
 * @param enabled Whether to provide the Bucket4j beans ProxyManager and
 * AsyncProxyManager, with which all members with the same application name share each
 * rate limit.
 * @param maxSize Memory for the buckets (the counters of rate limits) that this member
 * keeps, between 64KB and 512MB. When this memory is full, a new bucket replaces a bucket
 * that has tokens left and is no emptier than the new one. If there is no such bucket,
 * the request with the new bucket key is denied. Buckets that move between members can
 * use the same amount of memory again, so allow twice this size in the heap.
 */
@ConfigurationProperties("clusterboot.bucket4j")
public record ClusterBucket4jProperties(@DefaultValue("false") boolean enabled,
		@DefaultValue("32MB") DataSize maxSize) {
}
