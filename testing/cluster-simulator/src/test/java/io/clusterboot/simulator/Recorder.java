package io.clusterboot.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.publishing.StateDifference;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Records the states, ends and log messages of each process of a simulated cluster since
 * its start.
 */
final class Recorder implements SimulationListener {

	private final Map<SimulatedNode, List<ClusterState>> history = new HashMap<>();

	private final Map<SimulatedNode, List<Output.Terminated>> ends = new HashMap<>();

	private final Map<SimulatedNode, List<Output.Notice>> notices = new HashMap<>();

	static Recorder of(SimulatedCluster cluster) {
		Recorder recorder = new Recorder();
		cluster.listen(recorder);
		return recorder;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.history.put(node, new ArrayList<>());
		this.ends.put(node, new ArrayList<>());
		this.notices.put(node, new ArrayList<>());
	}

	@Override
	public void onStatePublished(SimulatedNode node, ClusterState before, ClusterState after) {
		this.history.get(node).add(after);
	}

	@Override
	public void onEnded(SimulatedNode node, Output.Terminated end) {
		if (end != null) {
			this.ends.get(node).add(end);
		}
	}

	@Override
	public void onNotice(SimulatedNode node, Output.Notice notice) {
		this.notices.get(node).add(notice);
	}

	List<ClusterState> history(SimulatedNode node) {
		return this.history.getOrDefault(node, List.of());
	}

	/** Returns the events that this node published. */
	List<ClusterEvent> events(SimulatedNode node) {
		List<ClusterState> history = history(node);
		List<ClusterEvent> events = new ArrayList<>();
		for (int i = 1; i < history.size(); i++) {
			events.addAll(StateDifference.between(history.get(i - 1), history.get(i)));
		}
		return events;
	}

	List<Output.Terminated> ends(SimulatedNode node) {
		return this.ends.getOrDefault(node, List.of());
	}

	List<Output.Notice> notices(SimulatedNode node) {
		return this.notices.getOrDefault(node, List.of());
	}

}
