package io.clusterboot.simulator.invariant;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulatedStore;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariants 18 and 19: evidence of life beats a timeout. A node that starts or is a
 * member of the same cluster is not reported as a split only because processes are slow.
 * A process forms no first cluster while it can see that the lease is renewed.
 */
final class EvidenceOfLifeInvariants implements SimulationListener {

	private static final long CHECK_INTERVAL_MS = 1000;

	/** The time after a fault in which a node may not yet know that it has ended. */
	private static final long OUTDATED_MS = 30_000;

	/** A little less than the time for which slowness explains that a node is outside. */
	private static final long SLOWNESS_MS = 110_000;

	/** A lease that is written at least this often is being renewed. */
	private static final long RENEWAL_MS = 2500;

	private static final int MAX_NODES = 50;

	private final SimulatedCluster cluster;

	private final List<SimulatedNode> nodes;

	/** When each node was last stopped, paused, or without its witness or a link. */
	private final long[] troubledAt;

	/** When each node last had each other one in its group, or either had not started. */
	private final long[][] togetherAt;

	/** When each node was last in another cluster than each other one. */
	private final long[][] foreignAt;

	/** Since when each process could have seen nothing but renewals of the lease. */
	private final long[] renewedSince;

	private final Set<SimulatedNode> wereMembers = new HashSet<>();

	private EvidenceOfLifeInvariants(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.nodes = cluster.nodes();
		this.troubledAt = new long[this.nodes.size()];
		Arrays.fill(this.troubledAt, -OUTDATED_MS);
		this.togetherAt = new long[this.nodes.size()][this.nodes.size()];
		this.foreignAt = new long[this.nodes.size()][this.nodes.size()];
		Stream.of(this.foreignAt).forEach((row) -> Arrays.fill(row, -OUTDATED_MS));
		this.renewedSince = new long[this.nodes.size()];
	}

	static void watch(SimulatedCluster cluster) {
		if (cluster.nodes().size() <= MAX_NODES) {
			EvidenceOfLifeInvariants invariants = new EvidenceOfLifeInvariants(cluster);
			cluster.listen(invariants);
			cluster.at(CHECK_INTERVAL_MS, invariants::check);
		}
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.wereMembers.remove(node);
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		if (!node.isRunning()) {
			this.troubledAt[node.index()] = this.cluster.now();
		}
	}

	@Override
	public void onResumed(SimulatedNode node) {
		this.troubledAt[node.index()] = this.cluster.now();
	}

	@Override
	public void onDisturbance(String what) {
		observe();
	}

	@Override
	public void onSettled(SimulatedNode node) {
		ProtocolState state = node.protocolState();
		if (state == null || !this.wereMembers.add(node) || state.tables().members().size() > 1) {
			return;
		}
		long since = Math.max(this.renewedSince[node.index()], this.troubledAt[node.index()]);
		if (this.cluster.now() - since > OUTDATED_MS / 2 && node.settings().seedNodes().isEmpty()
				&& SimulatedStore.of(node) != SimulatedStore.PLAIN) {
			throw new InvariantViolation(19,
					node.id() + " has formed a cluster, although the lease has been renewed since " + since);
		}
	}

	private void observe() {
		long now = this.cluster.now();
		boolean disturbed = this.cluster.network().isDisturbed();
		for (SimulatedNode node : this.nodes) {
			if (disturbed || node.isPaused() || node.isWitnessAway() || (!node.isRunning() && node.process() > 0)) {
				this.troubledAt[node.index()] = now;
			}
			// a look at the copy would create it
			boolean unused = node.process() == 0 && SimulatedStore.of(node) == SimulatedStore.COPY;
			if (unused || node.leaseRenewedAt() < now - RENEWAL_MS) {
				this.renewedSince[node.index()] = now;
			}
		}
	}

	private void check() {
		observe();
		for (SimulatedNode node : this.nodes) {
			ProtocolState state = node.protocolState();
			for (SimulatedNode other : this.nodes) {
				if (!node.isRunning() || other.process() == 0 || (state != null && reaches(state, other.id()))) {
					this.togetherAt[node.index()][other.index()] = this.cluster.now();
				}
				if (isForeign(node, other)) {
					this.foreignAt[node.index()][other.index()] = this.cluster.now();
				}
			}
			node.problems()
				.stream()
				.filter((problem) -> problem.type() == Problem.Type.SPLIT)
				.forEach((split) -> check(node, split));
		}
		this.cluster.at(this.cluster.now() + CHECK_INTERVAL_MS, this::check);
	}

	private static boolean reaches(ProtocolState state, NodeId other) {
		return state.tables().members().get(other) != null && !state.verdict().unreachable().contains(other);
	}

	private void check(SimulatedNode node, Problem split) {
		long now = this.cluster.now();
		for (SimulatedNode other : this.nodes) {
			boolean explained = now
					- Math.max(this.troubledAt[node.index()], this.troubledAt[other.index()]) < OUTDATED_MS
					|| now - this.togetherAt[node.index()][other.index()] > SLOWNESS_MS;
			if (!explained && other.isRunning() && split.message().contains(other.address() + " ")
					&& now - this.foreignAt[node.index()][other.index()] >= OUTDATED_MS) {
				throw new InvariantViolation(18,
						node.id() + " reports " + other.id() + ", which is only slow: " + split.message());
			}
		}
	}

	private boolean isForeign(SimulatedNode node, SimulatedNode other) {
		ProtocolState own = node.protocolState();
		ProtocolState theirs = other.protocolState();
		return own != null && theirs != null && !own.clusterId().equals(theirs.clusterId());
	}

}
