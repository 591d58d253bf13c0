package io.clusterboot.simulator.buckets;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Gives each process of a simulated cluster its rate limits. Frames are lost in a cut. An
 * unreliable network also loses and delays them at random.
 */
final class BucketSimulation implements SimulationListener {

	final SimulatedCluster cluster;

	final SplittableRandom random;

	/** All processes that ever ran. */
	final List<BucketProcess> processes = new ArrayList<>();

	/** The requests that were admitted, by key. */
	final Map<String, Integer> admitted = new HashMap<>();

	long maxBytes = 1 << 20;

	boolean unreliable;

	/** What a request may take, unless hosts answer slowly. */
	long maxWaitMs = 1000;

	/** The time that a connection needs for a request. */
	int serviceMs;

	private final Map<List<NodeId>, Long> busyUntil = new HashMap<>();

	/** How long copies are on their way, as when there are many. */
	int handOverDelayMs;

	private final Map<SimulatedNode, BucketProcess> latest = new HashMap<>();

	BucketSimulation(SimulatedCluster cluster) {
		this.cluster = cluster;
		this.random = new SplittableRandom(~cluster.setup().seed());
		cluster.listen(this);
	}

	BucketProcess process(SimulatedNode node) {
		return this.latest.get(node);
	}

	/** Returns the processes to which a load balancer sends requests. */
	List<BucketProcess> serving() {
		return this.processes.stream().filter(BucketProcess::isServing).toList();
	}

	BucketProcess any() {
		List<BucketProcess> serving = serving();
		return serving.get(this.random.nextInt(serving.size()));
	}

	@Override
	public void onStarted(SimulatedNode node) {
		BucketProcess started = new BucketProcess(node, this);
		this.processes.add(started);
		this.latest.put(node, started);
	}

	@Override
	public void onResumed(SimulatedNode node) {
		process(node).onResumed();
	}

	@Override
	public void onStatePublished(SimulatedNode node, ClusterState before, ClusterState after) {
		process(node).onState(after);
	}

	void send(SimulatedNode from, NodeId to, BucketFrame frame) {
		int fate = this.unreliable ? this.random.nextInt(20) : -1;
		int delay = (fate == 1) ? this.random.nextInt(3000) : 1 + this.random.nextInt(3);
		if (frame instanceof BucketFrame.HandOver handOver && !handOver.copies().isEmpty()) {
			delay += this.handOverDelayMs;
		}
		NodeId sender = from.id();
		SimulatedNode target = this.cluster.node(SimulatedCluster.indexOf(to.address()));
		long arrival = this.cluster.now() + delay;
		if (this.serviceMs > 0 && !(frame instanceof BucketFrame.Answer)) {
			arrival = Math.max(arrival, this.busyUntil.getOrDefault(List.of(sender, to), 0L) + this.serviceMs);
			this.busyUntil.put(List.of(sender, to), arrival);
		}
		this.cluster.at(arrival, () -> {
			if (fate != 0 && target.isRunning() && target.id().equals(to)
					&& !this.cluster.network().isCut(from, target)) {
				process(target).onFrame(sender, frame);
			}
		});
	}

}
