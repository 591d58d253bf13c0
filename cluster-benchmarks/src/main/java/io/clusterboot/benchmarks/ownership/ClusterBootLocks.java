package io.clusterboot.benchmarks.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;

/**
 * Three members of Cluster Boot. The clients are the two that are not the leader, so each
 * lock needs a message to another member and its answer.
 */
final class ClusterBootLocks implements LockSystem {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private final List<ClusterNode> nodes = new ArrayList<>();

	private final List<ClusterNode> clients = new ArrayList<>();

	ClusterBootLocks() throws InterruptedException {
		List<NodeAddress> seeds = List.of();
		for (int i = 0; i < 3; i++) {
			ClusterNode node = ClusterNode
				.start(ClusterSettings.builder().address(new NodeAddress("127.0.0.1", 0)).seedNodes(seeds).build());
			this.nodes.add(node);
			while (node.cluster().state().members().size() <= i) {
				Thread.onSpinWait();
			}
			seeds = List.of(this.nodes.get(0).cluster().self().address());
		}
		for (ClusterNode node : this.nodes) {
			if (Formation.awaitRole(node, this.nodes.size()) == Role.follower) {
				this.clients.add(node);
			}
		}
	}

	@Override
	public Runnable lock(int client, String name) throws InterruptedException {
		ClusterLock lock = this.clients.get(client).locks().tryAcquire(name, TIMEOUT);
		if (lock == null) {
			throw new IllegalStateException("No lock after " + TIMEOUT);
		}
		return lock::close;
	}

	@Override
	public void close() {
		this.nodes.forEach(ClusterNode::close);
	}

}
