package io.clusterboot.benchmarks.ownership;

import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.benchmarks.ownership.SingletonMember.Event;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;

/**
 * A singleton of Cluster Boot.
 */
final class ClusterBootSingleton implements AutoCloseable {

	private static final String HOST = "127.0.0.1";

	private final ClusterNode node;

	ClusterBootSingleton(int port, int firstPort) throws InterruptedException {
		List<NodeAddress> seeds = IntStream.range(firstPort, firstPort + SingletonMember.MEMBERS)
			.mapToObj((seed) -> new NodeAddress(HOST, seed))
			.toList();
		this.node = ClusterNode
			.start(ClusterSettings.builder().address(new NodeAddress(HOST, port)).seedNodes(seeds).build());
		this.node.ownership().claim("job", new ReportingOwner());
		while (this.node.cluster().state().members().size() < SingletonMember.MEMBERS) {
			Thread.sleep(10);
		}
		SingletonMember.report(Event.READY);
	}

	@Override
	public void close() {
		this.node.close();
	}

}
