package io.clusterboot.simulator.invariant;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Part of invariant 11: a vote expires only after its group has lacked a majority for one
 * of the configured times. {@link SinglePrimaryInvariant} excuses a second leader after
 * an expiry, so it cannot notice an early one.
 */
final class VoteExpiryInvariant implements SimulationListener {

	/** When each node was last in the primary group or in none, by its own clock. */
	private final Map<SimulatedNode, Long> countsFrom = new HashMap<>();

	/** The processes that an operator has told to take over. */
	private final Set<SimulatedNode> takingOver = new HashSet<>();

	/**
	 * Returns the votes that a change removes without the consent of the former voters.
	 */
	static List<NodeAddress> expiredVotes(Tables before, Tables after) {
		GroupState from = before.members().group();
		GroupState to = after.members().group();
		if (from.equals(to) || to.formerVoters() != null) {
			return List.of();
		}
		return from.voters().addresses().stream().filter((voter) -> !to.voters().addresses().contains(voter)).toList();
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.countsFrom.put(node, node.monotonicTime());
		this.takingOver.remove(node);
	}

	@Override
	public void onTakeOverCommand(SimulatedNode node) {
		this.takingOver.add(node);
	}

	@Override
	public void onSettled(SimulatedNode node) {
		ProtocolState protocolState = node.protocolState();
		if (protocolState == null || protocolState.agreement().primary()) {
			this.countsFrom.put(node, node.monotonicTime());
		}
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		if (!own || this.takingOver.contains(node)) {
			return;
		}
		for (NodeAddress voter : expiredVotes(before, after)) {
			long waited = node.monotonicTime() - this.countsFrom.getOrDefault(node, 0L);
			if (!voter.isLoopback() && !isDue(node.settings().quorum(), waited)) {
				throw new InvariantViolation(11,
						node.id() + " let the vote of " + voter + " expire after only " + waited + " ms");
			}
		}
	}

	private static boolean isDue(QuorumSettings settings, long waited) {
		Duration silence = settings.expireAfter();
		return (silence != null && waited >= silence.toMillis())
				|| (settings.expiresAfterCrash() && waited >= settings.crashExpireAfter().toMillis());
	}

}
