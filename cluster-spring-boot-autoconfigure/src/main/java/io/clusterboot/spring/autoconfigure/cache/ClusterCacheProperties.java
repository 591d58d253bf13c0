package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.List;

import io.clusterboot.InvalidSettingException;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the invalidation of caches on all
 * members.
 *
 * @param names Names of the caches for which @CacheEvict and @CachePut reach all members.
 * @param maxStaleness Longest time for which a cached value outlives its eviction on
 * another member, between 2s and 24h. While a member is unreachable, the caches are
 * cleared at this interval.
 */
@ConfigurationProperties(ClusterCacheProperties.PREFIX)
public record ClusterCacheProperties(@DefaultValue List<String> names, @DefaultValue("10s") Duration maxStaleness) {

	static final String PREFIX = "clusterboot.cache";

	/** A healthy member confirms once a second that it has missed nothing. */
	private static final Duration MIN_STALENESS = Duration.ofSeconds(2);

	private static final Duration MAX_STALENESS = Duration.ofHours(24);

	void validate() {
		if (this.names.stream().anyMatch((name) -> name.isBlank() || name.contains("*"))) {
			throw new InvalidSettingException(PREFIX + ".names",
					"must list each cache by its name, without empty items or patterns");
		}
		if (this.maxStaleness.compareTo(MIN_STALENESS) < 0 || this.maxStaleness.compareTo(MAX_STALENESS) > 0) {
			throw new InvalidSettingException(PREFIX + ".max-staleness", "must be between 2s and 24h. Members confirm "
					+ "their evictions once a second, so a shorter time would clear the caches of a healthy cluster");
		}
	}

}
