package io.clusterboot.spring.autoconfigure.jdbc;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

import javax.sql.DataSource;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.jdbc.LeaseTable;
import org.jspecify.annotations.Nullable;

/**
 * {@link DeputyLeaseStore} in the tables {@code clusterboot_lease} and
 * {@code clusterboot_lease_entry} of a database that all members share. Supports
 * PostgreSQL, MariaDB, MySQL and H2 servers. Creates the tables on first use. Safe for
 * use by many threads.
 * <p>
 * Each statement is a conditional write that the database commits immediately, so a
 * paused member never holds a lock that blocks other members. Leases expire by the clock
 * of the database. For a HikariCP pool, the store keeps one connection outside the pool.
 * <p>
 * With {@code clusterboot.quorum.mode=witness}, you need not create this store. A store
 * that you create yourself ignores {@code clusterboot.jdbc.schema} and
 * {@code clusterboot.jdbc.initialize-schema}. If such a store uses another database than
 * {@code clusterboot.contact-points.jdbc}, the members do not check that their stores
 * share one database. After a failover of the database, such a store waits only until the
 * leader has reached the new primary, and does not wait for the other members. To give
 * the witness its own {@code DataSource}, declare a bean with {@link WitnessDataSource}
 * instead.
 */
public final class JdbcLeaseStore implements DeputyLeaseStore, AutoCloseable {

	/**
	 * The statement that creates the first table on PostgreSQL and H2. Run it if the
	 * application may not create tables.
	 */
	public static final String CREATE_TABLE = LeaseTable.CREATE_TABLE;

	private final LeaseTable table;

	/**
	 * Create a store.
	 * @param dataSource the data source of the database that all members share
	 */
	public JdbcLeaseStore(DataSource dataSource) {
		this(new LeaseTable(dataSource, true));
	}

	JdbcLeaseStore(LeaseTable table) {
		this.table = table;
	}

	@Override
	public OptionalLong acquire(String name, NodeId owner, Duration validity) {
		return this.table.acquire(name, owner, validity);
	}

	@Override
	public void release(String name, long token) {
		this.table.release(name, token);
	}

	@Override
	public void takeOver(String name) {
		this.table.takeOver(name);
	}

	@Override
	public boolean supportsDeputies() {
		return this.table.supportsDeputies();
	}

	@Override
	public Optional<Reading> read(String name) {
		return this.table.read(name);
	}

	@Override
	public OptionalLong take(String name, @Nullable String revision, Entry entry) {
		return this.table.take(name, revision, entry);
	}

	@Override
	public boolean renew(String name, long token, Entry entry) {
		return this.table.renew(name, token, entry);
	}

	@Override
	public void release(String name, NodeId holder, long token, boolean keysFree) {
		this.table.release(name, holder, token, keysFree);
	}

	/** Closes the connection of the store, but not the data source. */
	@Override
	public void close() {
		this.table.close();
	}

	LeaseTable table() {
		return this.table;
	}

}
