package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.Answers;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Adapts the return type of a method to the single answer that travels between members.
 * Supports plain and optional values, futures and the publishers of Reactor.
 */
class ReturnTypeAdapter {

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("reactor.core.publisher.Mono",
			ReturnTypeAdapter.class.getClassLoader());

	private final Type answerType;

	ReturnTypeAdapter(Type answerType) {
		this.answerType = answerType;
	}

	static ReturnTypeAdapter forType(Type returnType) {
		ResolvableType type = ResolvableType.forType(returnType);
		if (CompletionStage.class.isAssignableFrom(type.toClass())) {
			return new ReturnTypeAdapter(type.getGeneric(0).getType());
		}
		if (type.toClass() == Optional.class) {
			return new OptionalAdapter(type.getGeneric(0).getType());
		}
		ReturnTypeAdapter reactor = REACTOR_PRESENT ? ReactorReturnTypeAdapters.forType(type) : null;
		return (reactor != null) ? reactor : new BlockingAdapter(returnType);
	}

	Type answerType() {
		return this.answerType;
	}

	/**
	 * Creates the return value of a client method.
	 * @param call calls another member, each time it is invoked
	 */
	@Nullable Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
		return call.get();
	}

	/**
	 * Converts the return value of a handler method to the answer, or to a stage that
	 * completes with it.
	 */
	@Nullable Object toAnswer(@Nullable Object returnValue) {
		return returnValue;
	}

	/** Blocks the caller until the answer arrives. */
	private static final class BlockingAdapter extends ReturnTypeAdapter {

		private BlockingAdapter(Type answerType) {
			super(answerType);
		}

		@Override
		@Nullable Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
			return Answers.await(call.get());
		}

	}

	/** An empty {@link Optional} travels as an empty answer. */
	private static final class OptionalAdapter extends ReturnTypeAdapter {

		private OptionalAdapter(Type answerType) {
			super(answerType);
		}

		@Override
		Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
			return Optional.ofNullable(Answers.await(call.get()));
		}

		@Override
		@Nullable Object toAnswer(@Nullable Object returnValue) {
			return (returnValue instanceof Optional<?> optional) ? optional.orElse(null) : null;
		}

	}

}
