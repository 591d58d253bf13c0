package io.clusterboot.internal.joining;

import java.util.Map;
import java.util.SortedSet;

import io.clusterboot.ClusterId;
import io.clusterboot.GroupSettings;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A request to another node outside a link. Each has one {@link Response}.
 */
public sealed interface Request {

	/**
	 * Returns the greeting of the requesting node.
	 * @return the greeting
	 */
	Greeting from();

	/**
	 * Asks whether a node is a member of a group. A query from a member is also an
	 * invitation. The answer is Clustered, Starting or Rejected.
	 *
	 * @param from the requesting node
	 * @param summary its group; null if it is in none
	 * @param lateWrite whether a node that has left may have changed cached data
	 */
	record Query(Greeting from, @Nullable GroupSummary summary, boolean lateWrite) implements Request {

		public Query(Greeting from, @Nullable GroupSummary summary) {
			this(from, summary, false);
		}
	}

	/**
	 * Asks to join a cluster. The answer is Welcome or Rejected. The request names the
	 * cluster and the incarnation of the contact, so that a delayed or repeated request
	 * to a later one has no effect.
	 *
	 * @param from the joining node
	 * @param clusterId the cluster
	 * @param contact the member that receives the request
	 * @param roles the roles of the joining node
	 * @param appVersion the version of its application, may be empty
	 * @param metadata its metadata
	 * @param wanted its configured settings
	 */
	record Join(Greeting from, ClusterId clusterId, NodeId contact, SortedSet<String> roles, String appVersion,
			Map<String, String> metadata, GroupSettings wanted) implements Request {

		/**
		 * Creates a request.
		 */
		public Join {
			metadata = Map.copyOf(metadata);
		}
	}

}
