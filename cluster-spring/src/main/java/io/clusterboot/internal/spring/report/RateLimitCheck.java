package io.clusterboot.internal.spring.report;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;

/** Finds the limiters of Bucket4j and Resilience4j that count in memory. */
public final class RateLimitCheck implements ReplicaCheck {

	private static final List<String> LOCAL_TYPES = List.of("io.github.bucket4j.local.LocalBucket",
			"io.github.bucket4j.caffeine.CaffeineProxyManager", "io.github.resilience4j.ratelimiter.RateLimiter");

	@Override
	public List<LocalItem> find(Inspection application) {
		Stream<String> beans = LOCAL_TYPES.stream().flatMap((type) -> application.namesOf(type).stream());
		Stream<String> registered = application.has("io.github.resilience4j.ratelimiter.RateLimiterRegistry")
				? Resilience4j.limiters(application) : Stream.empty();
		return Stream.concat(beans, registered)
			.map((name) -> new LocalItem("rate-limit:" + name, "Each replica grants the whole limit.",
					"With the dependency `com.bucket4j:bucket4j_jdk17-core`, set `clusterboot.bucket4j.enabled=true`. "
							+ "Inject `ProxyManager<String>`, and replace the limiter with "
							+ "`proxyManager.getProxy(key, () -> bucketConfiguration)`"))
			.toList();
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
