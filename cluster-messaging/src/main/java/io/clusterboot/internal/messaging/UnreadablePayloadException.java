package io.clusterboot.internal.messaging;

/**
 * Thrown by a handler that decodes a part of its payload itself, before it has run the
 * method of the application. {@link Handlers} rejects the message as not handled.
 */
public final class UnreadablePayloadException extends RuntimeException {

	public UnreadablePayloadException(String message, Throwable cause) {
		super(message, cause);
	}

}
