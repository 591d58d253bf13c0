package io.clusterboot.internal.node;

import java.util.Set;

import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.state.Tables;

/**
 * Is notified of each protocol step of a member, so that a simulation can compare it with
 * the state of all nodes. All calls come from the thread of the node while it handles an
 * input. A listener must not call the node.
 */
public interface ProtocolListener {

	/** Ignores all steps. */
	ProtocolListener NONE = new ProtocolListener() {

	};

	/**
	 * The tables have changed.
	 * @param before the previous tables
	 * @param after the current tables
	 * @param own whether the node itself made the change
	 */
	default void onTablesChanged(Tables before, Tables after, boolean own) {
	}

	/**
	 * The node is about to act as the leader.
	 * @param protocolState its state
	 * @param actions its decisions
	 */
	default void onLeaderActions(ProtocolState protocolState, LeaderActions actions) {
	}

	/**
	 * The node is about to declare members DOWN.
	 * @param self the node
	 * @param down the members
	 */
	default void onDowning(NodeId self, Set<NodeId> down) {
	}

}
