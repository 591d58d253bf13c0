package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

import io.clusterboot.simulator.cluster.Disturbance;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNetwork;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.schedule.NetworkFault;
import io.clusterboot.simulator.schedule.NetworkFault.Direction;

/**
 * Injects the network faults of a schedule.
 */
final class NetworkFaultInjector {

	private final SimulatedCluster cluster;

	private final NodeSelection selection;

	private final DetectionTimer detection;

	private final FaultOutcomes outcomes;

	NetworkFaultInjector(SimulatedCluster cluster, NodeSelection selection, DetectionTimer detection,
			FaultOutcomes outcomes) {
		this.cluster = cluster;
		this.selection = selection;
		this.detection = detection;
		this.outcomes = outcomes;
	}

	/** Starts a fault and schedules its end. */
	List<Integer> inject(NetworkFault fault, String purpose, int round, long until, FaultHistory faultHistory) {
		List<Integer> nodes = this.selection.select(fault.nodes(), purpose, List.of(), round);
		List<Integer> with = this.selection.select(fault.traffic().with(), purpose + " with", nodes, round);
		List<Disturbance> disturbances = begin(fault, this.selection.nodes(nodes), this.selection.nodes(with));
		// a cut affects both ends alike
		List<Integer> touched = (fault instanceof NetworkFault.Cut || nodes.size() == this.selection.size())
				? union(nodes, with) : nodes;
		faultHistory.startNetworkFault(touched);
		List<Integer> separated = (fault instanceof NetworkFault.Cut) ? separated(nodes, with) : List.of();
		this.outcomes.began(fault.kind(), this.cluster.now(), nodes, separated);
		List<Integer> observers = separated.equals(nodes) ? with : nodes;
		separated.forEach((node) -> {
			if (this.cluster.node(node).isRunning()) {
				this.detection.start(this.cluster.node(node), this.selection.nodes(observers));
			}
		});
		this.cluster.at(until, () -> {
			disturbances.forEach(this.cluster.network()::end);
			faultHistory.endNetworkFault(touched, this.cluster.now());
			separated.forEach((node) -> {
				if (this.cluster.node(node).isRunning()) {
					this.detection.cancel(node);
				}
			});
		});
		return nodes;
	}

	/**
	 * Returns the smaller side of a cut that splits the whole cluster, and an empty list
	 * for other cuts.
	 */
	private List<Integer> separated(List<Integer> nodes, List<Integer> with) {
		if (union(nodes, with).size() < this.selection.size() || nodes.stream().anyMatch(with::contains)) {
			return List.of();
		}
		return (nodes.size() <= with.size()) ? nodes : with;
	}

	private static List<Integer> union(List<Integer> one, List<Integer> other) {
		List<Integer> all = new ArrayList<>(one);
		other.stream().filter((node) -> !one.contains(node)).forEach(all::add);
		return all;
	}

	private List<Disturbance> begin(NetworkFault fault, List<SimulatedNode> nodes, List<SimulatedNode> with) {
		SimulatedNetwork network = this.cluster.network();
		Direction direction = fault.traffic().direction();
		if (fault instanceof NetworkFault.Cut cut) {
			return directed(direction, nodes, with, cut.refuses() ? network::refuse : network::cut);
		}
		if (fault instanceof NetworkFault.Loss loss) {
			return directed(direction, nodes, with, (from, to) -> network.loss(from, to, loss.rate()));
		}
		if (fault instanceof NetworkFault.Delay delay) {
			return directed(direction, nodes, with,
					(from, to) -> network.delay(from, to, delay.minMillis(), delay.maxMillis()));
		}
		if (fault instanceof NetworkFault.Resets resets) {
			return List.of(network.resets(nodes, with, resets.everyMillis()));
		}
		if (fault instanceof NetworkFault.SlowReceiver slow) {
			return List.of(network.slowReceiver(nodes, slow.bytesPerSecond()));
		}
		throw new IllegalArgumentException("Unknown fault " + fault);
	}

	private static List<Disturbance> directed(Direction direction, List<SimulatedNode> nodes, List<SimulatedNode> with,
			BiFunction<List<SimulatedNode>, List<SimulatedNode>, Disturbance> begin) {
		List<Disturbance> begun = new ArrayList<>();
		if (direction != Direction.IN) {
			begun.add(begin.apply(nodes, with));
		}
		// within one group, a single direction covers all traffic
		List<SimulatedNode> rest = with.stream().filter((node) -> !nodes.contains(node)).toList();
		if (direction == Direction.IN) {
			begun.add(begin.apply(with, nodes));
		}
		else if (direction == Direction.BOTH && !rest.isEmpty()) {
			begun.add(begin.apply(rest, nodes));
		}
		return begun;
	}

}
