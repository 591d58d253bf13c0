package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.time.Duration;

import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LeaseTable} and {@link JdbcContactPoints} on an H2 server.
 */
class LeaseTableOnH2Tests extends JdbcContactPointsContract {

	private Server server;

	@BeforeAll
	void startServer() throws SQLException {
		this.server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
		jdbc().execute("SET DB_CLOSE_DELAY -1");
	}

	@AfterAll
	void stopServer() {
		this.server.stop();
	}

	@Override
	String url() {
		return "jdbc:h2:tcp://127.0.0.1:" + this.server.getPort() + "/mem:lease";
	}

	@Override
	String administrator() {
		return "sa";
	}

	@Override
	void createUser() {
		jdbc().batchUpdate("DROP USER IF EXISTS application", "CREATE USER application PASSWORD ''");
	}

	/** H2 lets other sessions write to a new table before it has its primary key. */
	@Override
	protected boolean createsTablesAtomically() {
		return false;
	}

	/** The driver ignores the timeout of a validation. */
	@Override
	Duration silenceLimit() {
		return Duration.ofSeconds(20);
	}

	/** The driver prepares a statement, and its timeout, before it runs them. */
	@Override
	int roundTripsOfAStatement() {
		return 5;
	}

	/** H2 repeats each attempt to connect for more than a second. */
	@Test
	@Tag("slow")
	@Override
	protected void anOutageIsAFailureAndNoAnswer() {
		super.anOutageIsAFailureAndNoAnswer();
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:mem:embedded", "jdbc:h2:file:./target/embedded" })
	void rejectsAnEmbeddedDatabase(String url) {
		LeaseTable leases = store(new DriverManagerDataSource(url, "sa", ""));
		assertThatExceptionOfType(UnsupportedDatabaseException.class).isThrownBy(() -> leases.acquire(NAME, A, LONG))
			.withMessageContaining("embedded in this process")
			.withMessageContaining("Use a database server");
	}

}
