package io.clusterboot.simulator.entities;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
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

	/** How many shards have moved because they kept failing. */
	int passedOn;

	/** The nodes that have had each id, by their tokens. */
	final Map<String, Map<Long, SimulatedNode>> holders = new HashMap<>();

	long passivationMs;

	/**
	 * The ids that a node reads, or null if its query fails. Null if none is always on.
	 */
	Function<SimulatedNode, Collection<String>> lists;

	/** The size of the range of the processes that start from now on; 0 for none. */
	int size;

	/** The schedules of the listed ids. */
	List<RunRule> rules = List.of();

	/**
	 * How long the application of a process takes to start, before which no run begins.
	 */
	long startMs;

	/** How long each of their runs takes. */
	long runMs;

	/** When the runs of each id have started. */
	final Map<String, List<Long>> runs = new HashMap<>();

	/** Whether the run of an id fails at a node. */
	BiPredicate<SimulatedNode, String> fails = (node, id) -> false;

	/** False stands for a leader that is new at each grant. */
	boolean namesFormerHolders = true;

	/** A node whose announcements are those of a host whose type has no list. */
	SimulatedNode withoutList;

	/** Whether the processes that start on a node neither give nor read promises. */
	Predicate<SimulatedNode> withoutPromises = (node) -> false;

	/** Whether the announcements of one node are lost on their way to another. */
	BiPredicate<SimulatedNode, SimulatedNode> losesAnnouncements = (from, to) -> false;

	/** By how much the clock of a process that starts on a node is ahead. */
	ToLongFunction<SimulatedNode> clockOffsets;

	int maxPayloadBytes = 1 << 20;

	/** All processes, also those that have ended. */
	final List<EntityProcess> history = new ArrayList<>();

	/** A node whose messages to the leader about locks and shards are lost. */
	SimulatedNode withoutLeader;

	private final Map<SimulatedNode, EntityProcess> processes = new LinkedHashMap<>();

	private final Map<List<Integer>, Long> lastArrival = new HashMap<>();

	EntitySimulation(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.random = new SplittableRandom(~cluster.setup().seed());
		this.clockOffsets = (node) -> this.random.nextInt(-400, 400);
		cluster.listen(this);
	}

	/** Gives each id a backlog, so that its runs follow each other. */
	void keepBusy(long runMs) {
		this.rules = List.of(new RunRule("work", new IntervalPolicy(false, Duration.ofMillis(1), Duration.ZERO), null));
		this.runMs = runMs;
	}

	boolean isAlwaysOn() {
		return this.lists != null || this.size > 0;
	}

	/** Starts one of several faults, or ends them all. */
	void injectFault() {
		SimulatedNode node = this.cluster.node(this.random.nextInt(this.cluster.nodes().size()));
		List<SimulatedNode> others = this.cluster.without(node);
		switch (this.random.nextInt(10)) {
			case 0 -> node.crash();
			// the guarantee excludes a majority of the seed nodes that leaves
			case 1 -> this.cluster.node(Math.max(2, node.index())).leave();
			case 2 -> node.pause();
			case 3 -> this.cluster.network().cutBothWays(List.of(node), others);
			case 4 -> this.cluster.network().cut(List.of(node), others.subList(0, 1));
			case 5 -> {
				this.cluster.network().refuse(List.of(node), others);
				this.cluster.network().refuse(others, List.of(node));
			}
			default -> repair();
		}
		this.cluster.runFor(this.random.nextInt(this.random.nextBoolean() ? 300 : 25_000));
	}

	void repair() {
		this.cluster.network().heal();
		this.cluster.nodes().forEach(SimulatedNode::resume);
		this.cluster.nodes().forEach(SimulatedNode::start);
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
		this.history.add(process(node));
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
