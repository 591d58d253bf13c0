package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.Answers;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Adapts the return type of a method to the single answer that travels between members.
 * Supports plain and optional values, futures and the publishers of Reactor.
 */
public class ReturnTypeAdapter {

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("reactor.core.publisher.Mono",
			ReturnTypeAdapter.class.getClassLoader());

	private final DeclaredType valueType;

	ReturnTypeAdapter(DeclaredType valueType) {
		this.valueType = valueType;
	}

	static ReturnTypeAdapter forType(DeclaredType type) {
		if (CompletionStage.class.isAssignableFrom(type.rawType())) {
			return new ReturnTypeAdapter(type.content());
		}
		if (type.rawType() == Optional.class) {
			return new OptionalAdapter(type.content());
		}
		ReturnTypeAdapter reactor = REACTOR_PRESENT ? ReactorReturnTypeAdapters.forType(type) : null;
		return (reactor != null) ? reactor : forValue(type);
	}

	/** Returns the adapter for a type that is the answer itself. */
	static ReturnTypeAdapter forValue(DeclaredType type) {
		return new BlockingAdapter(type);
	}

	/** Returns the type of the value, or of each element of a stream. */
	DeclaredType valueType() {
		return this.valueType;
	}

	/** Whether the method returns many elements. */
	public boolean isStream() {
		return false;
	}

	/** Whether the caller waits for the answer. */
	boolean isBlocking() {
		return false;
	}

	/** Returns the type of what {@link #toAnswer} yields. */
	Type answerType() {
		return this.valueType.resolved();
	}

	/**
	 * Creates the return value of a client method.
	 * @param call calls another member, each time it is invoked
	 */
	public @Nullable Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
		return call.get();
	}

	/**
	 * Converts the return value of a handler method to the answer, or to a stage that
	 * completes with it.
	 */
	public @Nullable Object toAnswer(@Nullable Object returnValue) {
		return returnValue;
	}

	/** Blocks the caller until the answer arrives. */
	private static class BlockingAdapter extends ReturnTypeAdapter {

		private BlockingAdapter(DeclaredType valueType) {
			super(valueType);
		}

		@Override
		boolean isBlocking() {
			return true;
		}

		@Override
		public @Nullable Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
			return Answers.await(call.get());
		}

	}

	/** An empty {@link Optional} travels as an empty answer. */
	private static final class OptionalAdapter extends BlockingAdapter {

		private OptionalAdapter(DeclaredType valueType) {
			super(valueType);
		}

		@Override
		public Object toReturnValue(Supplier<CompletableFuture<@Nullable Object>> call) {
			return Optional.ofNullable(super.toReturnValue(call));
		}

		@Override
		public @Nullable Object toAnswer(@Nullable Object returnValue) {
			return (returnValue instanceof Optional<?> optional) ? optional.orElse(null) : null;
		}

	}

}
