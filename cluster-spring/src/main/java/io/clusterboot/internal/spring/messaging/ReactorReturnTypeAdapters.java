package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.ResolvableType;

/**
 * {@link ReturnTypeAdapter}s for the publishers of Reactor. Loaded only if Reactor is on
 * the class path. The client of a {@link Mono} calls for each subscriber. The elements of
 * a {@link Flux} that a listener returns travel in a single answer. For services, see
 * {@link FluxServer}.
 */
final class ReactorReturnTypeAdapters {

	private ReactorReturnTypeAdapters() {
	}

	static @Nullable ReturnTypeAdapter forType(ResolvableType type) {
		Class<?> raw = type.toClass();
		if (raw == Mono.class) {
			return new MonoAdapter(type.getGeneric(0).getType());
		}
		return (raw == Flux.class)
				? new FluxAdapter(ResolvableType.forClassWithGenerics(List.class, type.getGeneric(0)).getType()) : null;
	}

	private static final class MonoAdapter extends ReturnTypeAdapter {

		private MonoAdapter(Type answerType) {
			super(answerType);
		}

		@Override
		Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
			return Mono.fromFuture(call);
		}

		@Override
		@Nullable Object toAnswer(@Nullable Object returnValue) {
			return (returnValue != null) ? ((Mono<?>) returnValue).toFuture() : null;
		}

	}

	private static final class FluxAdapter extends ReturnTypeAdapter {

		private FluxAdapter(Type answerType) {
			super(answerType);
		}

		@Override
		@Nullable Object toAnswer(@Nullable Object returnValue) {
			return (returnValue != null) ? ((Flux<?>) returnValue).collectList().toFuture() : null;
		}

	}

}
