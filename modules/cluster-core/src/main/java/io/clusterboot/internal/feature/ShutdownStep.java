package io.clusterboot.internal.feature;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;

/**
 * What a feature does when its node goes out of service. The steps of one stage run at
 * the same time.
 *
 * @param stage the stage of the step
 * @param action starts the step, and returns its end. It may be called several times,
 * because a drained node also shuts down
 * @param onFailure called if a shutdown continues without the step, with a
 * {@link java.util.concurrent.TimeoutException} if the step takes too long
 */
public record ShutdownStep(ShutdownStage stage, Supplier<CompletableFuture<Void>> action,
		Consumer<Throwable> onFailure) {

	public static void warnFailed(Throwable failure) {
		Loggers.MEMBERSHIP.warn("Could not shut this member down gracefully. Stop its process", failure);
	}

	/** Returns a copy, so that a timeout does not complete the future of the action. */
	public CompletableFuture<Void> start() {
		try {
			return this.action.get().copy();
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

}
