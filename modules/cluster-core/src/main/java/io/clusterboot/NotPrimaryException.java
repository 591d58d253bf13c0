package io.clusterboot;

/**
 * Thrown when a command needs the primary group and this member belongs to another group.
 */
public final class NotPrimaryException extends ClusterException {

	/**
	 * Creates an exception.
	 * @param message what was refused, and what to do
	 */
	public NotPrimaryException(String message) {
		super(message);
	}

}
