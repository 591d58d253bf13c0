package io.clusterboot.internal.stores.jdbc;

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

	/** Such a store borrows its connections, with the settings of the pool. */
	@Override
	protected LeaseTable newStore() {
		return store(new UnknownPool(pool()));
	}

}
