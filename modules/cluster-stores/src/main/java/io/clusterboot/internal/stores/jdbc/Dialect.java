package io.clusterboot.internal.stores.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Locale;

import io.clusterboot.internal.Limits;

/**
 * The SQL that differs between the supported databases. Times are exchanged as
 * microseconds since 1970, so that no time zone of a session or a driver applies.
 */
enum Dialect {

	POSTGRESQL, H2, MYSQL;

	private static final String LEASE_COLUMNS = "lease_name VARCHAR(300) NOT NULL PRIMARY KEY, "
			+ "lease_owner VARCHAR(300) NOT NULL, lease_token BIGINT NOT NULL, valid_until ";

	static final String CREATE_LEASE_TABLE = "CREATE TABLE IF NOT EXISTS clusterboot_lease (" + LEASE_COLUMNS
			+ "TIMESTAMP WITH TIME ZONE NOT NULL)";

	/** The columns that begin with "for" identify the state of the lease. */
	private static final String CREATE_ENTRY_TABLE = "CREATE TABLE IF NOT EXISTS clusterboot_lease_entry ("
			+ "lease_name VARCHAR(300) NOT NULL PRIMARY KEY, format_version INTEGER NOT NULL, "
			+ "for_token BIGINT NOT NULL, for_until_micros BIGINT NOT NULL, entry_version BIGINT NOT NULL, "
			+ "deputies VARCHAR(2000) NOT NULL, short_until_micros BIGINT NOT NULL, token_bound BIGINT NOT NULL, "
			+ "keys_free BOOLEAN NOT NULL)";

	private static final String CREATE_NODE_TABLE = "CREATE TABLE IF NOT EXISTS clusterboot_node ("
			+ "cluster_name VARCHAR(300) NOT NULL, node_id VARCHAR(36) NOT NULL, format_version INTEGER NOT NULL, "
			+ "node_address VARCHAR(300) NOT NULL, valid_until_micros BIGINT NOT NULL, "
			+ "PRIMARY KEY (cluster_name, node_id))";

	static final String DELETE_NODE = "DELETE FROM clusterboot_node WHERE cluster_name = :cluster AND node_id = :id";

	/** The defaults of a server may lack transactions, and ignore the case of names. */
	private static final String MYSQL_OPTIONS = " ENGINE=InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";

	static Dialect of(DatabaseMetaData database) throws SQLException {
		String product = String.valueOf(database.getDatabaseProductName());
		return switch (product) {
			case "PostgreSQL" -> POSTGRESQL;
			case "MySQL", "MariaDB" -> MYSQL;
			case "H2" -> requireServer(String.valueOf(database.getURL()).toLowerCase(Locale.ROOT));
			default -> throw new UnsupportedDatabaseException(product
					+ " is not supported, only PostgreSQL, MariaDB, MySQL and H2 servers are. The cluster needs no "
					+ "database if you list three nodes in clusterboot.seed-nodes and set clusterboot.quorum.mode=seeds, or on Kubernetes "
					+ "with clusterboot.contact-points.dns-name and clusterboot.kubernetes.lease=true. Then leave "
					+ "clusterboot.contact-points.jdbc unset. You can also give it another database with @WitnessDataSource");
		};
	}

	/** If each process had its own database, every group would acquire the lease. */
	private static Dialect requireServer(String url) {
		if (url.startsWith("jdbc:h2:") && !url.startsWith("jdbc:h2:tcp:") && !url.startsWith("jdbc:h2:ssl:")
				&& !url.contains("auto_server=true")) {
			throw new UnsupportedDatabaseException(
					"The database is embedded in this process, so other members cannot reach it (" + url
							+ "). Use a database server that all members share");
		}
		return H2;
	}

	String create(Table table) {
		String statement = switch (table) {
			case NODE -> CREATE_NODE_TABLE;
			case ENTRY -> CREATE_ENTRY_TABLE;
			case LEASE -> (this != MYSQL) ? CREATE_LEASE_TABLE
					: "CREATE TABLE IF NOT EXISTS clusterboot_lease (" + LEASE_COLUMNS + "DATETIME(6) NOT NULL)";
		};
		return (this != MYSQL) ? statement : statement + MYSQL_OPTIONS;
	}

