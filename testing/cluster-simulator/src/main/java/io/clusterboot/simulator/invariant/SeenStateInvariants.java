package io.clusterboot.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Invariants 5 and 6: a node that is marked as having seen a state really had it, and a
 * leader acts only on a state that all required members had.
 */
final class SeenStateInvariants implements SimulationListener {

	/** The nodes that had each state. */
	private final Map<Fingerprint, Set<NodeId>> had = new HashMap<>();

	private final Map<SimulatedNode, SeenSet> checked = new HashMap<>();

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		this.had.computeIfAbsent(after.members().fingerprint(), (key) -> new HashSet<>()).add(node.id());
	}

	@Override
	public void onSettled(SimulatedNode node) {
		ProtocolState protocolState = node.protocolState();
		SeenSet before = (protocolState != null) ? this.checked.put(node, protocolState.seen()) : null;
		if (protocolState == null || before == protocolState.seen()) {
			return;
		}
		List<MemberRecord> live = protocolState.tables().members().live();
		if (!protocolState.seen().fingerprint().equals(protocolState.tables().members().fingerprint())) {
			return;
		}
		Set<NodeId> had = hadIt(protocolState);
		// skip the nodes that were checked before
		SeenSet checked = (before != null && before.fingerprint().equals(protocolState.seen().fingerprint())) ? before
				: SeenSet.received(protocolState.seen().fingerprint(), new long[0]);
		for (int i = 0; i < live.size(); i++) {
			boolean isNew = protocolState.seen().contains(i) && !checked.contains(i);
			if (isNew && !had.contains(live.get(i).id())) {
				throw new InvariantViolation(5, protocolState.self() + " marks " + live.get(i).id()
						+ " as having seen a state that it never had");
			}
		}
	}

	@Override
	public void onLeaderActions(SimulatedNode node, ProtocolState protocolState, LeaderActions actions) {
		if (!protocolState.agreement().holds()) {
			return;
		}
		Set<NodeId> had = hadIt(protocolState);
		MemberTable members = protocolState.tables().members();
		for (MemberRecord record : members.live()) {
			boolean counts = record.isFullMember() && !protocolState.verdict().unreachable().contains(record.id());
			if (counts && !had.contains(record.id())) {
				throw new InvariantViolation(6,
						protocolState.self() + " acts on a state that " + record.id() + " never had");
			}
		}
		Predicate<NodeAddress> sawIt = (voter) -> {
			MemberRecord record = members.at(voter);
			return record != null && had.contains(record.id());
		};
		if (!members.group().isMajority(sawIt, members::hasFullMember, node.hasWitness())) {
			throw new InvariantViolation(6, protocolState.self() + " acts on a state that no majority of "
					+ members.group().voters() + " ever had");
		}
	}

	private Set<NodeId> hadIt(ProtocolState protocolState) {
		return this.had.getOrDefault(protocolState.tables().members().fingerprint(), Set.of());
	}

}
