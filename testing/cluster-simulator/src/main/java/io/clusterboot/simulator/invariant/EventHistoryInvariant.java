package io.clusterboot.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberReachableEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.publishing.StateDifference;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Invariant 10: the events at a node form a legal history of each member. Unreachable and
 * reachable events alternate, and each event carries the resulting state.
 */
final class EventHistoryInvariant implements SimulationListener {

	private final Map<SimulatedNode, History> histories = new HashMap<>();

	@Override
	public void onStarted(SimulatedNode node) {
		this.histories.put(node, new History());
	}

	@Override
	public void onStatePublished(SimulatedNode node, @Nullable ClusterState before, ClusterState after) {
		History history = this.histories.computeIfAbsent(node, (key) -> new History());
		ClusterState earlier = (before != null) ? before
				: ClusterState.outside(after.name(), after.self(), 0, List.of());
		if (before != null && after.view() <= before.view()) {
			throw new InvariantViolation(10, "view " + after.view() + " follows " + before.view() + " at " + node.id());
		}
		for (ClusterEvent event : StateDifference.between(earlier, after)) {
			if (event.state() != after) {
				throw new InvariantViolation(10, event + " does not carry the resulting state");
			}
			String wrong = history.add(event);
			if (wrong != null) {
				throw new InvariantViolation(10, wrong + " at " + node.id());
			}
		}
	}

	/** The events that one process published. */
	private static final class History {

		private final Map<NodeId, MemberStatus> statuses = new HashMap<>();

		private final Set<NodeId> removed = new HashSet<>();

		private final Set<NodeId> unreachable = new HashSet<>();

		private boolean ending;

		@Nullable String add(ClusterEvent event) {
			if (event instanceof MembershipEndedEvent) {
				// the next incarnation may list the same members again
				this.ending = true;
				this.removed.clear();
				return null;
			}
			if (event instanceof MemberRemovedEvent gone) {
				return remove(gone.member().id());
			}
			this.ending = false;
			if (event instanceof MemberEvent change) {
				NodeId id = change.member().id();
				MemberStatus before = this.statuses.put(id, change.member().status());
				boolean falls = before != null && before.compareTo(change.member().status()) >= 0;
				return (falls || this.removed.contains(id)) ? change + " after " + before : null;
			}
			if (event instanceof MemberUnreachableEvent lost) {
				return this.unreachable.add(lost.member().id()) ? null : lost + " twice";
			}
			if (event instanceof MemberReachableEvent back) {
				return this.unreachable.remove(back.member().id()) ? null : back + " without having been unreachable";
			}
			return null;
		}

		private @Nullable String remove(NodeId id) {
			this.unreachable.remove(id);
			if (this.statuses.remove(id) == null) {
				return "the removal of " + id + ", which never joined,";
			}
			if (!this.ending) {
				this.removed.add(id);
			}
			return null;
		}

	}

}
