package io.clusterboot.internal.spring.bucket4j;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import io.clusterboot.InvalidSettingException;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.expression.Expression;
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
public final class GatewayLimiters implements BeanPostProcessor, ApplicationListener<ApplicationStartedEvent> {

	/** The type of Gateway's limiters. */
	public static final String LIMITER = "org.springframework.cloud.gateway.filter.ratelimit.RateLimiter";

	private static final String GATEWAY = "org.springframework.cloud.gateway.";

	private static final String BUCKET4J = "bucket4jRateLimiter";

	private static final String ROUTES = "spring.cloud.gateway.server.webflux.routes";

	private static final String REDIS = "redisRateLimiter";

	/** Selects the arguments of a filter that state a limit. */
	private static final String LIMIT = "args.?[key.startsWith('bucket4j-rate-limiter.')]";

	/** Is the same on all members for the routes that have the same limit. */
	private static final Expression LIMIT_AS_TEXT = new SpelExpressionParser()
		.parseExpression("{capacity, refillTokens, refillPeriod, refillStyle}.toString()");

	/** Gateway gives a route without an id a random one, which differs on each member. */
	private static final Pattern RANDOM_ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	private static final String SEPARATOR = "\n";

	/** The prefix of the keys of each route, except for the routes in Java. */
	private final Map<String, String> prefixes = new ConcurrentHashMap<>();

	private final ConfigurableListableBeanFactory beans;

	private volatile @Nullable InvalidSettingException refusal;

	public GatewayLimiters(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Gateway injects one limiter, and declares its two without a condition on others.
	 */
	public static void chooseDefault(ConfigurableListableBeanFactory beans) {
		List<String> names = limitersIn(beans);
		boolean own = !names.stream().allMatch((name) -> isOfGateway(beans, name));
		names.stream()
			.filter((name) -> isOfGateway(beans, name) && (own || name.equals(REDIS)))
			.forEach((name) -> beans.getBeanDefinition(name).setFallback(true));
	}

	private static List<String> limitersIn(ConfigurableListableBeanFactory beans) {
		return List.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(LIMITER, beans.getBeanClassLoader()), true,
				false));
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
				&& this.beans.getBeanNamesForType(bucket4jLimiter).length == 1 && !isInjectedIntoALimiter()
				&& args.values().stream().noneMatch(bucket4jLimiter::isInstance)) {
			throw refuse("the route '" + route + "' has a limit that would not apply, "
					+ "because it uses your RateLimiter bean. Add rate-limiter: \"#{@bucket4jRateLimiter}\" to its "
					+ "filter, or remove the arguments bucket4j-rate-limiter.*. If your bean delegates to "
					+ "bucket4jRateLimiter, inject that bean into it");
		}
		if (defaults.size() > (isDefault ? 1 : 0)) {
			throw refuse("the route '" + route + "' has a limit in addition to that of "
					+ "default-filters. Gateway would apply only the last one, and count each request twice. Remove "
					+ "RequestRateLimiter from default-filters, and add it to each route that has none");
		}
	}

	private InvalidSettingException refuse(String reason) {
		InvalidSettingException refused = new InvalidSettingException(ROUTES, reason);
		this.refusal = refused;
		return refused;
	}

	/**
	 * If another thread has loaded the routes first, Gateway has only logged the refusal.
	 */
	@Override
	public void onApplicationEvent(ApplicationStartedEvent event) {
		InvalidSettingException refused = this.refusal;
		if (refused != null) {
			throw refused;
		}
	}

	private boolean isInjectedIntoALimiter() {
		return !Collections.disjoint(limitersIn(this.beans), List.of(this.beans.getDependentBeans(BUCKET4J)));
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
		String prefix = this.prefixes.getOrDefault(route, route);
		if (limit != null && RANDOM_ID.matcher(prefix).matches()) {
			prefix = Objects.requireNonNull(LIMIT_AS_TEXT.getValue(limit, String.class));
		}
		args[1] = prefix + SEPARATOR + args[1];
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

	@SuppressWarnings({ "unchecked", "TypeParameterUnusedInFormals" })
	private static <T> T read(Object root, String expression) {
		return (T) Objects.requireNonNull(new SpelExpressionParser().parseExpression(expression).getValue(root));
	}

}
