package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.List;

import io.clusterboot.InvalidSettingException;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the invalidation of caches on all
 * members.
 *
 * @param names Names of the caches for which @CacheEvict and @CachePut reach all members.
 * A "*" in a name matches any text.
 * @param maxStaleness Longest time for which a member may still return a cached value
 * after another member has evicted it, between 2s and 24h. While a member is unreachable,
 * the listed caches are cleared at this interval, so a shorter time then causes more
 * loads.
 * @param maxAge Longest time for which a cache in 'clusterboot.cache.names' keeps an
 * entry, between 2s and 365d. This age limits how long a value stays stale after a change
 * without an eviction, such as a manual update of the database.
 * @param assume Assumptions about how your code uses its caches, which let members load
 * less often.
 */
@ConfigurationProperties(ClusterCacheProperties.PREFIX)
public record ClusterCacheProperties(@DefaultValue List<String> names, @DefaultValue("10s") Duration maxStaleness,
		@DefaultValue("10m") Duration maxAge, @DefaultValue Assume assume) {

	static final String PREFIX = "clusterboot.cache";

	/** A healthy member confirms once a second that it has missed nothing. */
	private static final Duration MIN_STALENESS = Duration.ofSeconds(2);

	private static final Duration MAX_STALENESS = Duration.ofHours(24);

	private static final Duration MAX_AGE = Duration.ofDays(365);

	@ConstructorBinding
	public ClusterCacheProperties {
	}

	/**
	 * Creates properties with the default age.
	 * @param names the names of the caches
	 * @param maxStaleness the longest time for which a member may still return a value
	 * after its eviction
	 */
	public ClusterCacheProperties(List<String> names, Duration maxStaleness) {
		this(names, maxStaleness, Duration.ofMinutes(10));
	}

	/**
	 * Creates properties without assumptions.
	 * @param names the names of the caches
	 * @param maxStaleness the longest time for which a member may still return a value
	 * after its eviction
	 * @param maxAge the longest time for which a cache keeps an entry
	 */
	public ClusterCacheProperties(List<String> names, Duration maxStaleness, Duration maxAge) {
		this(names, maxStaleness, maxAge, new Assume(List.of(), List.of(), List.of()));
	}

	void validate() {
		if (this.names.stream().anyMatch(String::isBlank)) {
			throw new InvalidSettingException(PREFIX + ".names", "must not have an empty item");
		}
		if (this.maxAge.compareTo(MIN_STALENESS) < 0 || this.maxAge.compareTo(MAX_AGE) > 0) {
			throw new InvalidSettingException(PREFIX + ".max-age", "must be between 2s and 365d");
		}
		if (this.maxStaleness.compareTo(MIN_STALENESS) < 0 || this.maxStaleness.compareTo(MAX_STALENESS) > 0) {
			throw new InvalidSettingException(PREFIX + ".max-staleness", "must be between 2s and 24h. Members confirm "
					+ "their evictions once a second, so a shorter time would clear the caches of a healthy cluster");
		}
	}

	/**
	 * Assumptions about how your code uses its caches. A "*" in a name matches any text.
	 *
	 * @param putIsLoad Names of the caches in which a put after a cache miss, and
	 * putIfAbsent, only store a loaded value and never a change. After such a put, the
	 * other members keep their own values, even if those values differ or cannot be
	 * compared.
	 * @param sameKeys Names of the caches for which all members build the same cache
	 * keys. An eviction from another member then removes only the entry with that cache
	 * key, and no further entries as a precaution. The assumption is ignored while
	 * members differ in 'clusterboot.app-version'.
	 * @param noDirtyReads Names of the caches in which a value that was loaded with
	 * READ_UNCOMMITTED is also returned to later transactions with that isolation level.
	 * Such a value may contain a change that was rolled back.
	 */
	public record Assume(@DefaultValue List<String> putIsLoad, @DefaultValue List<String> sameKeys,
			@DefaultValue List<String> noDirtyReads) {
	}

}
