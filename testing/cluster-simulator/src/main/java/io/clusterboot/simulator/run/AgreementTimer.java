package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time from a start, leave or crash until all live nodes agree on one state
 * that reflects it.
 */
final class AgreementTimer implements ProtocolStateListener, SimulationListener {

	private final Durations durations = new Durations();

	private final List<PendingChange> pending = new ArrayList<>();

	private final List<Runnable> firstAgreementActions = new ArrayList<>();

	private final BitSet agreeing = new BitSet();

	private final SimulatedCluster cluster;

	private final FaultOutcomes outcomes;

	AgreementTimer(SimulatedCluster cluster, FaultOutcomes outcomes) {
		this.cluster = cluster;
		this.outcomes = outcomes;
	}

	/** Adds an action that runs once all started nodes agree for the first time. */
	void onFirstAgreement(Runnable action) {
		this.firstAgreementActions.add(action);
	}

	void started(SimulatedNode node) {
		this.pending.removeIf((change) -> change.node == node && !change.gone);
		this.pending.add(new PendingChange(node, null, this.cluster.now(), false));
	}

	void ended(SimulatedNode node, NodeId incarnation) {
		this.pending.removeIf((change) -> change.node == node && !change.gone);
		this.pending.add(new PendingChange(node, incarnation, this.cluster.now(), true));
	}

	@Override
	public void onProtocolStateChanged(SimulatedNode node, @Nullable ProtocolState before,
			@Nullable ProtocolState after) {
		this.agreeing.set(node.index(), after != null && after.agreement().holds());
		if (this.agreeing.get(node.index())) {
			check();
		}
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	/** The node may have been the last one that disagreed. */
	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		check();
	}

	private void check() {
		MemberTable agreed = this.pending.isEmpty() ? null : agreed();
		if (agreed != null) {
			settle(agreed);
		}
	}

	/** Returns the table on which all live nodes agree, or null. */
	private @Nullable MemberTable agreed() {
		ProtocolState reference = null;
		for (int i = 0; i < this.cluster.setup().nodes().size(); i++) {
			SimulatedNode node = this.cluster.node(i);
			if (!node.isRunning() || node.isPaused()) {
				continue;
			}
			ProtocolState protocolState = this.agreeing.get(i) ? node.protocolState() : null;
			if (protocolState == null || (reference != null && !isSame(reference, protocolState))) {
				return null;
			}
			reference = protocolState;
		}
		return (reference != null) ? reference.tables().members() : null;
	}

	private static boolean isSame(ProtocolState one, ProtocolState other) {
		MemberTable members = one.tables().members();
		return members == other.tables().members() || (one.clusterId().equals(other.clusterId())
				&& members.fingerprint().equals(other.tables().members().fingerprint()));
	}

	private void settle(MemberTable agreed) {
		this.pending.removeIf((change) -> {
			boolean reflected = change.isReflectedIn(agreed);
			if (reflected) {
				this.durations.add(change.since, this.cluster.now());
				this.outcomes.agreed(change.node.index(), change.since, this.cluster.now());
			}
			return reflected;
		});
		if (this.pending.isEmpty()) {
			this.firstAgreementActions.forEach(Runnable::run);
			this.firstAgreementActions.clear();
		}
	}

	/** Records all remaining changes as not agreed. */
	void end() {
		this.pending.forEach((change) -> this.outcomes.notAgreed(change.node.index(), change.since));
	}

	Durations durations() {
		return this.durations;
	}

	private record PendingChange(SimulatedNode node, @Nullable NodeId incarnation, long since, boolean gone) {

		boolean isReflectedIn(MemberTable agreed) {
			if (this.incarnation != null) {
				return agreed.get(this.incarnation) == null;
			}
			if (!this.node.isRunning()) {
				return false;
			}
			MemberRecord record = agreed.get(this.node.id());
			return record != null && record.status() == MemberStatus.UP;
		}
	}

}
