package io.clusterboot.spring.autoconfigure.jdbc;

import java.time.Duration;
import java.util.OptionalLong;

import javax.sql.DataSource;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.jdbc.LeaseTable;

/**
 * {@link LeaseStore} in the table {@code clusterboot_lease} of a database that all nodes
 * share. Supports PostgreSQL and H2 servers. Creates the table on first use. Safe for use
 * by many threads.
 * <p>
 * Each statement is a conditional write that the database commits immediately, so a node
 * that is paused never holds a lock that blocks others. Leases expire by the clock of the
 * database.
 */
public final class JdbcLeaseStore implements LeaseStore {

	/**
	 * The statement that creates the table. Run it if the application may not create
	 * tables.
	 */
	public static final String CREATE_TABLE = LeaseTable.CREATE_TABLE;

	private final LeaseTable table;

	/**
	 * Create a store.
	 * @param dataSource the data source of the database that all nodes share
	 */
	public JdbcLeaseStore(DataSource dataSource) {
		this.table = new LeaseTable(dataSource);
	}

	@Override
	public OptionalLong acquire(String name, NodeId owner, Duration validity) {
		return this.table.acquire(name, owner, validity);
	}

	@Override
	public void release(String name, long token) {
		this.table.release(name, token);
	}

	void verify() {
		this.table.verify();
	}

}
