package io.clusterboot.internal.spring.bucket4j;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.logging.Loggers;
import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.RemoteAsyncBucketBuilder;

import org.springframework.aop.support.AopUtils;

/**
 * Bucket4j asks for a limit only when it creates a bucket, so a busy bucket never gets a
 * changed one. The buckets of Gateway for WebFlux therefore get {@link RouteVersions}.
 * Other code may pass differing limits on purpose, and its supplier may query a database.
 * It keeps its behaviour, and is warned if the first existing bucket that it meets has
 * another limit. After an update, that bucket is usually one of the last version.
 */
final class ChangedLimits {

	private static final String WEBFLUX = "org.springframework.cloud.gateway.filter.ratelimit.";

	private static final String WEBMVC = "org.springframework.cloud.gateway.server.mvc.";

	/** The most buckets that are looked up for one supplier after a start. */
	private static final int LOOK_UPS = 100;

	/** All routes of Gateway for Web MVC have one supplier, so it is sampled. */
	private static final int WEBMVC_SAMPLE = 1000;

	private final Map<Class<?>, Caller> callers = new ConcurrentHashMap<>();

	private final AtomicLong webMvcRequests = new AtomicLong();

	private final Buckets buckets;

	private final AsyncProxyManager<String> proxies;

	private final Executor callbacks;

	ChangedLimits(Buckets buckets, AsyncProxyManager<String> proxies, Executor callbacks) {
		this.buckets = buckets;
		this.proxies = proxies;
		this.callbacks = callbacks;
	}

	/**
	 * Decorates a manager or a builder, whose methods depend on the version of Bucket4j.
	 * A builder with a version of the application's is no longer decorated.
	 */
	@SuppressWarnings("unchecked")
	<T> T watch(Class<? super T> type, T target) {
		InvocationHandler handler = (proxy, method, args) -> {
			if (method.isDefault()) {
				return InvocationHandler.invokeDefault(proxy, method, args);
			}
			if (method.getName().equals("build") && args[0] instanceof String key && args[1] != null) {
				onBuild(target, key, args[1]);
			}
			Object result = AopUtils.invokeJoinpointUsingReflection(target, method, args);
			return switch (method.getName()) {
				case "builder" ->
					watch(RemoteAsyncBucketBuilder.class, (RemoteAsyncBucketBuilder<?>) Objects.requireNonNull(result));
				case "withListener", "withOptimization", "withRecoveryStrategy" -> proxy;
				case "equals" -> proxy == args[0];
				default -> result;
			};
		};
		return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler);
	}

	private void onBuild(Object builder, String key, Object source) {
		String name = source.getClass().getName();
		if (name.startsWith(WEBFLUX) && builder instanceof RemoteAsyncBucketBuilder<?> async) {
			// Gateway computes it at once. Bucket4j would refill what it cannot match
			Bandwidth[] limits = configurationOf(source).join().getBandwidths();
			if (limits.length == 1 && limits[0].getId() == null) {
				async.withImplicitConfigurationReplacement(RouteVersions.of(limits[0]),
						TokensInheritanceStrategy.ADDITIVE);
				return;
			}
		}
		if (name.startsWith(WEBMVC)) {
			long request = this.webMvcRequests.getAndIncrement();
			if (request < LOOK_UPS || request % WEBMVC_SAMPLE == 0) {
				compare(key, source, new AtomicBoolean());
			}
			return;
		}
		Caller caller = this.callers.computeIfAbsent(source.getClass(),
				(type) -> new Caller(ConcurrentHashMap.newKeySet(), new AtomicBoolean()));
		if (!caller.compared().get() && caller.keys().size() < LOOK_UPS && caller.keys().add(key.hashCode())) {
			compare(key, source, caller.compared());
		}
	}

	/** A bucket that is built before the join, as in a constructor, is compared then. */
	private void compare(String key, Object source, AtomicBoolean compared) {
		Future<?> unused = this.buckets.admission()
			.thenCompose((admitted) -> this.proxies.getProxyConfiguration(key))
			.thenComposeAsync((stored) -> (stored.isPresent() && !compared.getAndSet(true))
					? configurationOf(source).thenAccept((passed) -> warnIfDifferent(stored.get(), passed, source))
					: CompletableFuture.completedFuture(null), this.callbacks)
			.exceptionally((failure) -> {
				Loggers.MESSAGING.debug("The limit of a bucket was not compared with that of its caller", failure);
				return null;
			});
	}

	private void warnIfDifferent(BucketConfiguration stored, BucketConfiguration passed, Object source) {
		if (!describe(stored).equals(describe(passed))) {
			String caller = source.getClass().getNestHost().getSimpleName();
			this.buckets.notices()
				.warnOnce("messaging.rate-limit-differs", caller,
						"A bucket keeps another limit than its caller passes: " + describe(stored) + " instead of "
								+ describe(passed) + " from " + caller + ". A busy bucket never gets a changed limit. "
								+ "Unless you intend that, give each limit its own keys, or use "
								+ "withImplicitConfigurationReplacement");
		}
	}

	@SuppressWarnings("unchecked")
	private static CompletableFuture<BucketConfiguration> configurationOf(Object source) {
		Object value = (source instanceof Supplier<?> supplier) ? supplier.get() : source;
		return (value instanceof BucketConfiguration configuration) ? CompletableFuture.completedFuture(configuration)
				: (CompletableFuture<BucketConfiguration>) value;
	}

	/** Omits the initial tokens and the first refill, which may depend on the time. */
	private static List<String> describe(BucketConfiguration configuration) {
		return Arrays.stream(configuration.getBandwidths())
			.map((limit) -> "capacity " + limit.getCapacity() + " with " + limit.getRefillTokens() + " more every "
					+ Duration.ofNanos(limit.getRefillPeriodNanos()))
			.sorted()
			.toList();
	}

	/** One supplier in the code, with the hashes of the keys that were looked up. */
	private record Caller(Set<Integer> keys, AtomicBoolean compared) {
	}

}
