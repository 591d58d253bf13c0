package io.clusterboot.internal.spring.entities;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.clusterboot.internal.entities.CallChain;
import io.clusterboot.internal.entities.CallChain.Frame;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.ThrowingFunction;

/**
 * The converted outcome of another future. Unlike a dependent stage, it passes its
 * cancellation on.
 */
final class MappedFuture extends CompletableFuture<@Nullable Object> {

	private final Future<?> source;

	private MappedFuture(Future<?> source) {
		this.source = source;
	}

	/**
	 * Converts the outcome of a future.
	 * @param frame the turn that the callbacks of the result continue; null for none
	 * @param scope surrounds those callbacks
	 */
	@SuppressWarnings("FutureReturnValueIgnored") // the result gets each outcome
	static <T extends @Nullable Object> MappedFuture of(CompletableFuture<T> source,
			Function<T, @Nullable Object> values, UnaryOperator<Throwable> failures, CallChain.@Nullable Frame frame,
			ThrowingFunction<Callable<Boolean>, Boolean> scope) {
		MappedFuture result = new MappedFuture(source);
		source.handle((value, failure) -> {
			CallChain.Frame before = CallChain.frame();
			CallChain.setFrame(frame);
			try {
				return scope.applyWithException(
						() -> (failure != null) ? result.completeExceptionally(failures.apply(unwrap(failure)))
								: result.complete(values.apply(value)));
			}
			catch (Throwable ex) {
				return result.completeExceptionally(ex);
			}
			finally {
				CallChain.setFrame(before);
			}
		});
		return result;
	}

	private static Throwable unwrap(Throwable failure) {
		return (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause() : failure;
	}

	@Override
	public boolean cancel(boolean interrupt) {
		boolean cancelled = super.cancel(interrupt);
		this.source.cancel(interrupt);
		return cancelled;
	}

}
