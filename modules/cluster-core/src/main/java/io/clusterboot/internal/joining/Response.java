package io.clusterboot.internal.joining;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;

/**
 * An answer to a {@link Request}.
 */
public sealed interface Response {

	/**
	 * The answering node is a member of a group.
	 *
	 * @param summary the group of the answering node
	 * @param self the answering node
	 * @param knowsRequester whether the requesting node is a member of this group
	 */
	record Clustered(GroupSummary summary, NodeId self, boolean knowsRequester) implements Response {
	}

	/**
	 * The answering node is not a member yet.
	 *
	 * @param self the answering node
	 * @param waited how long it has been looking for a group, in ms
	 */
	record Starting(NodeId self, long waited) implements Response {
	}

	/**
	 * The requesting node is admitted and JOINING.
	 *
	 * @param clusterId the cluster
	 * @param state the full state, the joining node included
	 */
	record Welcome(ClusterId clusterId, Delta state) implements Response {
	}

	/**
	 * The request is rejected.
	 *
	 * @param reason the reason
	 * @param message the reason as text, including what to do
	 * @param highestIncarnation for {@link Rejection#STALE_INCARNATION} the highest known
	 * incarnation at the address, otherwise 0
	 */
	record Rejected(Rejection reason, String message, long highestIncarnation) implements Response {
	}

}
