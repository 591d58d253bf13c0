package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.clusterboot.ClusterId;
import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.ownership.OwnershipSimulation;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.StateExpectation;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a {@link StateExpectation} is met now.
 */
final class StateExpectationChecker {

	/** The number of nodes that a message names. */
	private static final int MAX_NAMED_NODES = 3;

	private final SimulatedCluster cluster;

	private final NodeSelection selection;

	private final @Nullable OwnershipSimulation ownership;

	StateExpectationChecker(SimulatedCluster cluster, NodeSelection selection,
			@Nullable OwnershipSimulation ownership) {
		this.ownership = ownership;
		this.cluster = cluster;
		this.selection = selection;
	}

	/** Returns what differs from the expectation, or null if it is met. */
	@Nullable String findMismatch(StateExpectation expectation) {
		if (expectation instanceof StateExpectation.Agreed agreed) {
			return agreed(nodes(agreed.of()));
		}
		if (expectation instanceof StateExpectation.Members members) {
			return members(nodes(members.of()));
		}
		if (expectation instanceof StateExpectation.Statuses statuses) {
			return statuses(nodes(statuses.of()), statuses.statuses());
		}
		if (expectation instanceof StateExpectation.Removed removed) {
			return removed(nodes(removed.of()));
		}
		if (expectation instanceof StateExpectation.Stopped stopped) {
			return named(nodes(stopped.of()), SimulatedNode::isRunning, "still runs");
		}
		if (expectation instanceof StateExpectation.Unreachable unreachable) {
			return unreachable(nodes(unreachable.of()));
		}
		if (expectation instanceof StateExpectation.Suspected suspected) {
			return named(nodes(suspected.of()), (node) -> !isSuspected(node.id(), suspected.evidence()),
					"is not suspected");
		}
		if (expectation instanceof StateExpectation.Clusters clusters) {
			Set<ClusterId> ids = new HashSet<>();
			memberStates().forEach((protocolState) -> ids.add(protocolState.clusterId()));
			return (ids.size() == clusters.count()) ? null : "the number of clusters is " + ids.size();
		}
		if (expectation instanceof StateExpectation.ReportsSplit split) {
			return reports(nodes(split.of()), Problem.Type.SPLIT);
		}
		if (expectation instanceof StateExpectation.ReportsOtherDatabase other) {
			return reports(nodes(other.of()), Problem.Type.OTHER_DATABASE);
		}
		if (expectation instanceof StateExpectation.Idle idle) {
			return named(nodes(idle.of()), (node) -> node.processor() != null && !node.processor().isIdle(),
					"has a busy processor");
		}
		if (expectation instanceof StateExpectation.Owned owned) {
			return owned(nodes(owned.of()));
		}
		return primary(nodes(((StateExpectation.Primary) expectation).of()));
	}

	private List<SimulatedNode> nodes(Selector selector) {
		return this.selection.nodes(selector, selector.text());
	}

	private List<ProtocolState> memberStates() {
		List<ProtocolState> memberStates = new ArrayList<>();
		for (SimulatedNode node : this.selection.live()) {
			ProtocolState protocolState = node.protocolState();
			if (protocolState != null) {
				memberStates.add(protocolState);
			}
		}
		return memberStates;
	}

	private @Nullable String agreed(List<SimulatedNode> nodes) {
		if (this.cluster.agreedOn(nodes)) {
			return null;
		}
		return describe(
				nodes.stream().filter((node) -> !this.cluster.agreedOn(List.of(node)) && !hasAgreement(node, nodes)),
				nodes);
	}

	/**
	 * Returns whether a node agrees on a membership of this size without unreachable
	 * members.
	 */
	private static boolean hasAgreement(SimulatedNode node, List<SimulatedNode> nodes) {
		ProtocolState protocolState = node.protocolState();
		return protocolState != null && protocolState.agreement().holds()
				&& protocolState.verdict().unreachable().isEmpty()
				&& protocolState.tables().members().size() == nodes.size();
	}

	private static String describe(java.util.stream.Stream<SimulatedNode> wrong, List<SimulatedNode> nodes) {
		List<SimulatedNode> all = wrong.toList();
		if (all.isEmpty()) {
			return "each of the " + nodes.size() + " nodes has agreement, but not all on the same state of one cluster";
		}
		return all.size() + " of " + nodes.size() + " nodes do not agree: "
				+ all.stream().limit(MAX_NAMED_NODES).map(SimulatedNode::toString).collect(Collectors.joining("; "));
	}

