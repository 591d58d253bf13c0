package io.clusterboot.internal.messaging;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Waits for answers.
 */
public final class Answers {

	private Answers() {
	}

	/**
	 * Waits for an answer, and rethrows its failure unchanged. An interrupt cancels the
	 * future.
	 * @param answer the future of the answer
	 * @param <T> its type
	 * @return the answer, null if it is empty
	 * @throws UndeliveredException if there is no answer
	 * @throws HandlerFailedException if the handler failed
	 */
	public static <T> @Nullable T await(CompletableFuture<@Nullable T> answer) {
		try {
			return answer.get();
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof RuntimeException failure) {
				throw failure;
			}
			throw new IllegalStateException(ex.getCause());
		}
		catch (InterruptedException ex) {
			answer.cancel(false);
			Thread.currentThread().interrupt();
			throw new UndeliveredException(Reason.TIMEOUT, "interrupted while waiting for the answer");
		}
	}

}
