package io.clusterboot.spring.autoconfigure.jdbc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterId;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.jdbc.Connections;
import io.clusterboot.internal.stores.jdbc.JdbcContactPoints;
import io.clusterboot.internal.stores.jdbc.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests nodes with {@code clusterboot.contact-points.jdbc} in real time, through outages
 * and crashes. Skipped if PostgreSQL is not installed.
 */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class ContactPointsOnPostgresTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	/** Longer than the validity of a row, and than the lease in these tests. */
	private static final Duration OUTAGE = Duration.ofSeconds(35);

	private final List<ConfigurableApplicationContext> contexts = new CopyOnWriteArrayList<>();

	private PostgresServer server;

	private DriverManagerDataSource database;

	private JdbcTemplate jdbc;

	@BeforeEach
	void startServer() throws IOException, InterruptedException {
		this.server = PostgresServer.start().orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
		this.database = new DriverManagerDataSource(this.server.url(), "postgres", "");
		this.jdbc = new JdbcTemplate(this.database);
	}

	@AfterEach
	void stopAll() throws IOException, InterruptedException {
		this.contexts.forEach(ConfigurableApplicationContext::close);
		if (this.server != null) {
			this.server.close();
		}
	}

	@Test
	void membersOutlastAnOutageThatLosesAllRowsAndANodeThatStartsMeanwhileJoinsThem(CapturedOutput output)
			throws IOException, InterruptedException {
		List<Cluster> members = startTogether(3);
		awaitOneCluster(members);
		ClusterId id = members.get(0).state().clusterId();
		List<NodeId> incarnations = members.stream().map(Cluster::self).toList();
		// PostgreSQL empties such a table after a crash.
		this.jdbc.execute("ALTER TABLE clusterboot_node SET UNLOGGED");
		int logged = output.length();
		long start = System.nanoTime();
		this.server.stop();
		Cluster late = start();
		await().during(OUTAGE).atMost(TIMEOUT).failFast(() -> {
			assertThat(late.state().clusterId()).isNull();
			assertThat(members).allSatisfy((member) -> assertThat(member.state().members()).hasSize(3));
		}).until(() -> true);
		assertThat(late.state().blockedBy()).singleElement()
			.asString()
			.startsWith("the table clusterboot_node: the row of this member cannot be written: ");
		List<String> lines = output.getAll().substring(logged).lines().toList();
		int intervals = (int) Duration.ofNanos(System.nanoTime() - start).toSeconds() / 10 + 1;
		assertThat(lines).anyMatch((line) -> line.matches(".*Not in a cluster after .* clusterboot_node.*"))
			.noneMatch((line) -> line.startsWith("\tat "))
			.filteredOn((line) -> line.contains("The lookup of contact points failed"))
			.hasSizeBetween(members.size(), members.size() * intervals);
		this.server.resume();
		await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> late.state().clusterId() != null);
		assertThat(late.state().clusterId()).isEqualTo(id);
		awaitOneCluster(List.of(late, members.get(0), members.get(1), members.get(2)));
		assertThat(members).map(Cluster::self).isEqualTo(incarnations);
		await().atMost(TIMEOUT).until(() -> validRows() == 4);
	}

	@Test
	void nodesThatStartAmongTheRowsOfFiveHundredCrashedOnesBecomeOneCluster() throws IOException {
		try (Socket refusing = new Socket(); Connections connections = new Connections(this.database, false)) {
			refusing.bind(new InetSocketAddress("0.0.0.0", 0));
			new JdbcContactPoints(connections).verify(null);
			this.jdbc.update(
					"INSERT INTO clusterboot_node SELECT 'cluster', n, 1, "
							+ "'127.0.' || n / 250 || '.' || n % 250 + 2 || ':' || ?, "
							+ "(EXTRACT(EPOCH FROM now()) + 30) * 1000000 FROM generate_series(0, 499) n",
					refusing.getLocalPort());
			awaitOneCluster(startTogether(3));
			await().atMost(TIMEOUT)
				.until(() -> this.jdbc.queryForObject("SELECT COUNT(*) FROM clusterboot_node", Integer.class) == 3);
			// By now, the first row of each node would have expired.
			assertThat(validRows()).isEqualTo(3);
		}
	}

	private List<Cluster> startTogether(int count) {
		List<ConfigurableApplicationContext> created = IntStream.range(0, count).mapToObj((node) -> create()).toList();
		created.parallelStream().forEach(ConfigurableApplicationContext::refresh);
		return created.stream().map((context) -> context.getBean(Cluster.class)).toList();
	}

	private Cluster start() {
		return startTogether(1).get(0);
	}

	private ConfigurableApplicationContext create() {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("clusterboot.contact-points.jdbc=true", "clusterboot.port=0", "clusterboot.quorum.long-lease=10s",
					"spring.datasource.url=" + this.server.url(), "spring.datasource.username=postgres")
			.applyTo(context);
		context.register(ContactPointsInDatabaseTests.Application.class);
		this.contexts.add(context);
		return context;
	}

	private static void awaitOneCluster(List<Cluster> nodes) {
		await().atMost(TIMEOUT).untilAsserted(() -> {
			assertThat(nodes).allSatisfy((node) -> assertThat(node.state().members()).hasSameSizeAs(nodes)
				.extracting(Member::status)
				.containsOnly(MemberStatus.UP));
			assertThat(nodes).filteredOn(Cluster::isLeader).hasSize(1);
		});
	}

	private int validRows() {
		return this.jdbc.queryForObject(
				"SELECT COUNT(*) FROM clusterboot_node WHERE valid_until_micros > EXTRACT(EPOCH FROM now()) * 1000000",
				Integer.class);
	}

}
