package io.clusterboot.entities;

import io.clusterboot.ClusterException;
import io.clusterboot.internal.logging.Printable;

/**
 * An entity has called one that waits for it, or more than 16 entities would wait for
 * each other. That call was not sent. The message names the chain of calls.
 */
public final class EntityCycleException extends ClusterException {

	/**
	 * Creates the exception.
	 * @param message the chain of calls, and what to do
	 */
	public EntityCycleException(String message) {
		super(Printable.of(message));
	}

}
