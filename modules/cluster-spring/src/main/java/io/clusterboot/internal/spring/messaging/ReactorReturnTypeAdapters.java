package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.GenericTypes;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * {@link ReturnTypeAdapter}s for the publishers of Reactor. Loaded only if Reactor is on
 * the class path. The client of a {@link Mono} calls for each subscriber. The elements of
 * a {@link Flux} that a listener returns travel in a single answer. For services, see
 * {@link FluxServer}.
 */
final class ReactorReturnTypeAdapters {

	private ReactorReturnTypeAdapters() {
	}

	static @Nullable ReturnTypeAdapter forType(DeclaredType type) {
		if (type.rawType() == Mono.class) {
			return new MonoAdapter(type.content());
		}
		return (type.rawType() == Flux.class) ? new FluxAdapter(type.content()) : null;
	}

	private static final class MonoAdapter extends ReturnTypeAdapter {

		private MonoAdapter(DeclaredType valueType) {
			super(valueType);
		}

		@Override
		public Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
			return Mono.fromFuture(call);
		}

		@Override
		public @Nullable Object toAnswer(@Nullable Object returnValue) {
			return (returnValue != null) ? ((Mono<?>) returnValue).toFuture() : null;
		}

	}

	/** A stream of elements. Subclasses convert other kinds of streams. */
	static class FluxAdapter extends ReturnTypeAdapter {

		FluxAdapter(DeclaredType element) {
			super(element);
		}

		@Override
		Type answerType() {
			return GenericTypes.listOf(valueType().resolved());
		}

		@Override
		public boolean isStream() {
			return true;
		}

		Flux<?> toFlux(Object returnValue) {
			return (Flux<?>) returnValue;
		}

		Object fromFlux(Flux<Object> elements) {
			return elements;
		}

		@Override
		public @Nullable Object toAnswer(@Nullable Object returnValue) {
			return (returnValue != null) ? toFlux(returnValue).collectList().toFuture() : null;
		}

	}

}
