package io.clusterboot.spring.observation;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;

/**
 * Names failures for {@link ClusterMessageObservation.LowCardinalityKeyNames#FAILURE}.
 */
final class FailureNames {

	private FailureNames() {
	}

	static String of(@Nullable Throwable failure) {
		if (failure == null) {
			return "none";
		}
		if (failure instanceof UndeliveredException undelivered) {
			return undelivered.reason().name();
		}
		return (failure instanceof HandlerFailedException handler) ? handler.failureType()
				: failure.getClass().getSimpleName();
	}

}
