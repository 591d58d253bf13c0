package com.example.contract.deployment;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStoreAutoConfiguration;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * A node that finds only crashed nodes in the database forms a cluster and gets locks. A
 * copy of the database, taken while the nodes ran, holds what a crash leaves behind.
 */
@Tag("slow")
class RestartContractTests {

	@AutoClose("stop")
	private static Server server;

	private final Members members = new Members();

	private final List<Closeable> sockets = new ArrayList<>();

	@BeforeAll
	static void startServer() throws SQLException {
		server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
	}

	@AfterEach
	void stop() throws IOException {
		this.members.close();
		for (Closeable socket : this.sockets) {
			socket.close();
		}
	}

	/** Each restart has a database of its own, so that they all wait at the same time. */
	@Test
	void crashedNodesHoldNoRestartBackWhetherTheirPortsRefuseOrAreSilent() throws Exception {
		Map<String, ApplicationContext> restarts = new LinkedHashMap<>();
		restarts.put("a cluster with silent ports", restart(silence(crashOfACluster(2)), 0));
		restarts.put("starting nodes with silent ports", restart(silence(crashAtTheStart()), 0));
		restarts.put("a cluster", restart(crashOfACluster(2), 0));
		restarts.put("starting nodes", restart(crashAtTheStart(), 0));
		Crash single = crashOfACluster(1);
		restarts.put("a node on the same port", restart(single, single.ports().get(0)));
		restarts.forEach((crashed, node) -> {
			Duration left = Duration.ofSeconds(90).minusMillis(System.currentTimeMillis() - node.getStartupDate());
			assertThatNoException().as("the first lock after the crash of " + crashed)
				.isThrownBy(() -> node.getBean(ClusterLocks.class).acquire("stock", left).close());
		});
	}

	private Crash crashOfACluster(int size) {
		DataSource database = newDatabase();
		List<ConfigurableApplicationContext> nodes = new ArrayList<>();
		while (nodes.size() < size) {
			ConfigurableApplicationContext node = start(database, "clusterboot.formation-timeout=100ms");
			Members.awaitUp(node);
			nodes.add(node);
			Members.await(nodes.get(0).getBean(Cluster.class)::isLeader);
		}
		return crash(database, nodes);
	}

	private Crash crashAtTheStart() {
		DataSource database = newDatabase();
		return crash(database,
				Stream.generate(() -> start(database, "clusterboot.formation-timeout=1m")).limit(2).toList());
	}

	private static Crash crash(DataSource database, List<ConfigurableApplicationContext> nodes) {
		JdbcTemplate jdbc = new JdbcTemplate(database);
		Members.await(() -> jdbc.queryForList("SELECT * FROM clusterboot_node").size() == nodes.size());
		DataSource copy = newDatabase();
		jdbc.queryForList("SCRIPT", String.class).forEach(new JdbcTemplate(copy)::execute);
		List<Integer> ports = nodes.stream()
			.map((node) -> node.getBean(Cluster.class).self().address().port())
			.toList();
		nodes.forEach(ConfigurableApplicationContext::close);
		return new Crash(copy, ports);
	}

	/**
	 * A connection to a port with a full backlog times out, like one to a deleted pod.
	 */
	private Crash silence(Crash crash) throws IOException {
		for (int port : crash.ports()) {
			ServerSocket listening = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
			this.sockets.add(listening);
			for (int i = 0; i < 2; i++) {
				SocketChannel waiting = SocketChannel.open();
				this.sockets.add(waiting);
				waiting.configureBlocking(false);
				waiting.connect(listening.getLocalSocketAddress());
			}
		}
		return crash;
	}

	private ApplicationContext restart(Crash crash, int port) {
		return start(crash.database(), "clusterboot.port=" + port);
	}

	private ConfigurableApplicationContext start(DataSource database, String property) {
		return this.members.startWithoutWaiting((context) -> {
			context.registerBean(DataSource.class, () -> database);
			context.register(WithDatabase.class);
		}, "clusterboot.seed-nodes=", "clusterboot.contact-points.enabled=true", "clusterboot.contact-points.jdbc=true",
				"clusterboot.quorum.mode=witness", "clusterboot.quorum.long-lease=10s", property);
	}

	private static DataSource newDatabase() {
		return new DriverManagerDataSource(
				"jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
				"sa", "");
	}

	private record Crash(DataSource database, List<Integer> ports) {
	}

	@ImportAutoConfiguration({ ContactPointAutoConfiguration.class, JdbcLeaseStoreAutoConfiguration.class })
	static class WithDatabase {

	}

}
