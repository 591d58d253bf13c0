package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The settings of a method, merged from the {@link ClusterExchange @ClusterExchange}
 * annotations of the method and of its interface.
 *
 * @param role the role of the members that serve the method; null for all members
 * @param strategy how a member is chosen
 * @param router the name of the router that replaces role and strategy; null for none
 * @param timeout how long a call may take; null for the default
 * @param idempotent whether a call may safely run twice
 * @param singleton whether a call goes to the started instance of a singleton
 */
record ExchangeSettings(@Nullable String role, RoutingStrategy strategy, @Nullable String router,
		@Nullable Duration timeout, boolean idempotent, boolean singleton) {

	/** A singleton passes on within 13 s of a crash. Calls to entities wait as long. */
	private static final Duration SINGLETON_TIMEOUT = Duration.ofSeconds(15);

	Duration timeoutOr(Duration askTimeout) {
		if (this.timeout != null) {
			return this.timeout;
		}
		return (this.singleton && SINGLETON_TIMEOUT.compareTo(askTimeout) > 0) ? SINGLETON_TIMEOUT : askTimeout;
	}

	/** Returns the attribute {@code singleton}; empty if no choice was made. */
	static Optional<Boolean> singleton(Class<?> type, Method method) {
		return levels(type, method).stream()
			.filter((level) -> level.singleton().length > 0)
			.map((level) -> level.singleton()[0])
			.findFirst();
	}

	/** Returns the role that callers demand; empty if none, or if a router chooses. */
	static Optional<String> role(Class<?> type, Method method) {
		List<ClusterExchange> levels = levels(type, method);
		boolean routed = levels.stream()
			.filter((level) -> !level.router().isEmpty() || level.strategy().length > 0)
			.limit(1)
			.anyMatch((level) -> !level.router().isEmpty());
		return levels.stream().map(ClusterExchange::role).filter((role) -> !routed && !role.isEmpty()).findFirst();
	}

	static ClusterExchange annotationOf(Class<?> type) {
		ClusterExchange exchange = AnnotatedElementUtils.findMergedAnnotation(type, ClusterExchange.class);
		if (exchange == null || !type.isInterface()) {
			throw new IllegalStateException(type.getName() + " is not an interface with @ClusterExchange");
		}
		return exchange;
	}

	static @Nullable ClusterExchange annotationOf(Method method) {
		return AnnotatedElementUtils.findMergedAnnotation(method, ClusterExchange.class);
	}

	private static List<ClusterExchange> levels(Class<?> type, Method method) {
		ClusterExchange onMethod = annotationOf(method);
		return (onMethod != null) ? List.of(onMethod, annotationOf(type)) : List.of(annotationOf(type));
	}

	static ExchangeSettings of(Class<?> type, Method method) {
		String role = "";
		String router = "";
		String timeout = "";
		RoutingStrategy strategy = null;
		Boolean idempotent = null;
		for (ClusterExchange level : levels(type, method)) {
			role = role.isEmpty() ? level.role() : role;
			timeout = timeout.isEmpty() ? level.timeout() : timeout;
			if (router.isEmpty() && strategy == null) {
				router = level.router();
				strategy = (level.strategy().length > 0) ? level.strategy()[0] : null;
				if (!router.isEmpty() && (!role.isEmpty() || strategy != null)) {
					throw new IllegalStateException("@ClusterExchange of " + method + " uses the router '" + router
							+ "', which has a role and a strategy of its own. Remove either the router, or role and strategy");
				}
			}
			if (idempotent == null && level.idempotent().length > 0) {
				idempotent = level.idempotent()[0];
			}
		}
		return new ExchangeSettings(role.isEmpty() ? null : role,
				(strategy != null) ? strategy : RoutingStrategy.ROUND_ROBIN, router.isEmpty() ? null : router,
				timeout.isEmpty() ? null : DurationStyle.detectAndParse(timeout), Boolean.TRUE.equals(idempotent),
				singleton(type, method).orElse(false));
	}

}
