package io.clusterboot;

/**
 * Thrown when a command names an address that no current member has.
 */
public final class NoSuchMemberException extends ClusterException {

	private final NodeAddress address;

	public NoSuchMemberException(NodeAddress address) {
		super("No member of the cluster is at " + address);
		this.address = address;
	}

	/** Returns the address without a member. */
	public NodeAddress address() {
		return this.address;
	}

}
