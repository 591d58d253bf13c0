package io.clusterboot.internal.joining;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;

/**
 * Describes a group to another one, so that both decide in the same way which of them
 * continues.
 *
 * @param clusterId its cluster
 * @param primary whether it is the primary group
 * @param established whether any of its members has been UP
 * @param size how many reachable members it has
 * @param lowest the reachable member with the lowest id
 */
public record GroupSummary(ClusterId clusterId, boolean primary, boolean established, int size, NodeId lowest) {

	/**
	 * Returns whether the members of this group join the other one. The group that
	 * continues is, in this order: the primary one, one with members that have been UP,
	 * the larger one, the one with the lower cluster id, the one with the lowest member.
	 * @param other the other group
	 * @return true if this group gives way to the other one
	 */
	public boolean yieldsTo(GroupSummary other) {
		if (this.primary != other.primary) {
			return other.primary;
		}
		if (this.established != other.established) {
			return other.established;
		}
		if (this.size != other.size) {
			return this.size < other.size;
		}
		int byCluster = this.clusterId.compareTo(other.clusterId);
		return (byCluster != 0) ? byCluster > 0 : this.lowest.compareTo(other.lowest) > 0;
	}

	/**
	 * Returns the summary that a joining member sends. It has not observed the other
	 * members yet, and they may have removed the one that admitted it. Therefore it
	 * counts only itself.
	 * @param self the joining member
	 * @return the summary
	 */
	public GroupSummary sentByJoining(NodeId self) {
		return new GroupSummary(this.clusterId, false, this.established, 1, self);
	}

}
