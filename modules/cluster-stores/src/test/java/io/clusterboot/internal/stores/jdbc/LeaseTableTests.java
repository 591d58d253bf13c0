package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willThrow;

/**
 * Tests for {@link LeaseTable} without a database.
 */
@Tag("slow")
class LeaseTableTests {

	private static final NodeId OWNER = new NodeId(new NodeAddress("a", 1), 1);

	private final Connection connection = Mockito.mock();

	private final DatabaseMetaData database = Mockito.mock();

	private final LeaseTable leases = new LeaseTable(new SingleConnectionDataSource(this.connection, true), false);

	@Test
	void rejectsUnsupportedDatabases() throws SQLException {
		use("Oracle");
		assertThatExceptionOfType(UnsupportedDatabaseException.class).isThrownBy(this.leases::verify)
			.withMessageContaining("Oracle is not supported")
			.withMessageContainingAll("clusterboot.seed-nodes", "clusterboot.kubernetes.lease", "@WitnessDataSource");
	}

	@Test
	void reportsTheCauseOfABrokenConnection() throws SQLException {
		use("PostgreSQL");
		given(this.connection.prepareStatement(anyString())).willThrow(new SQLException("connection reset"));
		willThrow(new SQLException("connection is closed")).given(this.connection).setAutoCommit(false);
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> this.leases.acquire("shop", OWNER, Duration.ofMinutes(2)))
			.havingRootCause()
			.withMessageContaining("connection reset");
	}

	private void use(String product) throws SQLException {
		given(this.connection.getMetaData()).willReturn(this.database);
		given(this.database.getDatabaseProductName()).willReturn(product);
	}

}
