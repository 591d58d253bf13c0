package com.example.contract.caches;

import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import com.example.contract.Members;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStoreAutoConfiguration;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static com.example.contract.caches.Caches.cache;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Without a write or a failure, a cache keeps its values. */
@Tag("slow")
class QuietCacheContractTests {

	@RegisterExtension
	final Caches members = new Caches();

	private static Server server;

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

	@BeforeAll
	static void startServer() throws SQLException {
		server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
	}

	@AfterAll
	static void stopServer() {
		server.stop();
	}

	/** A read would end the rest, and a shorter bound than the default allows none. */
	@Test
	void newReplicasAndAnIdleBoundClearNothing() {
		ApplicationContext first = start();
		cache(first, "prices").put("tea", 1);
		long pastBound = System.nanoTime() + Duration.ofSeconds(11).toNanos();
		start();
		ApplicationContext third = start();
		Members.await(() -> System.nanoTime() - pastBound > 0);
		assertThat(cache(first, "prices").get("tea")).isNotNull();
		cache(third, "prices").evict("tea");
		await().atMost(Duration.ofSeconds(2)).until(() -> cache(first, "prices").get("tea") == null);
	}

	private ApplicationContext start() {
		return this.members.start(
				Caches.with(ContactPoints.class)
					.andThen((beans) -> beans.registerBean(DataSource.class, () -> this.database)),
				"clusterboot.seed-nodes=", "clusterboot.contact-points.enabled=true",
				"clusterboot.formation-timeout=100ms", "clusterboot.contact-points.jdbc=true",
				"clusterboot.bind-host=127.0.0.1", "clusterboot.security.insecure=true", "clusterboot.name=quiet",
				"clusterboot.quorum.mode=witness");
	}

	@ImportAutoConfiguration({ JdbcLeaseStoreAutoConfiguration.class, ContactPointAutoConfiguration.class })
	static class ContactPoints {

	}

}
