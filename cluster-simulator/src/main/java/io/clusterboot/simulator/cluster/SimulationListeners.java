package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Forwards notifications to all listeners of a cluster.
 */
final class SimulationListeners implements SimulationListener {

	private final List<SimulationListener> all = new ArrayList<>();

	private boolean wantsSnapshots;

	private boolean wantsMessages;

	void add(SimulationListener listener) {
		this.all.add(listener);
		this.wantsSnapshots |= listener.wantsSnapshots();
		this.wantsMessages |= listener.wantsMessages();
	}

	boolean isEmpty() {
		return this.all.isEmpty();
	}

	@Override
	public boolean wantsSnapshots() {
		return this.wantsSnapshots;
	}

	@Override
	public boolean wantsMessages() {
		return this.wantsMessages;
	}

	@Override
	public void onMessageSent(SimulatedNode from, SimulatedNode to, Output.Network output) {
		this.all.forEach((listener) -> listener.onMessageSent(from, to, output));
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.all.forEach((listener) -> listener.onStarted(node));
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		this.all.forEach((listener) -> listener.onEnded(node, end));
	}

	@Override
	public void onResumed(SimulatedNode node) {
		this.all.forEach((listener) -> listener.onResumed(node));
	}

	@Override
	public void onStatePublished(SimulatedNode node, @Nullable ClusterState before, ClusterState after) {
		this.all.forEach((listener) -> listener.onStatePublished(node, before, after));
	}

	@Override
	public void onNotice(SimulatedNode node, Output.Notice notice) {
		this.all.forEach((listener) -> listener.onNotice(node, notice));
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		this.all.forEach((listener) -> listener.onTablesChanged(node, before, after, own));
	}

	@Override
	public void onLeaderActions(SimulatedNode node, ProtocolState protocolState, LeaderActions actions) {
		this.all.forEach((listener) -> listener.onLeaderActions(node, protocolState, actions));
	}

	@Override
	public void onDowning(SimulatedNode node, Set<NodeId> down) {
		this.all.forEach((listener) -> listener.onDowning(node, down));
	}

	@Override
	public void onSettled(SimulatedNode node) {
		for (SimulationListener listener : this.all) {
			listener.onSettled(node);
		}
	}

	@Override
	public void onDisturbance(String what) {
		this.all.forEach((listener) -> listener.onDisturbance(what));
	}

	@Override
	public void onDownCommand(SimulatedNode node, long incarnation) {
		this.all.forEach((listener) -> listener.onDownCommand(node, incarnation));
	}

}
