package com.example.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStoreAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the examples of {@code docs/reference/contact-points.md}.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ContactPointExamplesTests {

	private static Server server;

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa",
			"");

	private final ApplicationContextRunner replica = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ContactPointAutoConfiguration.class, JdbcLeaseStoreAutoConfiguration.class))
		.withBean(DataSource.class, () -> this.database)
		.withPropertyValues("spring.application.name=shop", "clusterboot.host=127.0.0.1", "clusterboot.port=0",
				"clusterboot.formation-timeout=100ms");

	@BeforeAll
	static void startServer() throws SQLException {
		server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
	}

	@AfterAll
	static void stopServer() {
		server.stop();
	}

	@Test
	void secondReplicaFindsTheFirstInTheDatabase(CapturedOutput output) {
		ApplicationContextRunner node = this.replica.withPropertyValues("clusterboot.contact-points.jdbc=true",
				"clusterboot.security.secret=" + UUID.randomUUID());
		node.run((first) -> {
			awaitUp(first, 1);
			node.run((second) -> {
				awaitUp(second, 2);
				assertThat(new JdbcTemplate(this.database).queryForList("SELECT node_address FROM clusterboot_node",
						String.class))
					.containsExactlyInAnyOrder(address(first), address(second));
				await().atMost(Patience.LIMIT)
					.untilAsserted(() -> assertThat(output).containsPattern("formed cluster shop \\(.+\\): 1 member")
						.containsPattern("joined cluster shop \\(.+\\): 2 members, the leader is " + address(first)));
			});
		});
	}

	@Test
	void replicaWaitsForItsFileAndThenFormsACluster(@TempDir Path directory) throws IOException {
		Path file = Files.createFile(directory.resolve("nodes"));
		this.replica.withBean(FileContactPoints.class)
			.withPropertyValues("shop.nodes-file=" + file, "clusterboot.quorum.mode=witness")
			.run((context) -> {
				await().atMost(Patience.LIMIT)
					.untilAsserted(() -> assertThat(context.getBean(Cluster.class).state().blockedBy())
						.contains("the file " + file + ": no member found"));
				Files.write(file, List.of(address(context)));
				awaitUp(context, 1);
			});
	}

	private static String address(ApplicationContext context) {
		return context.getBean(Cluster.class).self().address().toString();
	}

	private static void awaitUp(ApplicationContext context, int members) {
		await().atMost(Patience.LIMIT)
			.untilAsserted(() -> assertThat(context.getBean(Cluster.class).state().members()).hasSize(members)
				.extracting(Member::status)
				.containsOnly(MemberStatus.UP));
	}

}
