package io.clusterboot.internal.stores.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;

import javax.sql.DataSource;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The statements for the table {@code clusterboot_lease}. Each is a conditional write
 * that the database commits immediately, and leases expire by the clock of the database.
 */
public final class LeaseTable implements LeaseStore {

	/**
	 * The statement that creates the table. Run it if the application may not create
	 * tables.
	 */
	public static final String CREATE_TABLE = "CREATE TABLE IF NOT EXISTS clusterboot_lease ("
			+ "lease_name VARCHAR(300) NOT NULL PRIMARY KEY, lease_owner VARCHAR(300) NOT NULL, "
			+ "lease_token BIGINT NOT NULL, valid_until TIMESTAMP WITH TIME ZONE NOT NULL)";

	private static final Set<String> SUPPORTED = Set.of("PostgreSQL", "H2");

	private static final String EXPIRY = "CURRENT_TIMESTAMP + CAST(? AS DOUBLE PRECISION) * INTERVAL '1' SECOND";

	private static final String RENEW_OR_TAKE_OVER = "UPDATE clusterboot_lease SET lease_token = lease_token"
			+ " + CASE WHEN lease_owner = ? AND valid_until > CURRENT_TIMESTAMP THEN 0 ELSE 1 END,"
			+ " lease_owner = ?, valid_until = " + EXPIRY
			+ " WHERE lease_name = ? AND (lease_owner = ? OR valid_until <= CURRENT_TIMESTAMP)";

	private static final String INSERT_LEASE = "INSERT INTO clusterboot_lease"
			+ " (lease_name, lease_owner, lease_token, valid_until)"
			+ " SELECT CAST(? AS VARCHAR(300)), CAST(? AS VARCHAR(300)), 1, " + EXPIRY
			+ " WHERE NOT EXISTS (SELECT 1 FROM clusterboot_lease WHERE lease_name = ?)";

	/**
	 * Clears the owner, so that the next owner gets a new token even if it is the same.
	 */
	private static final String RELEASE = "UPDATE clusterboot_lease SET lease_owner = '', valid_until = CURRENT_TIMESTAMP"
			+ " WHERE lease_name = ? AND lease_token = ?";

	/** Requires the INSERT privilege but adds no row. */
	private static final String INSERT_NOTHING = "INSERT INTO clusterboot_lease SELECT * FROM clusterboot_lease"
			+ " WHERE lease_name = ''";

	/** The column that the database returns for a written row. */
	private static final String[] TOKEN_COLUMN = { "lease_token" };

	/** Longer than the cluster waits for an answer, which is 2.5 s. */
	private static final int QUERY_TIMEOUT_SECONDS = 3;

	private final JdbcTemplate jdbc;

	/**
	 * Create a store.
	 * @param dataSource the data source of the database that all nodes share
	 */
	public LeaseTable(DataSource dataSource) {
		this.jdbc = new JdbcTemplate(dataSource);
	}

	@Override
	public OptionalLong acquire(String name, NodeId owner, Duration validity) {
		try {
			return write(name, owner.toString(), validity);
		}
		catch (BadSqlGrammarException ex) {
			createTable(ex);
			return write(name, owner.toString(), validity);
		}
	}

	@Override
	public void release(String name, long token) {
		update(RELEASE, name, token);
	}

	/**
	 * Check that leases can be acquired, without acquiring one. Creates the table if it
	 * does not exist.
	 */
	public void verify() {
		try {
			writeNothing();
		}
		catch (BadSqlGrammarException ex) {
			createTable(ex);
			writeNothing();
		}
	}

	private void writeNothing() {
		renew("", "", Duration.ZERO);
		update(INSERT_NOTHING);
	}

	private OptionalLong write(String name, String owner, Duration validity) {
		try {
			OptionalLong token = renew(name, owner, validity);
			return token.isPresent() ? token : update(INSERT_LEASE, name, owner, seconds(validity), name);
		}
		catch (DuplicateKeyException ex) {
			// Another owner inserted the row at the same time.
			return OptionalLong.empty();
		}
	}

	private OptionalLong renew(String name, String owner, Duration validity) {
		return update(RENEW_OR_TAKE_OVER, owner, owner, seconds(validity), name, owner);
	}

	private static double seconds(Duration validity) {
		return validity.toMillis() / 1000.0;
	}

	private void createTable(BadSqlGrammarException reason) {
		try {
			this.jdbc.execute(CREATE_TABLE);
		}
		catch (DataAccessException ex) {
			// If several nodes create the table at the same time, only one succeeds.
			if (!isTablePresent()) {
				reason.addSuppressed(ex);
				throw new LeaseTableException(ex.getMostSpecificCause().getMessage(), reason);
			}
		}
	}

	private boolean isTablePresent() {
		try {
			this.jdbc.queryForList("SELECT lease_owner FROM clusterboot_lease WHERE lease_name = ''");
			return true;
		}
		catch (BadSqlGrammarException ex) {
			return false;
		}
	}

	/** Returns the token of the written row; empty if no row was written. */
	private OptionalLong update(String sql, Object... arguments) {
		OptionalLong token = this.jdbc.execute((ConnectionCallback<OptionalLong>) (connection) -> {
			requireSupported(connection.getMetaData());
			boolean autoCommit = connection.getAutoCommit();
			if (!autoCommit) {
				connection.setAutoCommit(true);
			}
			try (PreparedStatement statement = connection.prepareStatement(sql, TOKEN_COLUMN)) {
				statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
				for (int i = 0; i < arguments.length; i++) {
					statement.setObject(i + 1, arguments[i]);
				}
				statement.executeUpdate();
				return token(statement);
			}
			finally {
				// Only if necessary: on a broken connection, this call would hide the
				// cause.
				if (!autoCommit) {
					connection.setAutoCommit(false);
				}
			}
		});
		return (token != null) ? token : OptionalLong.empty();
	}

	private static OptionalLong token(PreparedStatement statement) throws SQLException {
		try (ResultSet written = statement.getGeneratedKeys()) {
			return written.next() ? OptionalLong.of(written.getLong(1)) : OptionalLong.empty();
		}
	}

	private static void requireSupported(DatabaseMetaData database) throws SQLException {
		String product = database.getDatabaseProductName();
		if (!SUPPORTED.contains(product)) {
			throw new IllegalStateException(
					product + " is not supported as a witness, only PostgreSQL and H2 servers are. "
							+ "Declare a bean of type io.clusterboot.LeaseStore instead");
		}
		// If each process had its own database, every group would acquire the lease.
		String url = String.valueOf(database.getURL()).toLowerCase(Locale.ROOT);
		boolean embedded = url.startsWith("jdbc:h2:") && !url.startsWith("jdbc:h2:tcp:")
				&& !url.startsWith("jdbc:h2:ssl:") && !url.contains("auto_server=true");
		if (embedded) {
			throw new IllegalStateException("The database is embedded in this process, so other nodes cannot reach it ("
					+ url + "). Use a database server that all nodes share");
		}
	}

}
