package io.clusterboot.internal.spring.entities;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.clusterboot.internal.entities.CallChain;
import io.clusterboot.internal.entities.CallChain.Frame;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Carries the turn of an entity to its nested calls in the context of Reactor, which
 * coroutines also pass on. Loaded only for a {@link Mono} or a {@code suspend} function.
 */
final class ReactiveTurns {

	private ReactiveTurns() {
	}

	/** Subscribes to the mono that the turn of the current thread has returned. */
	static @Nullable Object subscribe(@Nullable Object mono) {
		Frame frame = Objects.requireNonNull(CallChain.frame());
		return (mono != null) ? ((Mono<?>) mono).contextWrite((context) -> context.put(Frame.class, frame)).toFuture()
				: null;
	}

	/**
	 * Returns a mono that calls for each subscriber, as part of its turn or else of the
	 * current one.
	 */
	static Mono<Object> defer(Supplier<CompletableFuture<@Nullable Object>> call) {
		Frame invoker = CallChain.frame();
		return Mono.deferContextual((context) -> {
			Frame before = CallChain.frame();
			CallChain.setFrame(context.getOrDefault(Frame.class, (invoker != null) ? invoker : before));
			try {
				return Mono.fromFuture(call.get());
			}
			finally {
				CallChain.setFrame(before);
			}
		});
	}

}
