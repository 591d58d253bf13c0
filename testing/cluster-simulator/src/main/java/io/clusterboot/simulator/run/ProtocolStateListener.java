package io.clusterboot.simulator.run;

import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.jspecify.annotations.Nullable;

/**
 * Is notified when the protocol state of a node changes.
 */
@FunctionalInterface
interface ProtocolStateListener {

	/**
	 * Handles a change.
	 * @param node the node
	 * @param before the previous state, or null if the node was in no cluster
	 * @param after the new state, or null if the node is in no cluster
	 */
	void onProtocolStateChanged(SimulatedNode node, @Nullable ProtocolState before, @Nullable ProtocolState after);

}
