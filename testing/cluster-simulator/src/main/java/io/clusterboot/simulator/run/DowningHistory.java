package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Records which incarnations were downed, and when nodes rejoined.
 */
final class DowningHistory implements SimulationListener {

	private final Map<NodeId, Long> at = new LinkedHashMap<>();

	/** The times at which each node ended its membership and rejoined. */
	private final Map<Integer, List<Long>> rejoins = new HashMap<>();

	private final List<Observer> observers = new ArrayList<>();

	/**
	 * Is notified once for each downed incarnation, when its process is dead or it learns
	 * of its removal.
	 */
	interface Observer {

		void onDowned(int node, NodeId incarnation, long when);

	}

	void observe(Observer observer) {
		this.observers.add(observer);
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onDowning(SimulatedNode node, Set<NodeId> down) {
		for (NodeId incarnation : down) {
			boolean dead = !node.cluster().node(SimulatedCluster.indexOf(incarnation.address())).isRunning();
			if (dead && !this.at.containsKey(incarnation)) {
				downed(incarnation, node.cluster().now());
			}
			recordDecision(incarnation, node.cluster().now());
		}
	}

	/** Records that a node decided to down an incarnation. */
	void recordDecision(NodeId incarnation, long when) {
		this.at.putIfAbsent(incarnation, when);
	}

	/**
	 * Counts a downing only when the member ends because of it. A decision of a member
	 * that was removed itself has no effect.
	 */
	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		if (end != null && node.isRunning()) {
			this.rejoins.computeIfAbsent(node.index(), (key) -> new ArrayList<>()).add(node.cluster().now());
		}
		if (end != null && end.cause() == Output.Cause.REMOVED) {
			downed(node.id(), node.cluster().now());
		}
	}

	private void downed(NodeId incarnation, long when) {
		this.at.putIfAbsent(incarnation, when);
		int node = SimulatedCluster.indexOf(incarnation.address());
		this.observers.forEach((observer) -> observer.onDowned(node, incarnation, when));
	}

	/** Returns how often a node rejoined in a period. */
	long rejoins(int node, long from, long until) {
		return this.rejoins.getOrDefault(node, List.of()).stream().filter((at) -> at >= from && at <= until).count();
	}

	/** Returns how many incarnations of a node were downed in a period. */
	long downings(int node, long from, long until) {
		return this.at.entrySet()
			.stream()
			.filter((entry) -> SimulatedCluster.indexOf(entry.getKey().address()) == node && entry.getValue() >= from
					&& entry.getValue() <= until)
			.count();
	}

}
