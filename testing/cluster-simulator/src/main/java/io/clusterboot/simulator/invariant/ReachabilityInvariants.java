package io.clusterboot.simulator.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Invariants 9 and 15: only the observer changes its row, a member is unreachable only if
 * an observer that is not DOWN reports it, and a node that was paused reports no other
 * member until it has received messages for a while.
 */
final class ReachabilityInvariants implements SimulationListener {

	/**
	 * The time after a pause in which a node must not report others: one heartbeat
	 * interval.
	 */
	private static final long QUIET_TIME_MS = 1000;

	/** The tolerance for the drift of the node's clock and for rounding to ms. */
	private static final long CLOCK_TOLERANCE_MS = 2;

	/** The longest pause that is normal on a busy machine. */
	private static final long TOLERATED_PAUSE_MS = 300;

	private final Map<NodeId, Map<Long, ObservationRow>> written = new HashMap<>();

	/**
	 * The time at which paused incarnations were resumed, and the members that they knew.
	 */
	private final Map<NodeId, Resumption> resumptions = new HashMap<>();

	private final Map<SimulatedNode, Verdict> verdicts = new HashMap<>();

	private final Map<SimulatedNode, Long> lastTurn = new HashMap<>();

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onResumed(SimulatedNode node) {
		long stopped = node.cluster().now() - this.lastTurn.getOrDefault(node, node.cluster().now());
		boolean doubts = node.settings().failureDetector().localHealth();
		ProtocolState protocolState = node.protocolState();
		if (doubts && stopped > TOLERATED_PAUSE_MS + QUIET_TIME_MS && protocolState != null) {
			this.resumptions.put(node.id(), new Resumption(node.cluster().now(), protocolState.tables().members()));
		}
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		List<ObservationRow> rows = after.rows();
		for (ObservationRow row : rows) {
			ObservationRow earlier = before.row(row.observer());
			if (row == earlier || row.equals(earlier)) {
				continue;
			}
			if (row.version() <= earlier.version()) {
				throw new InvariantViolation(9, "at " + node.id() + " " + earlier + " became " + row);
			}
			if (own && before != Tables.EMPTY) {
				onWrittenRow(node, before, row);
			}
			else {
				onReceivedRow(node, row);
			}
		}
	}

	private void onWrittenRow(SimulatedNode node, Tables before, ObservationRow row) {
		if (!row.observer().equals(node.id())) {
			throw new InvariantViolation(9, node.id() + " wrote " + row);
		}
		this.written.computeIfAbsent(row.observer(), (key) -> new HashMap<>()).put(row.version(), row);
		Resumption resumption = this.resumptions.get(row.observer());
		if (resumption == null || node.cluster().now() - resumption.at() >= QUIET_TIME_MS - CLOCK_TOLERANCE_MS) {
			return;
		}
		for (NodeId subject : row.subjects().keySet()) {
			boolean known = before.rows().stream().anyMatch((other) -> other.accuses(subject));
			if (row.accuses(subject) && !known && resumption.members().get(subject) != null) {
				throw new InvariantViolation(15, node.id() + " was resumed " + (node.cluster().now() - resumption.at())
						+ " ms ago and reports " + subject + " as unreachable");
			}
		}
	}

	private void onReceivedRow(SimulatedNode node, ObservationRow row) {
		ObservationRow original = this.written.getOrDefault(row.observer(), Map.of()).get(row.version());
		if (original == null || !original.equals(row)) {
			throw new InvariantViolation(9, node.id() + " has " + row + ", but its observer wrote " + original);
		}
	}

	@Override
	public void onSettled(SimulatedNode node) {
		this.lastTurn.put(node, node.cluster().now());
		ProtocolState protocolState = node.protocolState();
		if (protocolState == null || this.verdicts.put(node, protocolState.verdict()) == protocolState.verdict()) {
			return;
		}
		for (NodeId subject : protocolState.verdict().unreachable()) {
			boolean reported = protocolState.tables()
				.rows()
				.stream()
				.anyMatch((row) -> row.accuses(subject) && counts(protocolState, row.observer()));
			if (!reported) {
				throw new InvariantViolation(9, protocolState.self() + " considers " + subject
						+ " unreachable, but no valid observer reports it");
			}
		}
	}

	private static boolean counts(ProtocolState protocolState, NodeId observer) {
		MemberRecord record = protocolState.tables().members().get(observer);
		return record != null && record.status() != MemberStatus.DOWN;
	}

	/**
	 * The time at which an incarnation was resumed, and the members that it knew. The
	 * pause says nothing about members that joined later.
	 */
	private record Resumption(long at, MemberTable members) {
	}

}
