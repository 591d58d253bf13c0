package io.clusterboot.routing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

/**
 * A message to a router, from its first attempt until its outcome.
 *
 * @param <R> the type of the outcome
 */
abstract class PendingSend<R extends @Nullable Object> {

	final CompletableFuture<R> result = new CompletableFuture<>();

	final Router router;

	/** Monotonic ns. */
	private final long begin;

	/** Whether it was in the {@link WaitingRoom}. */
	private volatile boolean waited;

	PendingSend(Router router) {
		this.router = router;
		this.begin = router.environment.clock().getAsLong();
	}

	/** Sends the message; returns false if there is no routee. */
	abstract boolean send();

	/** Does the same after the wait for a routee, unless the message is cancelled. */
	final boolean sendAfterWaiting() {
		this.waited = true;
		return this.result.isDone() || send();
	}

	final long elapsedNanos() {
		return this.router.environment.clock().getAsLong() - this.begin;
	}

	final void end(@Nullable R value, @Nullable Throwable failure) {
		// callbacks of the result must not delay other waiting messages
		Executor executor = this.waited ? this.router.environment.executor() : Runnable::run;
		executor.execute(() -> {
			if (failure == null) {
				this.result.complete(value);
			}
			else {
				this.result.completeExceptionally(RetryDecision.cause(failure));
			}
		});
	}

}
