package io.clusterboot.internal.spring.report;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;

import org.springframework.util.ClassUtils;

/** Finds the limiters of Bucket4j and Resilience4j that count in memory. */
public final class RateLimitCheck implements ReplicaCheck {

	private static final String PROXIES = "io.github.bucket4j.distributed.proxy.";

	private static final String CAFFEINE = "io.github.bucket4j.caffeine.CaffeineProxyManager";

	private static final String LOCAL_BUCKET = "io.github.bucket4j.local.LocalBucket";

	private static final List<String> LOCAL_TYPES = List.of(LOCAL_BUCKET, CAFFEINE,
			"io.github.resilience4j.ratelimiter.RateLimiter");

	private static final String CONSEQUENCE = "Each member grants the whole limit.";

	private static final String REMEDY = "With the dependency `com.bucket4j:bucket4j_jdk17-core` (8.12 or newer), "
			+ "set `clusterboot.bucket4j.enabled=true`, and remove your own ProxyManager. "
			+ "Inject `ProxyManager<String>`, and replace the limiter with "
			+ "`proxyManager.getProxy(key, () -> bucketConfiguration)`. Gateway and reactive code take `AsyncProxyManager<String>`";

	@Override
	public List<LocalItem> find(Inspection application) {
		Stream<String> beans = LOCAL_TYPES.stream().flatMap((type) -> application.namesOf(type).stream());
		Stream<String> registered = application.has("io.github.resilience4j.ratelimiter.RateLimiterRegistry")
				? Resilience4j.limiters(application) : Stream.empty();
		// The view that Spring Cloud Gateway takes hides the type of its ProxyManager
		boolean localView = application.has(PROXIES + "AsyncProxyManager") && !application.has(PROXIES + "ProxyManager")
				&& ClassUtils.isPresent(CAFFEINE, application.beans().getBeanClassLoader());
		Stream<String> views = localView ? application.namesOf(PROXIES + "AsyncProxyManager").stream() : Stream.empty();
		return Stream.concat(Stream.concat(beans, views), registered)
			.map((name) -> new LocalItem("rate-limit:" + name, CONSEQUENCE, REMEDY))
			.toList();
	}

	/**
	 * Returns the item of a cache that holds buckets.
	 * @param listed whether the application covers it, and may so have accepted it
	 */
	public static LocalItem ofCache(String id, boolean listed) {
		return new LocalItem(id, "The cache holds the buckets of Bucket4j. " + CONSEQUENCE,
				"Do not list it in clusterboot.cache.names, which shares no tokens. " + REMEDY, listed);
	}

	/** Returns whether a class is, or may be, a bucket that counts in memory. */
	public static boolean isLocalBucket(Class<?> type, Inspection application) {
		return Inspection.isA(type, LOCAL_BUCKET)
				|| (type.getName().equals("io.github.bucket4j.Bucket") && !application.has(PROXIES + "ProxyManager"));
	}

	/** Separate, as Resilience4j is optional. */
	private static final class Resilience4j {

		/** Leaves out those that are beans too, so that each has one id. */
		static Stream<String> limiters(Inspection application) {
			return application.existing(RateLimiterRegistry.class)
				.values()
				.stream()
				.flatMap((registry) -> registry.getAllRateLimiters().stream())
				.filter(Predicate.not(application.existing(RateLimiter.class)::containsValue))
				.map(RateLimiter::getName);
		}

	}

}
