package io.clusterboot.benchmarks.ownership;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.benchmarks.ownership.SingletonMember.Event;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStore;
import io.clusterboot.standalone.ClusterNode;

/**
 * A process of {@link TakeoverCommand}. It claims the singleton after the first byte of
 * its standard input, so that the command chooses the owner, and runs until that input
 * ends.
 */
public final class TakeoverMember {

	private static final String HOST = "127.0.0.1";

	private TakeoverMember() {
	}

	/**
	 * Runs the member.
	 * @param args the port, the first of the ports of all members, the topology, the name
	 * of the cluster, and the JDBC URL of the witness
	 * @throws IOException if the input cannot be read
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		int firstPort = Integer.parseInt(args[1]);
		Topology topology = Topology.valueOf(args[2]);
		List<NodeAddress> addresses = IntStream.range(firstPort, firstPort + topology.members())
			.mapToObj((port) -> new NodeAddress(HOST, port))
			.toList();
		ClusterSettings settings = topology.settings(addresses)
			.name(args[3])
			.address(new NodeAddress(HOST, Integer.parseInt(args[0])))
			.build();
		try (HikariDataSource database = new HikariDataSource()) {
			database.setJdbcUrl(args[4]);
			ClusterNode.Builder builder = ClusterNode.builder(settings);
			if (settings.quorum().mode() == QuorumMode.WITNESS) {
				builder.leaseStore(new JdbcLeaseStore(database));
			}
			try (ClusterNode node = builder.start()) {
				run(node, topology.members());
			}
		}
	}

	private static void run(ClusterNode node, int members) throws IOException, InterruptedException {
		if (Formation.awaitRole(node, members) == Role.leader) {
			SingletonMember.report(Event.LEADS);
		}
		SingletonMember.report(Event.READY);
		if (System.in.read() >= 0) {
			node.ownership().claim("job", new ReportingOwner());
			System.in.transferTo(OutputStream.nullOutputStream());
		}
	}

}