	String renewNode() {
		return "UPDATE clusterboot_node SET format_version = :format, node_address = :address, valid_until_micros = "
				+ now() + " + :validity WHERE cluster_name = :cluster AND node_id = :id";
	}

	String insertNode() {
		return insertNode(now() + " + :validity");
	}

	String insertNode(String expiry) {
		return "INSERT INTO clusterboot_node (cluster_name, node_id, format_version, node_address, valid_until_micros) "
				+ "VALUES (:cluster, :id, :format, :address, " + expiry + ")";
	}

	String selectNodes() {
		String latestFirst = " ORDER BY valid_until_micros DESC";
		return onPrimary("SELECT node_id, format_version, node_address, valid_until_micros, " + now()
				+ " AS now_micros FROM clusterboot_node WHERE cluster_name = :cluster" + latestFirst + " LIMIT "
				+ Limits.MEMBERS, latestFirst);
	}

	String deleteExpiredNodes() {
		return "DELETE FROM clusterboot_node WHERE cluster_name = :cluster AND format_version = :format "
				+ "AND valid_until_micros < " + now() + " - :since";
	}

	/** Returns one row with the time, even if the lease does not exist. */
	String select(boolean withEntry) {
		return onPrimary("SELECT " + now() + " AS now_micros, l.lease_owner, l.lease_token, " + micros("l.valid_until")
				+ " AS until_micros" + (withEntry ? ", e.*" : "")
				+ " FROM (SELECT 1 AS one) o LEFT JOIN clusterboot_lease l ON l.lease_name = :name"
				+ (withEntry ? " LEFT JOIN clusterboot_lease_entry e ON e.lease_name = :name" : ""), "");
	}

	/**
	 * Proxies such as Pgpool-II, MaxScale and ProxySQL send a plain query to a standby,
	 * but a locking one to the primary. The clause does not apply to the inner query, so
	 * it locks no row and waits for none.
	 */
	String onPrimary(String query, String order) {
		return switch (this) {
			case POSTGRESQL -> "WITH q AS (" + query + ") SELECT * FROM q" + order + " FOR UPDATE";
			case MYSQL -> "SELECT * FROM (" + query + ") q" + order + " FOR UPDATE";
			case H2 -> query;
		};
	}

	/** Returns the state of the server, in one row for each node if there are any. */
	String selectServer(ServerKind kind, boolean withNodes) {
		return onPrimary("SELECT " + kind.name() + " AS server_name, (" + kind.synchronous() + ") AS is_synchronous, "
				+ now() + " AS now_micros, r.lease_owner AS record_text, r.lease_token AS record_generation, "
				+ micros("r.valid_until") + " AS answered_after, l.lease_owner, " + micros("l.valid_until")
				+ " AS until_micros" + (withNodes ? ", n.node_id, n.node_address, n.valid_until_micros" : "")
				+ " FROM (SELECT 1 AS one) o LEFT JOIN clusterboot_lease r ON r.lease_name = :record"
				+ " LEFT JOIN clusterboot_lease l ON l.lease_name = :name"
				+ (withNodes ? " LEFT JOIN clusterboot_node n ON n.cluster_name = :name AND n.format_version = :format"
						: ""),
				"");
	}

	/** Each user of MariaDB and MySQL sees its own sessions. */
	String selectWaitingSessions() {
		return onPrimary("SELECT id FROM information_schema.processlist "
				+ "WHERE state LIKE 'Waiting for semi-sync ACK%' AND time >= 1 LIMIT 1", "");
	}

	/** The parameter of each write of the lease is {@link ServerKind#onServer}. */
	String insertLease(String onServer) {
		String values = ":name, :holder, :token, " + timestamp(":until");
		return "INSERT INTO clusterboot_lease (lease_name, lease_owner, lease_token, valid_until) "
				+ (onServer.isEmpty() ? "VALUES (" + values + ")"
						: "SELECT " + values + " FROM (SELECT 1 AS one) o WHERE 1 = 1" + onServer);
	}

