package io.clusterboot;

/**
 * Thrown when a command needs a cluster and this node is not a member of one: it has not
 * joined yet, or its membership has ended.
 */
public final class NotMemberException extends ClusterException {

	/**
	 * Creates the exception.
	 * @param message why this node is not a member
	 */
	public NotMemberException(String message) {
		super(message);
	}

}
