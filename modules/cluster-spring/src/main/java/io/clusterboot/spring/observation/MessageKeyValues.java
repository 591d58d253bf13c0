package io.clusterboot.spring.observation;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.observation.ClusterMessageObservation.LowCardinalityKeyNames;
import io.micrometer.common.KeyValues;
import org.jspecify.annotations.Nullable;

/** The values of the {@link LowCardinalityKeyNames}, for senders and handlers. */
final class MessageKeyValues {

	private MessageKeyValues() {
	}

	static KeyValues of(String handler, String type, @Nullable Throwable failure) {
		// sorted by key, which saves sorting them
		return KeyValues.of(LowCardinalityKeyNames.FAILURE.withValue(nameOf(failure)),
				LowCardinalityKeyNames.HANDLER.withValue(handler), LowCardinalityKeyNames.TYPE.withValue(type));
	}

	private static String nameOf(@Nullable Throwable failure) {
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
