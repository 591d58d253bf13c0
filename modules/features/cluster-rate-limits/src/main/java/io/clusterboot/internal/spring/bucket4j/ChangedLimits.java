package io.clusterboot.internal.spring.bucket4j;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.RemoteAsyncBucketBuilder;
import io.github.bucket4j.distributed.proxy.RemoteBucketBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * Bucket4j asks for a limit only when it creates a bucket, so a busy bucket never gets a
 * changed one. The limits that {@link GatewayLimiters} gives their own keys therefore get
 * {@link RouteVersions}. Other code may pass differing limits on purpose, and its
 * supplier may query a database. It keeps its behaviour, and is warned if a sample of its
 * buckets has another limit.
 */
public final class ChangedLimits {

	/** Is true while Gateway builds a bucket whose key belongs to one declared limit. */
	static final ThreadLocal<Boolean> DECLARED = new ThreadLocal<>();

	private static final long SAMPLE_INTERVAL_MS = 5000;

	/** The time of the last sample of each supplier in the code. */
	private final Map<Class<?>, Long> samples = new ConcurrentHashMap<>();

	private final Buckets buckets;

	private final AsyncProxyManager<String> proxies;

	ChangedLimits(Buckets buckets, AsyncProxyManager<String> proxies) {
		this.buckets = buckets;
		this.proxies = proxies;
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
		if (Boolean.TRUE.equals(DECLARED.get()) && builder instanceof RemoteAsyncBucketBuilder<?> async) {
			// Gateway computes it at once
			Bandwidth limit = configurationOf(source).join().getBandwidths()[0];
			async.withImplicitConfigurationReplacement(RouteVersions.of(limit), TokensInheritanceStrategy.ADDITIVE);
		}
		else if (takesSample(source.getClass())) {
			compare(key, source);
		}
	}

	private boolean takesSample(Class<?> supplier) {
		long now = Timer.now();
		Long last = this.samples.putIfAbsent(supplier, now);
		return last == null || (now - last >= SAMPLE_INTERVAL_MS && this.samples.replace(supplier, last, now));
	}

	/**
	 * Calls the supplier on this thread, whose transaction or user it may need. A bucket
	 * that is built before the join, as in a constructor, is looked up after the join.
	 */
	private void compare(String key, Object source) {
		CompletableFuture<?> unused = CompletableFuture.completedFuture(source)
			.thenCompose(ChangedLimits::configurationOf)
			.thenAcceptBoth(this.buckets.admission().thenCompose((admitted) -> this.proxies.getProxyConfiguration(key)),
					(passed, stored) -> stored.ifPresent((limit) -> warnIfDifferent(limit, passed, source)))
			.exceptionally((failure) -> {
				Loggers.MESSAGING.debug("The limit of a bucket was not compared with that of its caller", failure);
				return null;
			});
	}

	private void warnIfDifferent(BucketConfiguration stored, BucketConfiguration passed, Object source) {
		if (!describe(stored).equals(describe(passed))) {
			String caller = source.getClass().getNestHost().getSimpleName();
			String message = "A bucket keeps another limit than its caller passes: " + describe(stored) + " instead of "
					+ describe(passed) + " from " + caller + ". A busy bucket never gets a changed limit. "
					+ "Unless you intend that, give each limit its own keys";
			this.buckets.notices().warnOnce("messaging.rate-limit-differs", caller, message);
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

	/** Hints for the proxies of {@link ChangedLimits#watch}. */
	public static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			for (Class<?> type : List.of(AsyncProxyManager.class, RemoteBucketBuilder.class,
					RemoteAsyncBucketBuilder.class)) {
				hints.proxies().registerJdkProxy(type);
				hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
			}
		}

	}

}
