package io.clusterboot.spring.autoconfigure.jdbc;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/**
 * Tests nodes whose witness is PostgreSQL with an asynchronous replica. Skipped if
 * PostgreSQL is not installed.
 */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class FailoverOnPostgresTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	private PostgresServer primary;

	private PostgresServer replica;

	@BeforeEach
	void startServers() throws IOException, InterruptedException {
		this.primary = PostgresServer.start().orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
		this.replica = this.primary.startStandby();
	}

	@AfterEach
	void stopAll() throws IOException, InterruptedException {
		this.contexts.forEach(ConfigurableApplicationContext::close);
		for (PostgresServer server : new PostgresServer[] { this.primary, this.replica }) {
			if (server != null) {
				server.close();
			}
		}
	}

	@Test
	void aLockOutlastsARestartAndASwitchover() throws Exception {
		ConfigurableApplicationContext first = start();
		await().atMost(TIMEOUT).until(first.getBean(Cluster.class)::isLeader);
		Cluster second = start().getBean(Cluster.class);
		await().atMost(TIMEOUT)
			.until(() -> second.state().selfMember().filter((own) -> own.status() == MemberStatus.UP).isPresent());
		awaitInReplica("clusterboot_lease_entry WHERE deputies <> ''");
		try (ClusterLock lock = first.getBean(ClusterLocks.class).tryAcquire("invoices", TIMEOUT)) {
			this.primary.stop();
			this.primary.resume();
			awaitRenewal(this.primary);
			promote();
			awaitRenewal(this.replica);
			assertThat(lock.isHeld()).isTrue();
		}
	}

	@Test
	void workWaitsForANodeThatIsLostWithThePrimaryUntilATakeOver(CapturedOutput output) throws Exception {
		Cluster node = start().getBean(Cluster.class);
		await().atMost(TIMEOUT).until(node::isLeader);
		jdbc(this.primary).update("INSERT INTO clusterboot_node VALUES ('cluster', 'lost', 1, '127.0.0.1:1', "
				+ "(EXTRACT(EPOCH FROM now()) + 30) * 1000000)");
		awaitInReplica("clusterboot_node WHERE node_id = 'lost'");
		promote();
		await().atMost(TIMEOUT).untilAsserted(() -> {
			assertThat(node.state().blockedBy()).anySatisfy((reason) -> assertThat(reason)
				.contains("the witness withholds its vote", "127.0.0.1:1", "take-over"));
			assertThat(output).contains("[membership.witness-failover]");
		});
		assertThat(node.isLeader()).isFalse();
		node.takeOver().join();
		await().atMost(TIMEOUT).until(node::isLeader);
		awaitRenewal(this.replica);
	}

	@Test
	void aDatabaseThatOnlySpeaksTheProtocolHoldsContactPointsButIsNoWitness() {
		jdbc(this.primary).batchUpdate("CREATE FUNCTION public.version() RETURNS text RETURN 'CockroachDB CCL v24.3.1'",
				"ALTER USER postgres SET search_path = public, pg_catalog");
		for (String seedNodes : List.of("", "192.0.2.1:7946,192.0.2.2:7946")) {
			assertThatRuntimeException()
				.isThrownBy(() -> start("clusterboot.quorum.mode=witness", "clusterboot.seed-nodes=" + seedNodes))
				.havingRootCause()
				.isInstanceOf(InvalidSettingException.class)
				.withMessageContaining("CockroachDB cannot be the witness");
		}
		Cluster node = start("clusterboot.quorum.mode=none").getBean(Cluster.class);
		await().atMost(TIMEOUT).until(node::isLeader);
	}

	private void promote() throws IOException, InterruptedException {
		this.primary.stop();
		assertThat(jdbc(this.replica).queryForObject("SELECT pg_promote()", Boolean.class)).isTrue();
	}

	private void awaitInReplica(String rows) {
		await().atMost(TIMEOUT)
			.until(() -> jdbc(this.replica).queryForObject("SELECT COUNT(*) FROM " + rows, Integer.class) > 0);
	}

	/** A node that only restores its last write does not raise the version. */
	private static void awaitRenewal(PostgresServer server) {
		String version = "SELECT entry_version FROM clusterboot_lease_entry";
		long before = jdbc(server).queryForObject(version, Long.class);
		await().atMost(TIMEOUT).until(() -> jdbc(server).queryForObject(version, Long.class) > before + 2);
	}

	private ConfigurableApplicationContext start(String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		String servers = this.primary.url().replace("/postgres", "," + this.replica.url().split("//", -1)[1]);
		TestPropertyValues.of("clusterboot.contact-points.jdbc=true", "clusterboot.port=0",
				"spring.datasource.url=" + servers + "?targetServerType=primary", "spring.datasource.username=postgres")
			.and(properties)
			.applyTo(context);
		context.register(Application.class);
		this.contexts.add(context);
		context.refresh();
		return context;
	}

	private static JdbcTemplate jdbc(PostgresServer server) {
		return new JdbcTemplate(new DriverManagerDataSource(server.url(), "postgres", ""));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
