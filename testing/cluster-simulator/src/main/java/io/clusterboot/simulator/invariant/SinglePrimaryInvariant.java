package io.clusterboot.simulator.invariant;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulatedStore;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 11: two groups never act at the same time, even with different cluster ids.
 * While one leader has the votes, no other leader has them.
 * {@code docs/internals/simulator.md} lists the exceptions.
 */
final class SinglePrimaryInvariant implements SimulationListener {

	/** The longest time that groups need to merge in an undisturbed network. */
	private static final long MAX_MERGE_MS = 10_000;

	/** The time since which each node has had the votes to act. */
	private final Map<SimulatedNode, Long> leadsSince = new HashMap<>();

	/** The time at which each node last had the votes. */
	private final Map<SimulatedNode, Long> ledAt = new HashMap<>();

	/** Whether groups may still use the votes of different configurations. */
	private boolean differed;

	private final Map<NodeAddress, Long> startedAt = new HashMap<>();

	private final Map<NodeAddress, Long> expiredAt = new HashMap<>();

	/** The last time at which a vote expired in a group that may have been split. */
	private long expiredInSplitAt = -1;

	/** The time at which each node last ran. */
	private final Map<SimulatedNode, Long> ranAt = new HashMap<>();

	/** The last time at which all groups that could merge had merged. */
	private long calmAt;

	/**
	 * The last time at which groups may have been unable to merge, because the network
	 * was disturbed, a process was slow or paused, or they could not find each other.
	 */
	private long troubledAt = -1;

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.startedAt.put(node.address(), node.cluster().now());
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		this.leadsSince.remove(node);
	}

	@Override
	public void onResumed(SimulatedNode node) {
		this.troubledAt = node.cluster().now();
		// it could not merge while it was paused
		this.calmAt = Math.min(this.calmAt, this.ranAt.getOrDefault(node, 0L));
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		if (own) {
			VoteExpiryInvariant.expiredVotes(before, after).forEach((voter) -> expired(node, voter));
		}
	}

	private void expired(SimulatedNode node, NodeAddress voter) {
		observe(node);
		long now = node.cluster().now();
		this.expiredAt.put(voter, now);
		if (this.calmAt != now) {
			this.expiredInSplitAt = now;
		}
	}

	private void observe(SimulatedNode node) {
		long now = node.cluster().now();
		if (node.isSlow() || node.cluster().network().isDisturbed() || !canFindOtherGroups(node)) {
			this.troubledAt = now;
		}
		else if (now - this.troubledAt > MAX_MERGE_MS) {
			this.calmAt = now;
		}
	}

	private static boolean canFindOtherGroups(SimulatedNode node) {
		List<NodeAddress> seedNodes = node.settings().seedNodes();
		if (seedNodes.isEmpty()) {
			return !node.isWitnessAway();
		}
		return seedNodes.stream()
			.map((seed) -> node.cluster().node(SimulatedCluster.indexOf(seed)))
			.anyMatch(SimulatedNode::isRunning);
	}

	@Override
	public void onSettled(SimulatedNode node) {
		observe(node);
		long now = node.cluster().now();
		this.ranAt.put(node, now);
		ProtocolState protocolState = node.protocolState();
		if (protocolState == null || !protocolState.leads() || isExcused(node, protocolState)) {
			this.leadsSince.remove(node);
			return;
		}
		long since = this.leadsSince.computeIfAbsent(node, (key) -> now);
		this.ledAt.forEach((other, at) -> {
			if (other != node && at > since && usesCopy(other) == usesCopy(node)) {
				throw new InvariantViolation(11, "two groups act: " + node.id() + " has led since " + since + ", and "
						+ other.id() + " led at " + at);
			}
		});
		this.ledAt.put(node, now);
	}

	private static boolean usesCopy(SimulatedNode node) {
		return SimulatedStore.of(node) == SimulatedStore.COPY;
	}

	private boolean isExcused(SimulatedNode node, ProtocolState protocolState) {
		GroupState group = protocolState.tables().members().group();
		if (group.voters().mode() == QuorumMode.NONE) {
			return true;
		}
		if (this.expiredInSplitAt > this.calmAt) {
			return true;
		}
		if (group.settings().seedNodes().stream().anyMatch((seed) -> hasExpired(node.cluster(), group, seed))) {
			return true;
		}
		List<NodeAddress> inForce = group.settings().seedNodes();
		this.differed = mayBeSplit(node.cluster()) && (this.differed
				|| isConfiguredAnywhere(node.cluster(), (other) -> !inForce.equals(other.stream().sorted().toList())));
		// such nodes never ask each other, even in a whole network
		return this.differed || isConfiguredAnywhere(node.cluster(),
				(other) -> !inForce.equals(other) && Collections.disjoint(inForce, other));
	}

	private boolean mayBeSplit(SimulatedCluster cluster) {
		return this.calmAt != cluster.now() || cluster.nodes().stream().anyMatch(SimulatedNode::isPaused);
	}

	/** Returns whether the seed nodes of a running node meet the condition. */
	private static boolean isConfiguredAnywhere(SimulatedCluster cluster, Predicate<List<NodeAddress>> condition) {
		List<NodeAddress> tested = null;
		for (SimulatedNode node : cluster.nodes()) {
			List<NodeAddress> configured = node.settings().seedNodes();
			if (node.isRunning() && !configured.equals(tested)) {
				if (condition.test(configured)) {
					return true;
				}
				tested = configured;
			}
		}
		return false;
	}

	/**
	 * Returns whether another group may have the vote of a seed node that has no vote in
	 * this group.
	 */
	private boolean hasExpired(SimulatedCluster cluster, GroupState group, NodeAddress seed) {
		if (group.voters().addresses().contains(seed)) {
			return false;
		}
		long started = this.startedAt.getOrDefault(seed, Long.MAX_VALUE);
		if (started <= this.expiredAt.getOrDefault(seed, 0L)) {
			return mayBeSplit(cluster) && cluster.node(SimulatedCluster.indexOf(seed)).isRunning();
		}
		boolean hasReachedTheGroup = this.calmAt - started > MAX_MERGE_MS;
		return started <= this.troubledAt && !hasReachedTheGroup;
	}

}
