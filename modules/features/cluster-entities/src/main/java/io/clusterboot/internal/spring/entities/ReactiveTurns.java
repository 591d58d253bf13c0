package io.clusterboot.internal.spring.entities;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.clusterboot.internal.entities.CallChain;
import io.clusterboot.internal.entities.CallChain.Frame;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;

/**
 * Carries the turn of an entity to its nested calls in the context of Reactor, which
 * coroutines also pass on. Loaded only for a {@link Mono} or a {@code suspend} function.
 */
final class ReactiveTurns {

	private ReactiveTurns() {
	}

	/** Subscribes to the mono that the turn of the current thread has returned. */
	static @Nullable Object subscribe(CallerContext carried, @Nullable Object mono) {
		Frame frame = Objects.requireNonNull(CallChain.frame());
		Map<Object, Object> values = new HashMap<>(carried.capture());
		if (values.containsKey(CallerContext.SECURITY)) {
			values.put(SecurityContext.class, Mono.just(values.get(CallerContext.SECURITY)));
		}
		return (mono != null)
				? ((Mono<?>) mono).contextWrite((context) -> context.putAllMap(values).put(Frame.class, frame))
					.toFuture()
				: null;
	}

	/**
	 * Returns a mono that calls for each subscriber, as part of its turn or else of the
	 * current one.
	 */
	static Mono<Object> defer(CallerContext carried,
			Function<Map<String, Object>, CompletableFuture<@Nullable Object>> call) {
		Frame invoker = CallChain.frame();
		return Mono.deferContextual((context) -> capture(carried, context).flatMap((values) -> {
			Frame before = CallChain.frame();
			CallChain.setFrame(context.getOrDefault(Frame.class, (invoker != null) ? invoker : before));
			try {
				return Mono.fromFuture(call.apply(values));
			}
			finally {
				CallChain.setFrame(before);
			}
		}));
	}

	private static Mono<Map<String, Object>> capture(CallerContext carried, ContextView context) {
		// a turn may continue on the thread of another caller
		Map<String, Object> values = context.hasKey(Frame.class) ? new HashMap<>() : carried.capture();
		carried.keys().forEach((key) -> values.compute(key, context::getOrDefault));
		if (carried.hasSecurity() && context.hasKey(SecurityContext.class)) {
			return ReactiveSecurityContextHolder.getContext()
				.doOnNext((user) -> values.put(CallerContext.SECURITY, user))
				.thenReturn(values);
		}
		return Mono.just(values);
	}

}
