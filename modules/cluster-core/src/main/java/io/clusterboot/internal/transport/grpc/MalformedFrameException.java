package io.clusterboot.internal.transport.grpc;

/**
 * Thrown when received bytes violate the protocol or a limit. It is a checked exception,
 * so that every decoder handles it. The message does not quote the received bytes.
 */
final class MalformedFrameException extends Exception {

	MalformedFrameException(String message) {
		super(message);
	}

	MalformedFrameException(String message, Throwable cause) {
		super(message, cause);
	}

}
