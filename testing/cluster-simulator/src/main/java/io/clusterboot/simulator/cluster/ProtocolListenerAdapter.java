package io.clusterboot.simulator.cluster;

import java.util.Set;

import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.node.ProtocolListener;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.Tables;

/**
 * Forwards the notifications of one node's protocol to the listeners of the cluster.
 *
 * @param node the node
 * @param listeners the listeners
 */
record ProtocolListenerAdapter(SimulatedNode node, SimulationListeners listeners) implements ProtocolListener {

	static ProtocolListener of(SimulatedNode node, SimulationListeners listeners) {
		return listeners.isEmpty() ? ProtocolListener.NONE : new ProtocolListenerAdapter(node, listeners);
	}

	@Override
	public void onTablesChanged(Tables before, Tables after, boolean own) {
		this.listeners.forEach((listener) -> listener.onTablesChanged(this.node, before, after, own));
	}

	@Override
	public void onLeaderActions(ProtocolState protocolState, LeaderActions actions) {
		this.listeners.forEach((listener) -> listener.onLeaderActions(this.node, protocolState, actions));
	}

	@Override
	public void onDowning(NodeId self, Set<NodeId> down) {
		this.listeners.forEach((listener) -> listener.onDowning(this.node, down));
	}

}
