package io.clusterboot.simulator.invariant;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.clusterboot.MemberStatus;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNetwork;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulatedStore;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 16: a healthy node is in a group after 10 s if it is a seed node or reaches a
 * seed node during that time. For a process that has been a member, reaching a member of
 * its last group is sufficient, and without seed nodes so is reaching the leader. The
 * time restarts when the links of the node change.
 */
final class GroupMembershipInvariant implements SimulationListener {

	/** The longest time for which a healthy node may be in no group. */
	private static final long MAX_OUTSIDE_MS = 10_000;

	/** The longest time for which a seed node waits for the answers of the others. */
	private static final long MAX_AWAITING_MS = 20_000;

	private static final long CHECK_INTERVAL_MS = 500;

	/**
	 * The largest cluster that is checked, because the effort grows with the square of
	 * the size.
	 */
	private static final int MAX_NODES = 200;

	private final SimulatedCluster cluster;

	/** The time since which each process has been healthy. */
	private final long[] healthySince;

	/** The time at which each node last began to look for a group. */
	private final long[] searchesSince;

	/** The nodes from which each node is cut off. */
	private final BitSet[] cutOff;

	/**
	 * The time at which {@link #cutOff} last changed for each node, or another link of
	 * the node was last disturbed.
	 */
	private final long[] disturbedAt;

	/**
	 * For each node outside a group, the time since which each other node could have
	 * admitted it.
	 */
	private final Map<Integer, long[]> outside = new HashMap<>();

	/** The members that each process knew last. */
	private final Map<Integer, MemberTable> known = new HashMap<>();

	private GroupMembershipInvariant(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.healthySince = new long[cluster.nodes().size()];
		this.searchesSince = new long[cluster.nodes().size()];
		this.cutOff = Stream.generate(BitSet::new).limit(cluster.nodes().size()).toArray(BitSet[]::new);
		this.disturbedAt = new long[cluster.nodes().size()];
	}

	static void watch(SimulatedCluster cluster) {
		if (cluster.nodes().size() > MAX_NODES) {
			return;
		}
		GroupMembershipInvariant inService = new GroupMembershipInvariant(cluster);
		cluster.listen(inService);
		cluster.at(CHECK_INTERVAL_MS, inService::check);
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.known.remove(node.index());
		this.searchesSince[node.index()] = this.cluster.now();
		restartTimer(node);
	}

	@Override
	public void onResumed(SimulatedNode node) {
		restartTimer(node);
	}

	/** Restarts the time, because the node may need to join again. */
	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		this.searchesSince[node.index()] = this.cluster.now();
		this.outside.remove(node.index());
		if (!node.isRunning()) {
			restartTimer(node);
		}
	}

	private void restartTimer(SimulatedNode node) {
		this.healthySince[node.index()] = this.cluster.now();
	}

	private void check() {
		long now = this.cluster.now();
		List<SimulatedNode> nodes = this.cluster.nodes();
		nodes.stream().filter((node) -> !node.isHealthy()).forEach(this::restartTimer);
		for (SimulatedNode node : nodes) {
			observeLinks(node);
			ProtocolState protocolState = node.protocolState();
			if (protocolState != null) {
				this.known.put(node.index(), protocolState.tables().members());
			}
			if (!node.isHealthy() || protocolState != null) {
				this.outside.remove(node.index());
				continue;
			}
			long[] since = this.outside.computeIfAbsent(node.index(), (key) -> filled(nodes.size(), now));
			for (SimulatedNode other : nodes) {
				int index = other.index();
				since[index] = canAdmit(other, node) ? Math.max(since[index], this.healthySince[index]) : now;
				since[index] = Math.max(since[index], this.disturbedAt[node.index()]);
				if (now - since[index] > MAX_OUTSIDE_MS) {
					throw new InvariantViolation(16, node.id() + " has been in no group since " + since[index]
							+ ", although " + other.id() + " could have admitted it");
				}
			}
		}
		this.cluster.at(now + CHECK_INTERVAL_MS, this::check);
	}

	private static long[] filled(int size, long value) {
		long[] values = new long[size];
		Arrays.fill(values, value);
		return values;
	}

	private boolean canAdmit(SimulatedNode other, SimulatedNode node) {
		boolean seed = node.settings().seedNodes().contains(other.address())
				&& other.settings().seedNodes().contains(other.address());
		boolean known = this.known.getOrDefault(node.index(), MemberTable.EMPTY).at(other.address()) != null;
		// a leaving member admits no other node
		boolean able = (other.protocolState() != null) ? isMember(other) && (seed || known || findsLeader(node, other))
				: seed && !mayAwaitAnother(other);
		// a node cannot prove its database while only it cannot reach it
		boolean unproven = node.isWitnessAway() && !other.isWitnessAway();
		return other.isHealthy() && able && !unproven
				&& (other == node || !this.cluster.network().isDisturbed(node, other));
	}

	/**
	 * Returns whether a node without seed nodes finds the other one as the holder of the
	 * lease. It asks one node at a time, so each that does not answer may delay it.
	 */
	private boolean findsLeader(SimulatedNode node, SimulatedNode other) {
		boolean looksUp = node.settings().seedNodes().isEmpty() && !node.settings().contactPoints().isEmpty();
		return looksUp && other.hasWitness() && !node.isWitnessAway() && !other.isWitnessAway()
				&& SimulatedStore.of(node) == SimulatedStore.of(other) && this.cutOff[node.index()].isEmpty()
				&& this.cluster.nodes().stream().filter(SimulatedNode::isRunning).allMatch(SimulatedNode::isHealthy);
	}

	/**
	 * Returns whether a seed node may have evidence of another one that does not answer,
	 * for which it waits before it forms a group: an accepted connection, or a row in the
	 * database.
	 */
	private boolean mayAwaitAnother(SimulatedNode node) {
		if (this.cluster.now() - this.searchesSince[node.index()] > MAX_AWAITING_MS) {
			return false;
		}
		boolean readsRows = node.settings().quorum().mode() == QuorumMode.WITNESS;
		return node.settings()
			.seedNodes()
			.stream()
			.map((seed) -> this.cluster.node(SimulatedCluster.indexOf(seed)))
			.anyMatch((other) -> other != node && other.process() > 0 && ((other.isRunning() && !other.isHealthy())
					|| (readsRows && this.cluster.network().isDisturbed(node, other))));
	}

	/** Records changes of the links, because they interrupt a join in progress. */
	private void observeLinks(SimulatedNode node) {
		SimulatedNetwork network = this.cluster.network();
		BitSet cutOff = new BitSet();
		boolean bad = false;
		if (network.isDisturbed()) {
			for (SimulatedNode other : this.cluster.nodes()) {
				boolean cut = network.isCut(node, other) && network.isCut(other, node);
				cutOff.set(other.index(), cut);
				bad |= !cut && network.isDisturbed(node, other);
			}
		}
		if (bad || !cutOff.equals(this.cutOff[node.index()])) {
			this.cutOff[node.index()] = cutOff;
			this.disturbedAt[node.index()] = this.cluster.now();
		}
	}

	private static boolean isMember(SimulatedNode node) {
		ProtocolState protocolState = node.protocolState();
		MemberRecord self = (protocolState != null) ? protocolState.tables().members().get(protocolState.self()) : null;
		return self != null && self.status().compareTo(MemberStatus.UP) <= 0;
	}

}
