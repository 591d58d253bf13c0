package io.clusterboot.simulator.entities;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Lets all processes of a simulated cluster host and call entities, on the real locks.
 * Messages are lost in a cut. An unreliable network also loses, repeats and delays those
 * about locks and shards.
 */
final class EntitySimulation implements SimulationListener {

	static final String TYPE = "Account";

	static final int IDS = 60;

	final SimulatedCluster cluster;

	final SplittableRandom random;

	final List<SimulatedCall> calls = new ArrayList<>();

	final Map<String, Long> tokens = new HashMap<>();

	/** The ids whose calls do not end, and which only the test calls. */
	final Set<String> blocked = new HashSet<>();

	/** The number of the latest call that has started, for each sender and id. */
	final Map<List<Object>, Long> started = new HashMap<>();

	long lastCall;

	boolean unreliable;

	boolean calling = true;

	/** Whether a new leader learns nothing from the former one, and withholds keys. */
	boolean losesHandovers;

	int announcements;

	long passivationMs;

	/** A node whose messages to the leader about locks and shards are lost. */
	SimulatedNode withoutLeader;

	private final Map<SimulatedNode, EntityProcess> processes = new LinkedHashMap<>();

	private final Map<List<Integer>, Long> lastArrival = new HashMap<>();

	EntitySimulation(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.random = new SplittableRandom(~cluster.setup().seed());
		cluster.listen(this);
	}

	EntityProcess process(SimulatedNode node) {
		return this.processes.get(node);
	}

	List<EntityProcess> running() {
		return this.processes.values().stream().filter(EntityProcess::isRunning).toList();
	}

	@Override
	public void onStarted(SimulatedNode node) {
		this.processes.put(node, new EntityProcess(node, this));
	}

	@Override
	public void onResumed(SimulatedNode node) {
		process(node).onResumed();
	}

	@Override
	public void onStatePublished(SimulatedNode node, ClusterState before, ClusterState after) {
		process(node).onState(after);
	}

	@Override
	public void onSettled(SimulatedNode node) {
		process(node).onSettled();
	}

	void sendUnreliably(SimulatedNode from, NodeId to, Consumer<EntityProcess> delivery) {
		if (from.equals(this.withoutLeader) && to.equals(from.state().leader())) {
			return;
		}
		int fate = this.unreliable ? this.random.nextInt(50) : -1;
		if (fate == 0 || fate == 1) {
			transmit(from, to, delivery, this.cluster.now() + this.random.nextInt(20_000));
		}
		if (fate != 1 && fate != 2) {
			send(from, to, delivery);
		}
	}

	/** Sends a message at most once, and in order. */
	void send(SimulatedNode from, NodeId to, Consumer<EntityProcess> delivery) {
		transmit(from, to, delivery, this.lastArrival.merge(List.of(from.index(), node(to).index()),
				this.cluster.now() + this.random.nextInt(3), Math::max));
	}

	private void transmit(SimulatedNode from, NodeId to, Consumer<EntityProcess> delivery, long arrival) {
		this.cluster.at(arrival, () -> {
			if (exists(to) && !this.cluster.network().isCut(from, node(to))) {
				EntityProcess target = process(node(to));
				target.input(() -> delivery.accept(target));
			}
		});
	}

	boolean exists(NodeId id) {
		return node(id).isRunning() && node(id).id().equals(id);
	}

	private SimulatedNode node(NodeId id) {
		return this.cluster.node(SimulatedCluster.indexOf(id.address()));
	}

}
