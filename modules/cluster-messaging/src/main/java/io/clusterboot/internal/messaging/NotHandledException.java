package io.clusterboot.internal.messaging;

import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a handler of this library before it has run the method of the application.
 * {@link Handlers} rejects the message as not handled.
 */
public final class NotHandledException extends RuntimeException {

	private final Reason reason;

	public NotHandledException(Reason reason, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.reason = reason;
	}

	Reason reason() {
		return this.reason;
	}

}