	/** The row belongs to no state of the lease, so it means the same as none. */
	String insertEmptyEntry() {
		return "INSERT INTO clusterboot_lease_entry (lease_name, format_version, for_token, for_until_micros, "
				+ "entry_version, deputies, short_until_micros, token_bound, keys_free) "
				+ "VALUES (:name, :format, 0, 0, 0, '', 0, 0, FALSE)";
	}

	String updateLease(String onServer) {
		return "UPDATE clusterboot_lease l SET " + setLease(":until") + " WHERE " + unchanged() + onServer;
	}

	String updateLeaseAndEntry(String onServer) {
		return updateBoth(":until", ":shortUntil", unchanged() + onServer, "");
	}

	/**
	 * Renews a lease without a reading, if its entry is current and older. If the
	 * statement has waited for a concurrent write, it sees the new lease, but may still
	 * see the old entry. These do not match, so it writes nothing.
	 */
	String renewLeaseAndEntry(String onServer) {
		String until = now() + " + :longLeft";
		return updateBoth(until, now() + " + :shortLeft",
				"l.lease_name = :name AND l.lease_owner = :holder AND l.lease_token = :token AND "
						+ micros("l.valid_until") + " <> " + until + onServer,
				" AND format_version = :format AND entry_version < :version AND for_token = :token"
						+ " AND for_until_micros = " + micros("l.valid_until"));
	}

	/**
	 * One statement for both tables, because a transaction of several would keep its
	 * locks while its client is frozen.
	 */
	private String updateBoth(String until, String shortUntil, String ifLease, String andIfEntry) {
		String setEntry = "for_token = :token, for_until_micros = " + until + ", entry_version = :version, "
				+ "deputies = :deputies, short_until_micros = " + shortUntil
				+ ", token_bound = :bound, keys_free = :keysFree";
		String updateLease = "UPDATE clusterboot_lease l SET " + setLease(until) + " WHERE " + ifLease
				+ " AND EXISTS (SELECT 1 FROM clusterboot_lease_entry WHERE lease_name = :name" + andIfEntry + ")";
		return switch (this) {
			case POSTGRESQL -> "WITH w AS (" + updateLease + " RETURNING lease_name) UPDATE clusterboot_lease_entry e"
					+ " SET " + setEntry + " FROM w WHERE e.lease_name = w.lease_name";
			case H2 -> "MERGE INTO clusterboot_lease_entry e USING (SELECT lease_name FROM FINAL TABLE (" + updateLease
					+ ")) w ON e.lease_name = w.lease_name WHEN MATCHED THEN UPDATE SET " + setEntry;
			case MYSQL ->
				"UPDATE clusterboot_lease l JOIN clusterboot_lease_entry e ON e.lease_name = l.lease_name SET "
						+ setLease(until) + ", " + setEntry + " WHERE " + ifLease + andIfEntry;
		};
	}

	private String setLease(String until) {
		return "lease_owner = :holder, lease_token = :token, valid_until = " + timestamp(until);
	}

	private String unchanged() {
		return "l.lease_name = :name AND l.lease_owner = :oldHolder AND l.lease_token = :oldToken AND "
				+ micros("l.valid_until") + " = :oldUntil";
	}

	private String now() {
		return micros((this != MYSQL) ? "CURRENT_TIMESTAMP" : "UTC_TIMESTAMP(6)");
	}

	String micros(String time) {
		return (this != MYSQL) ? "CAST(EXTRACT(EPOCH FROM " + time + ") * 1000000 AS BIGINT)"
				: "TIMESTAMPDIFF(MICROSECOND, TIMESTAMP '1970-01-01 00:00:00', " + time + ")";
	}

	String timestamp(String micros) {
		return (this != MYSQL)
				? "TIMESTAMP WITH TIME ZONE '1970-01-01 00:00:00+00' + CAST(" + micros
						+ " AS BIGINT) * INTERVAL '0.000001' SECOND"
				: "TIMESTAMPADD(MICROSECOND, " + micros + ", TIMESTAMP '1970-01-01 00:00:00.000000')";
	}

}
