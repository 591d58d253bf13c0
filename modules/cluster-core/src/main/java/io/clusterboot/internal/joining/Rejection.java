package io.clusterboot.internal.joining;

/**
 * The reason why a node was rejected.
 */
public enum Rejection {

	/** The other node belongs to a cluster of another name. */
	CLUSTER_NAME,

	/** The ranges of protocol versions do not overlap. */
	PROTOCOL_VERSION,

	/** The node claims the address of the node that it contacts. */
	WRONG_ADDRESS,

	/** A member with the same or a higher incarnation is known at that address. */
	STALE_INCARNATION,

	/** The incarnation is far in the future, so the node's clock is wrong. */
	FUTURE_INCARNATION,

	/** The contacted node is not in a cluster yet. */
	NOT_A_MEMBER_YET,

	/** The contacted node is shutting down. */
	SHUTTING_DOWN,

	/** The cluster has reached its maximum size. */
	TOO_MANY_MEMBERS,

	/** The other node is in a cluster of the same name with another id. */
	FOREIGN_CLUSTER,

	/** The address belongs to another incarnation than the one that was dialled. */
	WRONG_INCARNATION,

	/** The dialling node was removed from the cluster. */
	REMOVED,

	/** The dialling node is not known as a member. */
	UNKNOWN_MEMBER,

	/** The certificate of the node does not name the host that the node claims. */
	CERTIFICATE,

	/** The request could not be read. */
	MALFORMED,

	/** The other node uses another database. */
	OTHER_DATABASE;

	/**
	 * Returns whether a later attempt may succeed without a change of settings.
	 * @return true if the rejecting node is starting, stopping or has been restarted
	 */
	public boolean isTemporary() {
		return this == NOT_A_MEMBER_YET || this == SHUTTING_DOWN || this == WRONG_INCARNATION;
	}

}
