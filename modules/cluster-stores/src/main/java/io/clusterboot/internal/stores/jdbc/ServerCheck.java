package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;

/**
 * Asks the server of the witness what it is. A driver knows only the protocol and the
 * announced version, and a proxy announces its own: ProxySQL that of MySQL, also in front
 * of MariaDB. Thread-safe.
 */
final class ServerCheck {

	private static final String ONLY_IN_MARIADB = "gtid_domain_id";

	private static final String ONLY_IN_TIDB = "tidb_current_ts";

	private static final String VARIABLES = "SHOW VARIABLES WHERE Variable_name IN ('" + ONLY_IN_MARIADB + "', '"
			+ ONLY_IN_TIDB + "', 'binlog_format', 'aurora_version', 'wsrep_on', 'group_replication_group_name', "
			+ "'rpl_semi_sync_master_enabled', 'rpl_semi_sync_source_enabled')";

	/** The highest timeout of MySQL, 49 days. After it, a server writes on its own. */
	private static final long NO_TIMEOUT_MS = 4_294_967_295L;

	private static final int UNKNOWN_VARIABLE = 1193;

	/** About a minute of renewals, as each refusal may add a line to a server's log. */
	private static final int MAX_WRITES_PER_QUERY = 64;

	private final Notices notices;

	/** How many writes in a row have relied on the announced version. */
	private final AtomicLong guesses = new AtomicLong();

	private volatile @Nullable Answer last;

	ServerCheck(Notices notices) {
		this.notices = notices;
	}

	/**
	 * Returns the kind of the server. After an answer, it asks again only if another
	 * version is announced, so that a renewal takes one round trip.
	 * @throws UnsupportedDatabaseException if the server only speaks the protocol
	 */
	ServerKind identify(Session session) throws SQLException {
		String announced = String.valueOf(session.connection().getMetaData().getDatabaseProductVersion());
		Answer answer = this.last;
		if (answer != null && answer.announced().equals(announced)) {
			return answer.kind();
		}
		Optional<Map<String, String>> values = switch (session.dialect()) {
			case POSTGRESQL -> ask(session, "SELECT 'version', version()");
			case MYSQL -> ask(session, VARIABLES);
			case H2 -> Optional.of(Map.of());
		};
		ServerKind kind = switch (session.dialect()) {
			case POSTGRESQL -> identifyPostgres(session, values.orElse(Map.of()).getOrDefault("version", ""));
			case MYSQL -> identifyMySql(values.orElse(Map.of()), announced);
			case H2 -> ServerKind.withoutName(Confirmation.H2);
		};
		if (values.isPresent()) {
			this.last = new Answer(announced, kind);
			this.guesses.set(0);
		}
		else {
			this.guesses.incrementAndGet();
		}
		return kind;
	}

	/** Returns the last answer of the server; null if there is none. */
	@Nullable ServerKind known() {
		Answer answer = this.last;
		return (answer != null) ? answer.kind() : null;
	}

	/** A new primary may lack a plugin of the former one. */
	void onFailure(SQLException failure) {
		if (failure.getErrorCode() == UNKNOWN_VARIABLE) {
			this.last = null;
		}
	}

	private ServerKind identifyPostgres(Session session, String version) throws SQLException {
		if (version.contains("CockroachDB")) {
			throw new DistributedDatabaseException("CockroachDB");
		}
		if (version.contains("-YB-")) {
			throw new DistributedDatabaseException("YugabyteDB");
		}
		// The servers of Aurora share one storage, which has one writer and no WAL files.
		if (holds(session, "to_regproc('aurora_version') IS NOT NULL")) {
			return ServerKind.withoutName(Confirmation.POSTGRESQL);
		}
		try {
			holds(session, "(" + ServerKind.POSTGRESQL_NAME + ") IS NOT NULL");
			return ServerKind.POSTGRESQL;
		}
		catch (SQLException ex) {
			if (!SqlFailure.REFUSED.matches(ex) && !SqlFailure.UNSUPPORTED.matches(ex)) {
				throw ex;
			}
			this.notices.warnOnce("membership.witness-unidentified", "",
					"The witness cannot tell the servers of its database apart: " + Printable.clause(ex.getMessage())
							+ ". Two members can lead after a failover to an asynchronous replica. Let the user of "
							+ "the database execute pg_control_system, pg_current_wal_lsn and pg_walfile_name");
			return ServerKind.withoutName(Confirmation.POSTGRESQL);
		}
	}

