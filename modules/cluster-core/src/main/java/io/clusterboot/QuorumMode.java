package io.clusterboot;

/**
 * Determines whose votes make a group of members the primary group.
 */
public enum QuorumMode {

	/** The seed nodes vote: more than half of them make a group primary. */
	SEEDS,

	/**
	 * The seed nodes and a {@link LeaseStore} vote: any seed node together with the store
	 * makes a group primary, as do all seed nodes without the store. Without seed nodes,
	 * or with all of them on loopback, the store is the only voter.
	 */
	WITNESS,

	/** There is no vote: every group is primary, even when the cluster is split. */
	NONE

}
