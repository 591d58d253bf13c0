package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.time.Duration;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LeaseTable} on an H2 server.
 */
class LeaseTableOnH2Tests extends AbstractLeaseTableTests {

	private static final NodeId OWNER = new NodeId(new NodeAddress("a", 1), 1);

	private static Server server;

	@BeforeAll
	static void startServer() throws SQLException {
		server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
	}

	@AfterAll
	static void stopServer() {
		server.stop();
	}

	@Override
	String url() {
		return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:lease;DB_CLOSE_DELAY=-1";
	}

	@Override
	String user() {
		return "sa";
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:mem:embedded", "jdbc:h2:file:./target/embedded" })
	void rejectsAnEmbeddedDatabase(String url) {
		LeaseTable leases = new LeaseTable(new DriverManagerDataSource(url, "sa", ""));
		assertThatExceptionOfType(IllegalStateException.class)
			.isThrownBy(() -> leases.acquire("shop", OWNER, Duration.ofMinutes(2)))
			.withMessageContaining("embedded in this process")
			.withMessageContaining("Use a database server");
	}

	@Test
	void failsIfTheDatabaseDoesNotRespond() {
		LeaseTable leases = new LeaseTable(new DriverManagerDataSource("jdbc:h2:tcp://127.0.0.1:1/none"));
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> leases.acquire("shop", OWNER, Duration.ofMinutes(2)));
	}

}
