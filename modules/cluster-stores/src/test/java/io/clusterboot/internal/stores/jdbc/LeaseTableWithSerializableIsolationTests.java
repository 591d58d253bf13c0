package io.clusterboot.internal.stores.jdbc;

import org.junit.jupiter.api.Tag;

/**
 * Tests for {@link LeaseTable} on a PostgreSQL server that aborts concurrent writes.
 */
@Tag("slow")
class LeaseTableWithSerializableIsolationTests extends PostgresContract {

	@Override
	String url() {
		return super.url() + "?options=-c%20default_transaction_isolation=serializable";
	}

}
