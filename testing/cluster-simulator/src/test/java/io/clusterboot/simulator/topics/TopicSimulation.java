package io.clusterboot.simulator.topics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.topics.protocol.TopicFrame;
import io.clusterboot.internal.topics.protocol.TopicLimits;
import io.clusterboot.internal.topics.protocol.TopicProtocol;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Lets all processes of a simulated cluster publish and subscribe. Frames keep their
 * order, and are lost in a cut. An unreliable network also loses, repeats and overtakes
 * them at random.
 */
final class TopicSimulation implements SimulationListener {

	static final List<String> TOPICS = List.of("first", "second");

	final SimulatedCluster cluster;

	final TopicLimits limits;

	/** All processes that ever ran. */
	final List<TopicProcess> processes = new ArrayList<>();

	/** The process behind each incarnation. */
	final Map<NodeId, TopicProcess> incarnations = new HashMap<>();

	boolean publishing = true;

	boolean unreliable;

	boolean sparse;

	boolean eager = true;

	/** The nodes that announce no capability, and so are never the hub. */
	Set<Integer> unannounced = Set.of();

	/** The nodes that open no topic, each with its metadata. */
	Map<Integer, Map<String, String>> withoutTopics = Map.of();

	/** Two nodes that reach each other, but whose frames of topics are lost. */
	Set<Integer> blocked = Set.of();

	/** The number of frames for each sender and receiver. */
	final Map<List<Integer>, Integer> frames = new HashMap<>();

	private final SplittableRandom random;

	private final Map<SimulatedNode, TopicProcess> latest = new HashMap<>();

	private final Map<List<Integer>, Long> lastArrival = new HashMap<>();

	TopicSimulation(SimulatedCluster cluster, TopicLimits limits) {
		this.cluster = cluster;
		this.limits = limits;
		this.random = new SplittableRandom(~cluster.setup().seed());
		cluster.listen(this);
	}

	/** Starts a node. Every other process opens its topics only after the start. */
	void start(SimulatedNode node) {
		if (!node.isRunning()) {
			int number = this.processes.size();
			Map<String, String> metadata = (number % 2 == 1) ? TopicProtocol.flagOf(number) : Map.of();
			node.configure(node.settings()
				.toBuilder()
				.metadata(this.withoutTopics.getOrDefault(node.index(), metadata))
				.build());
			node.start();
		}
	}

	TopicProcess process(SimulatedNode node) {
		return this.latest.get(node);
	}

	List<TopicProcess> running() {
		return this.processes.stream().filter(TopicProcess::isRunning).toList();
	}

	@Override
	public void onStarted(SimulatedNode node) {
		TopicProcess started = new TopicProcess(node, this, this.random.split(), this.processes.size());
		this.processes.add(started);
		this.latest.put(node, started);
	}

	@Override
	public void onResumed(SimulatedNode node) {
		process(node).onResumed();
	}

	@Override
	public void onStatePublished(SimulatedNode node, ClusterState before, ClusterState after) {
		this.incarnations.put(after.self(), process(node));
		process(node).onState(after);
	}

	ClusterState asSeen(ClusterState state) {
		return state.toBuilder()
			.members(state.members()
				.stream()
				.map((member) -> this.unannounced.contains(SimulatedCluster.indexOf(member.address()))
						? member.toBuilder().capabilities(Set.of()).build() : member)
				.toList())
			.build();
	}

	void send(SimulatedNode from, NodeId to, TopicFrame frame) {
		List<Integer> pair = List.of(from.index(), SimulatedCluster.indexOf(to.address()));
		this.frames.merge(pair, 1, Integer::sum);
		if (this.blocked.containsAll(pair)) {
			return;
		}
		int fate = this.unreliable ? this.random.nextInt(50) : -1;
		if (fate == 0 || fate == 1) {
			transmit(from, to, frame, this.cluster.now() + this.random.nextInt(40_000));
		}
		if (fate != 1 && fate != 2) {
			transmit(from, to, frame,
					this.lastArrival.merge(pair, this.cluster.now() + this.random.nextInt(3), Math::max));
		}
	}

	private void transmit(SimulatedNode from, NodeId to, TopicFrame frame, long arrival) {
		NodeId sender = from.id();
		SimulatedNode target = this.cluster.node(SimulatedCluster.indexOf(to.address()));
		this.cluster.at(arrival, () -> {
			if (target.isRunning() && target.id().equals(to) && !this.cluster.network().isCut(from, target)) {
				process(target).onFrame(sender, frame);
			}
		});
	}

}
