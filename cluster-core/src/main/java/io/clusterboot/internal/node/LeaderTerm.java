package io.clusterboot.internal.node;

/**
 * A time during which a node is the only leader of its cluster. Another node can become
 * the leader only after {@link #until}, unless this node gives up its votes before. Times
 * are monotonic ms.
 *
 * @param number the first fencing token of the term, which is higher than all tokens of
 * former leaders
 * @param since when a majority of the voters had seen that the node is the leader;
 * {@link Long#MAX_VALUE} before that
 * @param until until when the node leads, even if it receives no further vote;
 * {@link Long#MAX_VALUE} if it needs no votes
 * @param renewedAt when the node last requested votes that a majority granted;
 * {@link Long#MAX_VALUE} if it needs no votes
 * @param first whether the cluster has never had another leader
 */
public record LeaderTerm(long number, long since, long until, long renewedAt, boolean first) {

	/** Whether a majority of the voters has seen that the node is the leader. */
	public boolean isAcknowledged() {
		return this.since != Long.MAX_VALUE;
	}

}
