package io.clusterboot.benchmarks.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;

/**
 * Three members of Cluster Boot. The clients are the two that are not the leader, so each
 * lock needs a message to another member and its answer.
 */
final class ClusterBootLocks implements LockSystem {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final String ECHO = "echo";

	private final List<ClusterNode> nodes = new ArrayList<>();

	private final List<ClusterNode> clients = new ArrayList<>();

	ClusterBootLocks() throws InterruptedException {
		List<NodeAddress> seeds = List.of();
		for (int i = 0; i < 3; i++) {
			ClusterNode node = ClusterNode
				.start(ClusterSettings.builder().address(new NodeAddress("127.0.0.1", 0)).seedNodes(seeds).build());
			node.messenger()
				.handle(HandlerRegistration.of(ECHO, IncomingMessage::payload, String.class).runningOnEventLoop());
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

	/** Asks the leader and waits for its answer, which is the least that a lock needs. */
	void ask(int client, String text) throws InterruptedException {
		ClusterNode node = this.clients.get(client);
		NodeId leader = Objects.requireNonNull(node.cluster().state().leader());
		node.messenger().call(leader, ECHO, text, Map.of(), String.class, TIMEOUT);
	}

	@Override
	public void close() {
		this.nodes.forEach(ClusterNode::close);
	}

}
