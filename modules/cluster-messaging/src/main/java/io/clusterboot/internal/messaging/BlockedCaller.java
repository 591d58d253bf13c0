package io.clusterboot.internal.messaging;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Lets a thread that waits for an answer run the callback of its own ask. The event loop
 * then wakes this thread, and not a further one that would only decode the answer.
 */
public final class BlockedCaller {

	/**
	 * Completes with the callback, or with null once the thread no longer waits for it.
	 */
	private static final ThreadLocal<@Nullable CompletableFuture<@Nullable Runnable>> CALLBACK = new ThreadLocal<>();

	private BlockedCaller() {
	}

	/**
	 * Makes a call, and waits for the callback of the first ask that it sends. An
	 * interrupt ends the wait, and stays set.
	 * @param call sends the ask, and runs no code of users that may wait for another one
	 * @param <T> the type of the answer
	 * @return the answer, which is incomplete if it needs a further ask
	 */
	public static <T extends @Nullable Object> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> call) {
		CompletableFuture<@Nullable Runnable> callback = new CompletableFuture<>();
		CALLBACK.set(callback);
		try {
			CompletableFuture<T> answer = call.get();
			CompletableFuture<T> unused = answer.whenComplete((value, failure) -> callback.complete(null));
			await(callback);
			return answer;
		}
		finally {
			CALLBACK.set(null);
			callback.complete(null);
			Runnable arrived = callback.join();
			if (arrived != null) {
				arrived.run();
			}
		}
	}

	private static void await(CompletableFuture<?> callback) {
		try {
			callback.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("A callback is never completed with a failure", ex);
		}
	}

	/**
	 * Returns where the callback of an ask runs that the current thread is about to send.
	 * @param otherwise runs it if the thread does not wait for it
	 */
	static Executor claim(Executor otherwise) {
		CompletableFuture<@Nullable Runnable> callback = CALLBACK.get();
		if (callback == null) {
			return otherwise;
		}
		CALLBACK.set(null);
		return (task) -> {
			if (!callback.complete(task)) {
				otherwise.execute(task);
			}
		};
	}

}
