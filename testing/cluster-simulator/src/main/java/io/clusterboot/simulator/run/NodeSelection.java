package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.schedule.NodeInventory;
import io.clusterboot.simulator.schedule.Selector;

/**
 * Resolves selectors against the nodes of a running cluster.
 */
final class NodeSelection implements NodeInventory {

	private final SimulatedCluster cluster;

	private final NodeGroups named;

	NodeSelection(SimulatedCluster cluster, NodeGroups named) {
		this.cluster = cluster;
		this.named = named;
	}

	List<Integer> select(Selector selector, String purpose, List<Integer> other, int round) {
		return selector.select(this, random(purpose, round), other, round);
	}

	List<SimulatedNode> nodes(Selector selector, String purpose) {
		return nodes(select(selector, purpose, List.of(), 0));
	}

	List<SimulatedNode> nodes(List<Integer> numbers) {
		return numbers.stream().map(this.cluster::node).toList();
	}

	/** Returns the addresses of nodes, selected as at the beginning of the run. */
	List<NodeAddress> addresses(Selector selector) {
		return this.named.addresses(selector);
	}

	/** Returns the nodes whose process runs and is not paused. */
	List<SimulatedNode> live() {
		List<SimulatedNode> live = new ArrayList<>();
		for (int i = 0; i < size(); i++) {
			SimulatedNode node = this.cluster.node(i);
			if (node.isRunning() && !node.isPaused()) {
				live.add(node);
			}
		}
		return live;
	}

	/** Returns whether a node has the votes to act as the leader. */
	static boolean isActingLeader(SimulatedNode node) {
		ProtocolState protocolState = node.protocolState();
		return protocolState != null && protocolState.leads();
	}

	Random random(String purpose, int round) {
		return NodeGroups.random(this.cluster.setup().seed(), purpose, round);
	}

	@Override
	public int size() {
		return this.cluster.setup().nodes().size();
	}

	@Override
	public boolean isRunning(int node) {
		return this.cluster.node(node).isRunning();
	}

	@Override
	public List<Integer> seeds() {
		return this.named.seeds();
	}

	@Override
	public List<Integer> leader() {
		for (SimulatedNode node : live()) {
			ProtocolState protocolState = node.protocolState();
			NodeId leader = (protocolState != null)
					? Leader.of(protocolState.tables().members(), protocolState.verdict().unreachable()) : null;
			if (leader != null) {
				return List.of(SimulatedCluster.indexOf(leader.address()));
			}
		}
		return List.of();
	}

	@Override
	public List<Integer> group(String name) {
		return this.named.group(name);
	}

}
