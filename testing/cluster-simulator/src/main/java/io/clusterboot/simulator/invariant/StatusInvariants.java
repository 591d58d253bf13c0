package io.clusterboot.simulator.invariant;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariants 1 and 2: a status never moves backwards, only legal transitions are written,
 * and a removed member never returns.
 */
final class StatusInvariants implements SimulationListener {

	private static final Map<MemberStatus, Set<MemberStatus>> EDGES = edges();

	private final Map<NodeId, Set<NodeId>> removed = new HashMap<>();

	private static Map<MemberStatus, Set<MemberStatus>> edges() {
		Map<MemberStatus, Set<MemberStatus>> edges = new EnumMap<>(MemberStatus.class);
		edges.put(MemberStatus.JOINING,
				EnumSet.of(MemberStatus.WEAKLY_UP, MemberStatus.UP, MemberStatus.LEAVING, MemberStatus.DOWN));
		edges.put(MemberStatus.WEAKLY_UP, EnumSet.of(MemberStatus.UP, MemberStatus.LEAVING, MemberStatus.DOWN));
		edges.put(MemberStatus.UP, EnumSet.of(MemberStatus.LEAVING, MemberStatus.DOWN));
		edges.put(MemberStatus.LEAVING, EnumSet.of(MemberStatus.EXITING, MemberStatus.DOWN));
		edges.put(MemberStatus.EXITING, EnumSet.of(MemberStatus.DOWN));
		edges.put(MemberStatus.DOWN, EnumSet.noneOf(MemberStatus.class));
		return edges;
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		boolean entered = before == Tables.EMPTY;
		if (entered) {
			this.removed.put(node.id(), new HashSet<>());
		}
		Set<NodeId> gone = this.removed.computeIfAbsent(node.id(), (key) -> new HashSet<>());
		MemberTableDiff.compare(before, after, (earlier, record) -> {
			if (gone.contains(record.id())) {
				throw new InvariantViolation(2, record + " was removed at " + node.id() + " and came back");
			}
			check(node, earlier, record, own && !entered);
		}, (record) -> gone.add(record.id()));
	}

	private static void check(SimulatedNode node, @Nullable MemberRecord earlier, MemberRecord record, boolean own) {
		if (earlier == null) {
			if (own && record.status() != MemberStatus.JOINING) {
				throw new InvariantViolation(1, node.id() + " admits " + record);
			}
			return;
		}
		if (record.status().compareTo(earlier.status()) < 0) {
			throw new InvariantViolation(1, "at " + node.id() + " " + earlier + " became " + record);
		}
		boolean legal = record.status() == earlier.status()
				|| EDGES.getOrDefault(earlier.status(), Set.of()).contains(record.status());
		if (own && !legal) {
			throw new InvariantViolation(1, node.id() + " wrote " + record + " over " + earlier);
		}
	}

}
