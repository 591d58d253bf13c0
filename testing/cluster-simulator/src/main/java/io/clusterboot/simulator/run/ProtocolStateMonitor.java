package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes of the protocol state of each node and notifies the listeners. It
 * compares the immutable tables of the nodes, because snapshots are too expensive in a
 * large cluster.
 */
final class ProtocolStateMonitor implements SimulationListener {

	private final @Nullable ProtocolState[] known;

	private final List<ProtocolStateListener> all = new ArrayList<>();

	ProtocolStateMonitor(int nodes) {
		this.known = new ProtocolState[nodes];
	}

	void addListener(ProtocolStateListener listener) {
		this.all.add(listener);
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onSettled(SimulatedNode node) {
		look(node, node.protocolState());
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		look(node, null);
	}

	private void look(SimulatedNode node, @Nullable ProtocolState after) {
		ProtocolState before = this.known[node.index()];
		if (isSame(before, after)) {
			return;
		}
		this.known[node.index()] = after;
		this.all.forEach((listener) -> listener.onProtocolStateChanged(node, before, after));
	}

	private static boolean isSame(@Nullable ProtocolState before, @Nullable ProtocolState after) {
		if (before == null || after == null) {
			return before == after;
		}
		return before.tables() == after.tables() && before.self().equals(after.self())
				&& before.clusterId().equals(after.clusterId()) && before.leads() == after.leads()
				&& before.agreement().holds() == after.agreement().holds() && before.verdict().equals(after.verdict());
	}

}
