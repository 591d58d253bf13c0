package io.clusterboot.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 8: the {@code upNumber} of a member does not change once all members know it.
 * All nodes therefore order members by age in the same way.
 */
final class UpNumberInvariant implements SimulationListener {

	private final Map<NodeId, Integer> settledNumbers = new HashMap<>();

	/** The nodes that were removed somewhere. Other members ignore their changes. */
	private final Set<NodeId> removed = new HashSet<>();

	private @Nullable Fingerprint last;

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onSettled(SimulatedNode node) {
		ProtocolState protocolState = node.protocolState();
		if (protocolState == null || !protocolState.seen().isComplete()
				|| protocolState.tables().members().fingerprint().equals(this.last)) {
			return;
		}
		this.last = protocolState.tables().members().fingerprint();
		for (MemberRecord record : protocolState.tables().members().live()) {
			if (record.upNumber() > 0 && !this.settledNumbers.containsKey(record.id())
					&& isKnownToAll(node.cluster(), protocolState.clusterId(), record)) {
				this.settledNumbers.put(record.id(), record.upNumber());
			}
		}
	}

	/**
	 * Returns whether all nodes of the cluster agree on the number. A member whose only
	 * contact was downed may still have a different number.
	 */
	private static boolean isKnownToAll(SimulatedCluster cluster, ClusterId clusterId, MemberRecord record) {
		for (SimulatedNode node : cluster.nodes()) {
			ProtocolState protocolState = node.protocolState();
			MemberRecord theirs = (protocolState != null && protocolState.clusterId().equals(clusterId))
					? protocolState.tables().members().get(record.id()) : null;
			if (theirs != null && theirs.upNumber() != record.upNumber()) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Returns whether a node that considers {@code by} a member still knows the number.
	 * Otherwise a leader may assign another one, for example after a long pause or if it
	 * does not know of its removal.
	 */
	private static boolean isStillKnown(SimulatedNode by, NodeId id, int number) {
		return by.cluster().nodes().stream().anyMatch((node) -> {
			ProtocolState protocolState = node.protocolState();
			MemberRecord record = (protocolState != null) ? protocolState.tables().members().get(id) : null;
			return protocolState != null && record != null && record.upNumber() == number
					&& protocolState.tables().members().indexOf(by.id()) >= 0;
		});
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		MemberTableDiff.compare(before, after, (earlier, record) -> {
			Integer known = this.settledNumbers.get(record.id());
			boolean isMember = !this.removed.contains(node.id());
			if (isMember && known != null && record.upNumber() > 0 && record.upNumber() != known
					&& isStillKnown(node, record.id(), known)) {
				throw new InvariantViolation(8, "all members knew " + record.id() + " with upNumber " + known + ", now "
						+ node.id() + " has " + record);
			}
		}, (record) -> this.removed.add(record.id()));
	}

}
