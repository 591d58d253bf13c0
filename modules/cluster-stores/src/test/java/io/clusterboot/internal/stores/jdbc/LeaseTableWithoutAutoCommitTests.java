package io.clusterboot.internal.stores.jdbc;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.Tag;

/**
 * Tests for {@link LeaseTable} on PostgreSQL with a pool that turns auto-commit off.
 */
@Tag("slow")
class LeaseTableWithoutAutoCommitTests extends PostgresContract {

	@Override
	HikariDataSource pool() {
		HikariDataSource pool = super.pool();
		pool.setAutoCommit(false);
		return pool;
	}

	/** Connections are borrowed from such a pool, with its settings. */
	@Override
	DataSource dataSource() {
		return new UnknownPool(pool());
	}

}
