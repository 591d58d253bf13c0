package io.clusterboot.spring.autoconfigure.bucket4j;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * {@link ConfigurationProperties Properties} for rate limits with Bucket4j.
 *
 * @param enabled Whether to provide a ProxyManager and an AsyncProxyManager whose buckets
 * are shared by all members with the same application name.
 * @param maxSize Memory for the buckets of this member, between 64KB and 512MB. When it
 * is full, requests with new keys fail. Buckets that move between members can use as much
 * again.
 */
@ConfigurationProperties("clusterboot.bucket4j")
public record ClusterBucket4jProperties(@DefaultValue("false") boolean enabled,
		@DefaultValue("32MB") DataSize maxSize) {
}
