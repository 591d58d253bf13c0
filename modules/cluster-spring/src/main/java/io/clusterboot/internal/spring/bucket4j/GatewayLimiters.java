package io.clusterboot.internal.spring.bucket4j;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import io.clusterboot.internal.bucket4j.Buckets;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ClassUtils;

/**
 * Adapts the limiters that Spring Cloud Gateway for WebFlux declares. A route uses the
 * limiter whose arguments it has, unless the application has a limiter of its own. Each
 * declared limit has its own buckets, so a default filter has one for all routes.
 * <p>
 * It uses only public methods of Gateway, but by name, so that Gateway is on the class
 * path of no module except the one that tests it.
 */
public final class GatewayLimiters implements BeanPostProcessor {

	/** The type of Gateway's limiters. */
	public static final String LIMITER = "org.springframework.cloud.gateway.filter.ratelimit.RateLimiter";

	private static final String GATEWAY = "org.springframework.cloud.gateway.";

	private static final String BUCKET4J = "bucket4jRateLimiter";

	private static final String REDIS = "redisRateLimiter";

	/** Selects the arguments of a filter that state a limit. */
	private static final String LIMIT = "args.?[key.startsWith('bucket4j-rate-limiter.')]";

	/** Gateway gives a route without an id a random one, which differs on each member. */
	private static final Pattern RANDOM_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	private static final String SEPARATOR = "\n";

	/** The prefix of the keys of each route, except for the routes in Java. */
	private final Map<String, String> prefixes = new ConcurrentHashMap<>();

	private final ConfigurableListableBeanFactory beans;

	public GatewayLimiters(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Gateway injects one limiter, and declares its two without a condition on others.
	 */
	public static void chooseDefault(ConfigurableListableBeanFactory beans) {
		List<String> names = List.of(beans
			.getBeanNamesForType(ClassUtils.resolveClassName(LIMITER, beans.getBeanClassLoader()), true, false));
		boolean own = !names.stream().allMatch((name) -> isOfGateway(beans, name));
		names.stream()
			.filter((name) -> isOfGateway(beans, name) && (own || name.equals(REDIS)))
			.forEach((name) -> beans.getBeanDefinition(name).setFallback(true));
	}

	private static boolean isOfGateway(ConfigurableListableBeanFactory beans, String name) {
		String factory = beans.containsBeanDefinition(name) ? beans.getBeanDefinition(name).getFactoryBeanName() : null;
		return factory != null && factory.startsWith(GATEWAY);
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (!name.equals(BUCKET4J) || !isOfGateway(this.beans, name)) {
			return bean;
		}
		Map<String, ?> limits = read(bean, "config");
		ProxyFactory proxy = new ProxyFactory(bean);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice((MethodInterceptor) (call) -> {
			if (call.getMethod().getName().equals("onApplicationEvent")) {
				onFilterArgs(Objects.requireNonNull(call.getArguments()[0]), bean.getClass());
			}
			return call.getMethod().getName().equals("isAllowed") ? isAllowed(call, limits) : call.proceed();
		});
		return proxy.getProxy(this.beans.getBeanClassLoader());
	}

	/** Gateway publishes the filters of a route in order, beginning with the defaults. */
	private void onFilterArgs(Object event, Class<?> bucket4jLimiter) {
		Map<String, ?> limit = read(event, LIMIT);
		if (limit.isEmpty()) {
			return;
		}
		String route = read(event, "routeId");
		List<Map<String, String>> defaults = read(this.beans.getBean("gatewayProperties"),
				"defaultFilters.![" + LIMIT + "].?[size() > 0]");
		boolean isDefault = defaults.stream().anyMatch((declared) -> evaluatesTo(declared, limit));
		this.prefixes.put(route, isDefault ? "default-filters" : route);
		Map<String, ?> args = read(event, "args");
		// a limiter of the application makes it a fallback, and may have its type
		if (this.beans.getBeanDefinition(BUCKET4J).isFallback()
				&& this.beans.getBeanNamesForType(bucket4jLimiter).length == 1
				&& args.values().stream().noneMatch(bucket4jLimiter::isInstance)) {
			warn("messaging.rate-limit-ignored", "A route has arguments that its limiter does not read: " + route
					+ " uses your RateLimiter bean. Add rate-limiter: \"#{@" + BUCKET4J + "}\" to the filter");
		}
		if (defaults.size() > (isDefault ? 1 : 0)) {
			warn("messaging.rate-limit-replaced", "A route has a limit in addition to that of default-filters: " + route
					+ ". Gateway applies only the last one, and counts each request twice. Give each route one limit");
		}
	}

	/** The properties hold text, and an event holds the results of its expressions. */
	private boolean evaluatesTo(Map<String, String> declared, Map<String, ?> limit) {
		Map<String, @Nullable String> evaluated = new TreeMap<>(declared);
		evaluated.replaceAll((name, text) -> new EmbeddedValueResolver(this.beans).resolveStringValue(text));
		return evaluated.toString().equals(new TreeMap<>(limit).toString());
	}

	private @Nullable Object isAllowed(MethodInvocation call, Map<String, ?> limits) throws Throwable {
		@Nullable Object[] args = call.getArguments();
		String route = String.valueOf(args[0]);
		Object limit = limits.get(route);
		if (limit == null && isOfGateway(this.beans, REDIS)) {
			Object redis = this.beans.getBean(REDIS);
			return AopUtils.invokeJoinpointUsingReflection(redis,
					redis.getClass().getMethod("isAllowed", String.class, String.class), args);
		}
		String key = String.valueOf(args[1]);
		String prefix = this.prefixes.getOrDefault(route, route);
		if (RANDOM_ID.matcher(prefix).matches()) {
			warn("messaging.rate-limit-route", "A route with a rate limit has no id, or a UUID: " + route
					+ ". Such routes share one bucket for each key. Give each route an id that is no UUID");
			// a client must not reach the bucket of another route
			args[1] = key.contains(SEPARATOR) ? SEPARATOR + key : key;
			return call.proceed();
		}
		args[1] = prefix + SEPARATOR + key;
		ChangedLimits.DECLARED.set(limit != null && isComputedByGateway(limit));
		try {
			return call.proceed();
		}
		finally {
			ChangedLimits.DECLARED.remove();
		}
	}

	/** Code of the application may read a database, or return differing limits. */
	private static boolean isComputedByGateway(Object limit) throws ReflectiveOperationException {
		Object builder = limit.getClass().getMethod("getConfigurationBuilder").invoke(limit);
		return limit.getClass().getName().startsWith(GATEWAY) && builder.getClass().getName().startsWith(GATEWAY);
	}

	private void warn(String id, String message) {
		this.beans.getBean(Buckets.class).notices().warnOnce(id, "", message);
	}

	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	private static <T> T read(Object root, String expression) {
		return (T) Objects.requireNonNull(new SpelExpressionParser().parseExpression(expression).getValue(root));
	}

}
