package io.clusterboot.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 7: WEAKLY_UP is written only without agreement and never over UP. UP, EXITING
 * and removals are first written by the leader.
 */
final class LeaderActionInvariant implements SimulationListener {

	/** The members that each leader announced to change in its present turn. */
	private final Map<SimulatedNode, Set<NodeId>> announced = new HashMap<>();

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onLeaderActions(SimulatedNode node, ProtocolState protocolState, LeaderActions actions) {
		NodeId leader = Leader.candidate(protocolState.tables().members(), protocolState.verdict().unreachable());
		boolean badLink = protocolState.tables().row(protocolState.self()).subjects().containsKey(leader);
		if (!protocolState.self().equals(leader) && !badLink) {
			throw new InvariantViolation(7, protocolState.self() + " acts, but " + leader + " should lead");
		}
		boolean agreed = protocolState.agreement().holds();
		Set<NodeId> ids = this.announced.computeIfAbsent(node, (key) -> new HashSet<>());
		for (MemberRecord update : actions.updates()) {
			MemberRecord before = protocolState.tables().members().get(update.id());
			boolean weak = update.status() == MemberStatus.WEAKLY_UP;
			if (weak == agreed) {
				throw new InvariantViolation(7, protocolState.self() + " writes " + update
						+ (agreed ? " although there is agreement" : " without agreement"));
			}
			if (weak && (before == null || before.status() != MemberStatus.JOINING)) {
				throw new InvariantViolation(7, protocolState.self() + " writes " + update + " over " + before);
			}
			ids.add(update.id());
		}
		if (!actions.removed().isEmpty() && !agreed) {
			throw new InvariantViolation(7,
					protocolState.self() + " removes " + actions.removed() + " without agreement");
		}
		ids.addAll(actions.removed());
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		if (!own || before == Tables.EMPTY) {
			return;
		}
		Set<NodeId> ids = this.announced.getOrDefault(node, Set.of());
		MemberTableDiff.compare(before, after, (earlier, record) -> {
			if (isLeaders(earlier, record) && !ids.contains(record.id())) {
				throw new InvariantViolation(7, node.id() + " wrote " + record + " and is not the leader");
			}
		}, (record) -> {
			MemberRecord next = after.members().at(record.id().address());
			boolean outlived = next != null && next.id().incarnation() > record.id().incarnation();
			if (!outlived && !ids.contains(record.id())) {
				throw new InvariantViolation(7, node.id() + " removed " + record + " and is not the leader");
			}
		});
	}

	private static boolean isLeaders(@Nullable MemberRecord earlier, MemberRecord record) {
		boolean rises = earlier == null || earlier.status() != record.status();
		return rises && (record.status() == MemberStatus.UP || record.status() == MemberStatus.WEAKLY_UP
				|| record.status() == MemberStatus.EXITING);
	}

	@Override
	public void onSettled(SimulatedNode node) {
		this.announced.remove(node);
	}

}
