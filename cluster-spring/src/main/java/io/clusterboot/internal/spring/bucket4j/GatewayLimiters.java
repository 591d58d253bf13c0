package io.clusterboot.internal.spring.bucket4j;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

	private static final String BUCKET4J = "bucket4jRateLimiter";

	private static final String REDIS = "redisRateLimiter";

	/** Selects the arguments of a filter that state a limit. */
	private static final String LIMIT = "args.?[key.startsWith('bucket4j-rate-limiter.')]";

	private static final Pattern RANDOM_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	private static final String SEPARATOR = "\n";

	/** The routes whose keys do not begin with their id. */
	private final Set<String> unprefixed = ConcurrentHashMap.newKeySet();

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
		return factory != null && factory.startsWith("org.springframework.cloud.gateway.");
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
				onFilterArgs(Objects.requireNonNull(call.getArguments()[0]));
			}
			return call.getMethod().getName().equals("isAllowed") ? isAllowed(call, limits) : call.proceed();
		});
		return proxy.getProxy(this.beans.getBeanClassLoader());
	}

	/**
	 * The only limit in the properties needs no prefix, so it shares its buckets with the
	 * members of 0.1.0-M3. Other routes do not count, as members may know different ones.
	 */
	private void onFilterArgs(Object event) {
		Map<String, ?> limit = read(event, LIMIT);
		if (limit.isEmpty()) {
			return;
		}
		String route = read(event, "routeId");
		Object properties = this.beans.getBean("gatewayProperties");
		List<?> defaults = read(properties, "defaultFilters.![" + LIMIT + "].?[size() > 0]");
		List<?> limited = read(properties, "routes.?[filters.?[" + LIMIT + ".size() > 0].size() > 0].![id]");
		if (defaults.contains(limit) || (defaults.isEmpty() && limited.equals(List.of(route)))) {
			this.unprefixed.add(route);
		}
		else {
			this.unprefixed.remove(route);
		}
	}

	private @Nullable Object isAllowed(MethodInvocation call, Map<String, ?> limits) throws Throwable {
		@Nullable Object[] args = call.getArguments();
		String route = String.valueOf(args[0]);
		if (!limits.containsKey(route) && isOfGateway(this.beans, REDIS)) {
			Object redis = this.beans.getBean(REDIS);
			return AopUtils.invokeJoinpointUsingReflection(redis,
					redis.getClass().getMethod("isAllowed", String.class, String.class), args);
		}
		String key = String.valueOf(args[1]);
		if (!this.unprefixed.contains(route) && hasStableId(route)) {
			args[1] = route + SEPARATOR + key;
		}
		else if (key.contains(SEPARATOR)) {
			// a client must not reach the bucket of another route
			args[1] = SEPARATOR + key;
		}
		return call.proceed();
	}

	/** Gateway gives a route without an id a random one, which differs on each member. */
	private boolean hasStableId(String route) {
		if (!RANDOM_ID.matcher(route).matches()) {
			return true;
		}
		this.beans.getBean(Buckets.class)
			.notices()
			.warnOnce("messaging.rate-limit-route", "", "A route with a rate limit has no id, or a UUID: " + route
					+ ". Such routes share one bucket for each key. Give each route an id that is no UUID");
		return false;
	}

	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	private static <T> T read(Object root, String expression) {
		return (T) Objects.requireNonNull(new SpelExpressionParser().parseExpression(expression).getValue(root));
	}

}
