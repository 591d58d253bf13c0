package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;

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
 */
record ExchangeSettings(@Nullable String role, RoutingStrategy strategy, @Nullable String router,
		@Nullable Duration timeout, boolean idempotent) {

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

	static ExchangeSettings of(Class<?> type, Method method) {
		ClusterExchange onMethod = annotationOf(method);
		List<ClusterExchange> levels = (onMethod != null) ? List.of(onMethod, annotationOf(type))
				: List.of(annotationOf(type));
		String role = "";
		String router = "";
		String timeout = "";
		RoutingStrategy strategy = null;
		Boolean idempotent = null;
		for (ClusterExchange level : levels) {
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
				timeout.isEmpty() ? null : DurationStyle.detectAndParse(timeout), Boolean.TRUE.equals(idempotent));
	}

}
