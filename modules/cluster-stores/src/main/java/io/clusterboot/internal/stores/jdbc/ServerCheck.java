package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

/**
 * Asks the server of the witness what it is. A driver knows only the protocol and the
 * announced version, and a proxy announces its own: ProxySQL that of MySQL, also in front
 * of MariaDB. Thread-safe.
 */
final class ServerCheck {

	private static final String ONLY_IN_MARIADB = "gtid_domain_id";

	private static final String ONLY_IN_TIDB = "tidb_current_ts";

	private static final String WAIT_POINT = "rpl_semi_sync_master_wait_point";

	private static final String VARIABLES = "SHOW VARIABLES WHERE Variable_name IN ('%s', '%s', '%s')"
		.formatted(ONLY_IN_MARIADB, ONLY_IN_TIDB, WAIT_POINT);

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
	 * Returns how the server confirms a write. After an answer, it asks again only if
	 * another version is announced, so that a renewal takes one round trip.
	 */
	Confirmation identify(Session session) throws SQLException {
		String announced = String.valueOf(session.connection().getMetaData().getDatabaseProductVersion());
		Answer answer = this.last;
		if (answer != null && answer.announced().equals(announced)) {
			return answer.confirmation();
		}
		Optional<Map<String, String>> values = switch (session.dialect()) {
			case POSTGRESQL -> ask(session, "SELECT 'version', version()");
			case MYSQL -> ask(session, VARIABLES);
			case H2 -> Optional.of(Map.of());
		};
		Confirmation confirmation = switch (session.dialect()) {
			case POSTGRESQL -> identifyPostgres(values.orElse(Map.of()).getOrDefault("version", ""));
			case MYSQL -> identifyMySql(values.orElse(Map.of()), announced);
			case H2 -> Confirmation.H2;
		};
		if (values.isPresent()) {
			this.last = new Answer(announced, confirmation);
			this.guesses.set(0);
		}
		else {
			this.guesses.incrementAndGet();
		}
		return confirmation;
	}

	private Confirmation identifyPostgres(String version) {
		if (version.contains("CockroachDB")) {
			warnUnsupported("CockroachDB");
		}
		else if (version.contains("-YB-")) {
			warnUnsupported("YugabyteDB");
		}
		return Confirmation.POSTGRESQL;
	}

	private Confirmation identifyMySql(Map<String, String> variables, String announced) {
		if (variables.containsKey(ONLY_IN_TIDB) || announced.contains("TiDB")) {
			warnUnsupported("TiDB");
		}
		// Wrongly assuming MariaDB is safe, because MySQL refuses its statement.
		if (!variables.containsKey(ONLY_IN_MARIADB) && !announced.contains("MariaDB")) {
			return Confirmation.MYSQL;
		}
		// Also if the wait is off, because a proxy may have asked a replica.
		if ("AFTER_SYNC".equals(variables.get(WAIT_POINT))) {
			this.notices.warnOnce("membership.witness-wait-point", "",
					"MariaDB can confirm writes that no read replica has: " + WAIT_POINT + " is AFTER_SYNC. "
							+ "Two members can then lead after a failover. Set it to AFTER_COMMIT on all servers");
		}
		return Confirmation.MARIADB;
	}

	/** A refusal would stop applications that run, and may be safe. */
	private void warnUnsupported(String product) {
		this.notices
			.warnOnce("membership.witness-unsupported", "", "The witness runs on a database that is not supported: "
					+ product + ". It votes, but two members can lead if the clocks of its servers differ. "
					+ "Give it PostgreSQL, MariaDB or MySQL with @WitnessDataSource, or let seed nodes or Kubernetes vote. "
					+ "Stop all nodes before that change");
	}

	/**
	 * Returns names with their values, unless the query is refused. A proxy uses the same
	 * states for a lasting refusal and a passing failure, so the query is repeated, with
	 * pauses that double.
	 */
	private Optional<Map<String, String>> ask(Session session, String query) throws SQLException {
		long guesses = this.guesses.get();
		if (Long.bitCount(guesses) > 1 && guesses % MAX_WRITES_PER_QUERY != 0) {
			return Optional.empty();
		}
		try {
			return Optional.of(session
				.query(query, Map.of(), (row, number) -> Map.entry(row.getString(1), String.valueOf(row.getString(2))))
				.stream()
				.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, second) -> first)));
		}
		catch (SQLException ex) {
			if (SqlFailure.AWAY.matches(ex) || SqlFailure.LATE.matches(ex)) {
				throw ex;
			}
			this.notices.warnOnce("membership.witness-unidentified", "",
					"The witness cannot identify its database: " + ex.getMessage()
							+ ". If a proxy announces another product, two members can lead after a failover. "
							+ "Allow the query " + query);
			return Optional.empty();
		}
	}

	private record Answer(String announced, Confirmation confirmation) {
	}

}
