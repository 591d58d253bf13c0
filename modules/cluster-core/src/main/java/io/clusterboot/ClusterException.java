package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * The superclass of all exceptions that the cluster throws, or completes a future with.
 */
public abstract class ClusterException extends RuntimeException {

	protected ClusterException(String message) {
		super(message);
	}

	protected ClusterException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