	private static boolean holds(Session session, String condition) throws SQLException {
		return session
			.query(session.dialect().onPrimary("SELECT " + condition, ""), Map.of(), (row, number) -> row.getBoolean(1))
			.contains(true);
	}

	private static ServerKind identifyMySql(Map<String, String> variables, String announced) {
		if (variables.containsKey(ONLY_IN_TIDB) || announced.contains("TiDB")) {
			throw new DistributedDatabaseException("TiDB");
		}
		// Wrongly assuming MariaDB is safe, because MySQL refuses its statement.
		// So is the reverse, as a server that has not answered counts as asynchronous.
		boolean mariaDb = variables.containsKey(ONLY_IN_MARIADB) || announced.contains("MariaDB");
		Confirmation confirmation = mariaDb ? Confirmation.MARIADB : Confirmation.MYSQL;
		// In Galera and Group Replication, only a majority of the servers accepts writes.
		// The servers of Aurora share one storage.
		if (variables.containsKey("aurora_version") || "ON".equals(variables.get("wsrep_on"))
				|| !variables.getOrDefault("group_replication_group_name", "").isEmpty()) {
			return ServerKind.withoutName(confirmation);
		}
		String synchronous = "FALSE";
		if (variables.containsKey("rpl_semi_sync_source_enabled")) {
			synchronous = waitsIndefinitely("source", "replica");
		}
		else if (variables.containsKey("rpl_semi_sync_master_enabled")) {
			synchronous = waitsIndefinitely("master", "slave")
					+ (mariaDb ? " AND @@rpl_semi_sync_master_wait_point = 'AFTER_COMMIT'" : "");
		}
		return new ServerKind(confirmation, ServerKind.MYSQL_NAME, synchronous,
				"STATEMENT".equals(variables.get("binlog_format")));
	}

	private static String waitsIndefinitely(String source, String replica) {
		String prefix = "@@rpl_semi_sync_" + source;
		return prefix + "_enabled AND " + prefix + "_wait_no_" + replica + " AND " + prefix + "_timeout >= "
				+ NO_TIMEOUT_MS;
	}

	/**
	 * Returns names with their values, unless the query is refused. A proxy uses the same
	 * states for a lasting refusal and a passing failure, so the query is repeated, with
	 * pauses that double.
	 */
	private Optional<Map<String, String>> ask(Session session, String query) throws SQLException {
		if (!isQueryDue(this.guesses.get())) {
			return Optional.empty();
		}
		try {
			return Optional.of(session
				.query(query, Map.of(),
						(row, number) -> Map.entry(row.getString(1), Objects.toString(row.getString(2), "")))
				.stream()
				.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, second) -> first)));
		}
		catch (SQLException ex) {
			if (SqlFailure.AWAY.matches(ex) || SqlFailure.LATE.matches(ex)) {
				throw ex;
			}
			Loggers.MEMBERSHIP.debug("The witness relies on the version that its database announces", ex);
			return Optional.empty();
		}
	}

	/**
	 * An exponential backoff that counts writes: the query is due after 0, 1, 2, 4, 8 and
	 * so on guesses, and at least once in {@value #MAX_WRITES_PER_QUERY}.
	 */
	private static boolean isQueryDue(long guesses) {
		boolean powerOfTwo = Long.bitCount(guesses) == 1;
		return powerOfTwo || guesses % MAX_WRITES_PER_QUERY == 0;
	}

	private record Answer(String announced, ServerKind kind) {
	}

}
