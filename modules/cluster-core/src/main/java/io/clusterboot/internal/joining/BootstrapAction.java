package io.clusterboot.internal.joining;

import io.clusterboot.NodeAddress;

/**
 * An action that {@link Bootstrap} requests.
 */
public sealed interface BootstrapAction {

	/**
	 * Ask a node whether it is in a cluster.
	 *
	 * @param seed the address of the node
	 */
	record Query(NodeAddress seed) implements BootstrapAction {
	}

	/**
	 * Send a join request to a member.
	 *
	 * @param contact the address of the member
	 */
	record JoinAt(NodeAddress contact) implements BootstrapAction {
	}

	/** Form a new cluster. */
	record Form() implements BootstrapAction {
	}

	/**
	 * Give up, as the join timeout has expired.
	 *
	 * @param reason the reason as text
	 */
	record GiveUp(String reason) implements BootstrapAction {
	}

}
