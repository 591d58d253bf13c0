package io.clusterboot.ownership;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.testsupport.Patience;

/**
 * Real nodes of one cluster in this process. The first one is the seed node and the
 * leader.
 */
final class TestNodes implements AutoCloseable {

	private static final NodeAddress ANY_PORT = new NodeAddress("127.0.0.1", 0);

	private final List<ClusterNode> nodes = new ArrayList<>();

	ClusterNode start() {
		return start(Patience.settings());
	}

	ClusterNode start(Duration shutdownTimeout) {
		return start(Patience.settings().shutdownTimeout(shutdownTimeout));
	}

	ClusterNode start(ClusterSettings.Builder settings) {
		List<NodeAddress> seedNodes = this.nodes.isEmpty() ? List.of()
				: List.of(this.nodes.get(0).cluster().self().address());
		ClusterNode node = ClusterNode.start(settings.name("ownership").address(ANY_PORT).seedNodes(seedNodes).build());
		this.nodes.add(node);
		await("the node is UP",
				() -> node.cluster()
					.state()
					.selfMember()
					.filter((member) -> member.status() == MemberStatus.UP)
					.isPresent());
		// a node that joins before the first election wins it if its port is lower
		await("there is a leader", () -> node.cluster().state().leader() != null);
		return node;
	}

	/** Starts a node whose only seed node does not run. */
	ClusterNode startOutside() throws IOException {
		int port;
		try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			port = free.getLocalPort();
		}
		ClusterNode node = ClusterNode.start(ClusterSettings.builder()
			.name("outside")
			.address(ANY_PORT)
			.seedNodes(List.of(new NodeAddress("127.0.0.1", port)))
			.build());
		this.nodes.add(node);
		return node;
	}

	static void await(String what, BooleanSupplier condition) {
		long deadline = System.nanoTime() + Patience.or(Duration.ofSeconds(30)).toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - deadline >= 0) {
				throw new AssertionError("Not in time: " + what);
			}
			try {
				Thread.sleep(5);
			}
			catch (InterruptedException ex) {
				throw new AssertionError("Interrupted", ex);
			}
		}
	}

	@Override
	public void close() {
		this.nodes.forEach(ClusterNode::close);
	}

}
