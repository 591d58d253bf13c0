package io.clusterboot.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Invariant 12: a member list never contains members of two clusters, and a cluster id is
 * created only once.
 */
final class ClusterIdInvariant implements SimulationListener {

	private final Map<NodeId, ClusterId> clusterOf = new HashMap<>();

	private final Set<ClusterId> created = new HashSet<>();

	private final Map<SimulatedNode, NodeId> incarnations = new HashMap<>();

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onSettled(SimulatedNode node) {
		ProtocolState protocolState = node.protocolState();
		if (protocolState == null || protocolState.self().equals(this.incarnations.put(node, protocolState.self()))) {
			return;
		}
		this.clusterOf.put(protocolState.self(), protocolState.clusterId());
		if (protocolState.tables().members().size() == 1 && !this.created.add(protocolState.clusterId())) {
			throw new InvariantViolation(12,
					protocolState.clusterId() + " was created again by " + protocolState.self());
		}
		protocolState.tables().members().live().forEach((record) -> check(protocolState, record));
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		ProtocolState protocolState = node.protocolState();
		if (protocolState != null) {
			MemberTableDiff.compare(before, after, (earlier, record) -> check(protocolState, record), (gone) -> {
			});
		}
	}

	private void check(ProtocolState protocolState, MemberRecord record) {
		ClusterId theirs = this.clusterOf.get(record.id());
		if (theirs != null && !theirs.equals(protocolState.clusterId())) {
			throw new InvariantViolation(12, protocolState.self() + " of " + protocolState.clusterId() + " lists "
					+ record.id() + " of " + theirs);
		}
	}

}