	private @Nullable String members(List<SimulatedNode> nodes) {
		Set<Object> addresses = nodes.stream().map(SimulatedNode::address).collect(Collectors.toSet());
		return named(nodes, (node) -> {
			ProtocolState protocolState = node.protocolState();
			return protocolState == null || protocolState.tables().members().size() != addresses.size()
					|| !protocolState.tables()
						.members()
						.live()
						.stream()
						.allMatch((member) -> addresses.contains(member.id().address()));
		}, "lists other members");
	}

	private @Nullable String statuses(List<SimulatedNode> nodes, Set<MemberStatus> statuses) {
		return named(nodes, (node) -> {
			Set<MemberStatus> seen = new TreeSet<>();
			for (ProtocolState protocolState : memberStates()) {
				MemberRecord record = protocolState.tables().members().at(node.address());
				if (record != null) {
					seen.add(record.status());
				}
			}
			return seen.isEmpty() || !statuses.containsAll(seen);
		}, "is not listed, or has another status");
	}

	private @Nullable String removed(List<SimulatedNode> nodes) {
		return named(nodes, (node) -> this.selection.live().stream().anyMatch((other) -> {
			ProtocolState protocolState = (other != node) ? other.protocolState() : null;
			return protocolState != null && protocolState.tables().members().at(node.address()) != null;
		}), "is still listed");
	}

	private @Nullable String unreachable(List<SimulatedNode> nodes) {
		Set<Integer> numbers = nodes.stream().map(SimulatedNode::index).collect(Collectors.toSet());
		List<SimulatedNode> others = this.selection.live()
			.stream()
			.filter((node) -> !numbers.contains(node.index()))
			.toList();
		return named(others, (node) -> {
			ProtocolState protocolState = node.protocolState();
			return protocolState == null || !protocolState.verdict()
				.unreachable()
				.stream()
				.map((id) -> SimulatedCluster.indexOf(id.address()))
				.collect(Collectors.toSet())
				.equals(numbers);
		}, "considers other nodes unreachable");
	}

	private boolean isSuspected(NodeId id, @Nullable Evidence evidence) {
		return memberStates().stream()
			.anyMatch((protocolState) -> protocolState.tables().rows().stream().anyMatch((row) -> {
				Evidence given = row.subjects().get(id);
				return given != null && (evidence == null || given == evidence)
						&& !protocolState.verdict().unreachable().contains(id);
			}));
	}

	private @Nullable String primary(List<SimulatedNode> nodes) {
		List<SimulatedNode> leaders = this.selection.live().stream().filter(NodeSelection::isActingLeader).toList();
		boolean holds = nodes.isEmpty() ? leaders.isEmpty() : leaders.size() == 1 && nodes.containsAll(leaders);
		return holds ? null : "the nodes that act are " + leaders.stream().map(SimulatedNode::index).toList();
	}

	private @Nullable String reports(List<SimulatedNode> nodes, Problem.Type type) {
		List<SimulatedNode> reporting = this.cluster.nodes()
			.stream()
			.filter((node) -> node.problems().stream().anyMatch((problem) -> problem.type() == type))
			.toList();
		return Set.copyOf(reporting).equals(Set.copyOf(nodes)) ? null
				: "the nodes that report it are " + reporting.stream().map(SimulatedNode::index).toList();
	}

	private @Nullable String owned(List<SimulatedNode> nodes) {
		if (this.ownership == null) {
			return "the schedule has no 'ownership'";
		}
		List<String> wrong = this.ownership.singletonsNotOwnedBy(nodes);
		return wrong.isEmpty() ? null : "these nodes do not own " + wrong;
	}

	private static @Nullable String named(List<SimulatedNode> nodes, Predicate<SimulatedNode> wrong, String what) {
		List<Integer> named = nodes.stream().filter(wrong).map(SimulatedNode::index).toList();
		if (named.isEmpty()) {
			return null;
		}
		String more = (named.size() > MAX_NAMED_NODES) ? " and " + (named.size() - MAX_NAMED_NODES) + " more" : "";
		return "node " + named.stream().limit(MAX_NAMED_NODES).map(String::valueOf).collect(Collectors.joining(", "))
				+ more + " " + what;
	}

}
