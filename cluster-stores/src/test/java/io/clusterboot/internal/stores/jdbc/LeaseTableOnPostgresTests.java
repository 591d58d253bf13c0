package io.clusterboot.internal.stores.jdbc;

import java.io.IOException;
import java.time.Duration;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link LeaseTable} on a PostgreSQL server. They are skipped if PostgreSQL is
 * not installed.
 */
@Tag("slow")
class LeaseTableOnPostgresTests extends AbstractLeaseTableTests {

	private static final NodeId OWNER = new NodeId(new NodeAddress("a", 1), 1);

	private static @Nullable PostgresServer server;

	@BeforeAll
	static void startServer() throws IOException, InterruptedException {
		server = PostgresServer.start().orElse(null);
		assumeTrue(server != null, "PostgreSQL is not installed");
	}

	@AfterAll
	static void stopServer() throws IOException, InterruptedException {
		if (server != null) {
			server.close();
		}
	}

	@Override
	String url() {
		return server.url();
	}

	@Override
	String user() {
		return "postgres";
	}

	@Test
	void reportsTheStatementIfTheUserMayNotCreateTheTable() {
		JdbcTemplate administrator = new JdbcTemplate(new DriverManagerDataSource(url(), user(), ""));
		administrator.execute("CREATE ROLE application LOGIN");
		administrator.execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC");
		LeaseTable leases = new LeaseTable(new DriverManagerDataSource(url(), "application", ""));
		assertThatExceptionOfType(LeaseTableException.class)
			.isThrownBy(() -> leases.acquire("shop", OWNER, Duration.ofMinutes(2)))
			.withMessageContaining("permission denied")
			.withMessageContaining("Create it with: " + LeaseTable.CREATE_TABLE);
		administrator.execute(LeaseTable.CREATE_TABLE);
		administrator.execute("GRANT SELECT, UPDATE ON clusterboot_lease TO application");
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(leases::verify)
			.havingRootCause()
			.withMessageContaining("permission denied");
		administrator.execute("GRANT INSERT ON clusterboot_lease TO application");
		leases.verify();
		assertThat(leases.acquire("shop", OWNER, Duration.ofMinutes(2))).isPresent();
	}

}
