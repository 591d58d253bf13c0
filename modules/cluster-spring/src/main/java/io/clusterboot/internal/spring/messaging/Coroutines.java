package io.clusterboot.internal.spring.messaging;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;

import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.reactive.ReactiveFlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.MethodParameter;

/**
 * Runs the {@code suspend} functions and flows of Kotlin. Loaded only for such a method.
 * Spring's {@code CoroutinesUtils} would replace an argument that is null by the default
 * value of its parameter.
 */
public final class Coroutines {

	private Coroutines() {
	}

	static ReturnTypeAdapter flowAdapter(DeclaredType element) {
		return new ReactorReturnTypeAdapters.FluxAdapter(element) {
			@Override
			Flux<?> toFlux(Object returnValue) {
				return asFlux(returnValue);
			}

			@Override
			Object fromFlux(Flux<Object> elements) {
				return ReactiveFlowKt.asFlow(elements);
			}
		};
	}

	/** Runs a function on the current thread until it ends. An interrupt cancels it. */
	static @Nullable Object runBlocking(Invocation function, @Nullable Object[] arguments) throws InterruptedException {
		Object result = BuildersKt.runBlocking(EmptyCoroutineContext.INSTANCE,
				(scope, continuation) -> start(function, arguments, continuation));
		return (result instanceof Unit) ? null : result;
	}

	/** Returns a mono that runs a function, and cancels it with its subscription. */
	public static Mono<Object> toMono(Invocation function, @Nullable Object[] arguments) {
		return toMono(Dispatchers.getUnconfined(), function, arguments).filter((result) -> !(result instanceof Unit));
	}

	/** Returns the elements of the flow that a function returns. */
	static Flux<Object> toFlux(Invocation function, @Nullable Object[] arguments) {
		return toMono(function, arguments).flatMapMany(Coroutines::asFlux);
	}

	/**
	 * Runs a default method of a client in the context of its caller.
	 * @param arguments the arguments, followed by the continuation of the caller
	 * @return the publisher that the proxy awaits
	 */
	static Object runDefault(Method method, Invocation body, @Nullable Object[] arguments) {
		Continuation<?> caller = (Continuation<?>) Objects.requireNonNull(arguments[arguments.length - 1]);
		Mono<Object> result = toMono(caller.getContext().minusKey(Job.Key), body,
				Arrays.copyOf(arguments, arguments.length - 1));
		return (new MethodParameter(method, -1).getParameterType() == Flow.class)
				? result.flatMapMany(Coroutines::asFlux) : result;
	}

	/**
	 * Suspends the caller of a function until its answer arrives. The answer sees the
	 * Reactor context of the coroutine.
	 * @param arguments the arguments, followed by the continuation of the caller
	 */
	@SuppressWarnings("unchecked")
	public static @Nullable Object await(Mono<Object> answer, ServiceMethod function, @Nullable Object[] arguments) {
		return MonoKt.awaitSingleOrNull(withUnit(answer, function.returnType().valueType()),
				(Continuation<Object>) Objects.requireNonNull(arguments[arguments.length - 1]));
	}

	/** An empty answer is the result of a function that returns nothing. */
	static Mono<Object> withUnit(Mono<Object> answer, DeclaredType type) {
		return (type.rawType() == Unit.class) ? answer.defaultIfEmpty(Unit.INSTANCE) : answer;
	}

	private static Mono<Object> toMono(CoroutineContext context, Invocation function, @Nullable Object[] arguments) {
		return MonoKt.mono(context, (scope, continuation) -> start(function, arguments, continuation));
	}

	private static @Nullable Object start(Invocation function, @Nullable Object[] arguments,
			Continuation<?> continuation) {
		@Nullable Object[] all = Arrays.copyOf(arguments, arguments.length + 1);
		all[arguments.length] = continuation;
		try {
			return function.invoke(all);
		}
		catch (Throwable ex) {
			throw Coroutines.<RuntimeException>unchecked(ex);
		}
	}

	/** Kotlin has no checked exceptions. */
	@SuppressWarnings("unchecked")
	private static <E extends Throwable> RuntimeException unchecked(Throwable failure) throws E {
		throw (E) failure;
	}

	private static Flux<?> asFlux(Object flow) {
		return ReactorFlowKt.asFlux((Flow<?>) flow);
	}

}
