package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.internal.logging.Loggers;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

/**
 * The connection of the witness and the contact points, which is outside the pool of the
 * application so that its load cannot take it. One connection is kept between calls. A
 * call that finds it in use or broken opens another, so no call waits for an earlier one.
 * Where no such connection can be had, each call borrows one from the data source.
 */
public final class Connections implements AutoCloseable {

	/** Leaves time for a new connection within the 2.5 s that the cluster waits. */
	private static final int VALIDATION_TIMEOUT_SECONDS = 1;

	private static final int NETWORK_TIMEOUT_MS = 3000;

	/** MySQL applies some new privileges only to new connections. */
	private static final Duration MAX_AGE_AFTER_REFUSAL = Duration.ofMinutes(1);

	/** Failed logins fill the log of the server, and can lock the account. */
	private static final Duration LOGIN_PAUSE = Duration.ofSeconds(10);

	private final DataSource dataSource;

	private final Schema schema;

	private final AtomicBoolean warningDue;

	private final AtomicReference<@Nullable Own> idle = new AtomicReference<>();

	private volatile @Nullable Comparison comparison;

	private volatile @Nullable RefusedLogin refusedLogin;

	private volatile boolean closed;

	/**
	 * Creates the connections, and opens none yet.
	 * @param dataSource the data source of the database that all nodes share
	 * @param shared whether the application uses the data source as well
	 */
	public Connections(DataSource dataSource, boolean shared) {
		this(dataSource, shared, new Schema(null, true));
	}

	public Connections(DataSource dataSource, boolean shared, Schema schema) {
		this.schema = schema;
		this.dataSource = dataSource;
		this.warningDue = new AtomicBoolean(shared);
	}

	/** Returns the reason for the failure of a call, in the words of the driver. */
	public static String reason(RuntimeException ex) {
		Throwable cause = (ex instanceof DataAccessException failure) ? failure.getMostSpecificCause() : ex;
		return (cause.getMessage() != null) ? cause.getMessage() : cause.toString();
	}

	/** Returns whether a call has failed for lack of a table or a privilege. */
	static boolean isRefusal(Exception ex) {
		Throwable cause = (ex instanceof SQLException) ? ex : ex.getCause();
		return cause instanceof SQLException failure && SqlFailure.REFUSED.matches(failure);
	}

	/** See {@link Table#prepare}. */
	void prepare(Table table) {
		call((session) -> {
			table.prepare(session);
			return table;
		});
	}

	<T> T call(Work<T> work) {
		try {
			Connector connector = Connector.derive(this.dataSource);
			if (connector == null) {
				return callBorrowed(work, "its DataSource is not a HikariCP pool with a JDBC URL");
			}
			Own own;
			try {
				own = obtain(connector);
			}
			catch (SQLException ex) {
				if (SqlFailure.AWAY.matches(ex)) {
					throw ex;
				}
				// For example, the user may have no more connections than the pool.
				return callBorrowed(work, ex.getMessage());
			}
			return (own != null) ? callOwn(own, work)
					: callBorrowed(work, "its DataSource changes the user, the catalog or the schema of the pool");
		}
		catch (SQLException ex) {
			DataAccessException known = new SQLExceptionSubclassTranslator().translate("Accessing the witness", null,
					ex);
			throw (known != null) ? known : new UncategorizedSQLException("Accessing the witness", null, ex);
		}
	}

	/** Returns null if the connector may lead to other tables than the data source. */
	private @Nullable Own obtain(Connector connector) throws SQLException {
		if (!connector.isExactFor(this.dataSource) && !hasSameTarget(connector)) {
			return null;
		}
		Own kept = this.idle.getAndSet(null);
		if (kept != null) {
			if (kept.connector().equals(connector) && kept.session().connection().isValid(VALIDATION_TIMEOUT_SECONDS)) {
				return kept;
			}
			discard(kept.session().connection());
		}
		Connection connection = open(connector);
		try {
			Session session = new Session(connection, Dialect.of(connection.getMetaData()), this.schema);
			connection.setAutoCommit(true);
			swapNetworkTimeout(connection, NETWORK_TIMEOUT_MS);
			return new Own(connector, session, System.nanoTime());
		}
		catch (SQLException | RuntimeException ex) {
			discard(connection);
			throw ex;
		}
	}

	private Connection open(Connector connector) throws SQLException {
		RefusedLogin last = this.refusedLogin;
		if (last != null && System.nanoTime() - last.at() < LOGIN_PAUSE.toNanos()) {
			throw last.exception();
		}
		try {
			return connector.open();
		}
		catch (SQLException ex) {
			this.refusedLogin = SqlFailure.LOGIN.matches(ex) ? new RefusedLogin(ex, System.nanoTime()) : null;
			throw ex;
		}
	}

	/** Borrows a connection only the first time. */
	private boolean hasSameTarget(Connector connector) throws SQLException {
		Comparison last = this.comparison;
		if (last == null || !last.connector().equals(connector)) {
			try (Connection own = open(connector); Connection borrowed = this.dataSource.getConnection()) {
				last = new Comparison(connector, target(own).equals(target(borrowed)));
			}
			this.comparison = last;
		}
		return last.sameTarget();
	}

	private static List<@Nullable String> target(Connection connection) throws SQLException {
		return Arrays.asList(connection.getMetaData().getUserName(), connection.getCatalog(), connection.getSchema());
	}

	/** After a failure other than a refusal, a new connection may reach a new primary. */
	private <T> T callOwn(Own own, Work<T> work) throws SQLException {
		boolean usable = false;
		try {
			T result = work.run(own.session());
			usable = true;
			return result;
		}
		catch (SQLException | RuntimeException ex) {
			usable = isRefusal(ex) && System.nanoTime() - own.openedAt() < MAX_AGE_AFTER_REFUSAL.toNanos();
			throw ex;
		}
		finally {
			if (!usable || !this.idle.compareAndSet(null, own)) {
				discard(own.session().connection());
			}
			else if (this.closed) {
				close();
			}
		}
	}

	private <T> T callBorrowed(Work<T> work, @Nullable String reason) throws SQLException {
		try (Connection connection = this.dataSource.getConnection()) {
			Session session = new Session(connection, Dialect.of(connection.getMetaData()), this.schema);
			if (this.warningDue.getAndSet(false)) {
				Loggers.MEMBERSHIP.warn(
						"The witness has no connection of its own: {}. If the application exhausts the "
								+ "pool, jobs and locks may stop. Declare a DataSource with @WitnessDataSource",
						reason);
			}
			boolean autoCommit = connection.getAutoCommit();
			int timeout = swapNetworkTimeout(connection, NETWORK_TIMEOUT_MS);
			Reset reset = () -> {
				connection.setAutoCommit(autoCommit);
				swapNetworkTimeout(connection, timeout);
			};
			// As a resource, so that its failure on a broken connection hides no cause.
			try (reset) {
				connection.setAutoCommit(true);
				return work.run(session);
			}
		}
	}

	/** Returns the previous timeout. */
	private static int swapNetworkTimeout(Connection connection, int timeoutMs) throws SQLException {
		try {
			int previous = connection.getNetworkTimeout();
			connection.setNetworkTimeout(Runnable::run, timeoutMs);
			return previous;
		}
		catch (SQLFeatureNotSupportedException ex) {
			// The timeout of each statement remains.
			return 0;
		}
	}

	/** Closes the kept connection. Later calls still work, but keep none. */
	@Override
	public void close() {
		this.closed = true;
		Own kept = this.idle.getAndSet(null);
		if (kept != null) {
			discard(kept.session().connection());
		}
	}

	static void discard(Connection connection) {
		try {
			connection.close();
		}
		catch (SQLException ex) {
			Loggers.MEMBERSHIP.debug("A connection of the witness could not be closed", ex);
		}
	}

	/** What a call does with its connection. */
	interface Work<T> {

		T run(Session session) throws SQLException;

	}

	private interface Reset extends AutoCloseable {

		@Override
		void close() throws SQLException;

	}

	private record Own(Connector connector, Session session, long openedAt) {
	}

	private record RefusedLogin(SQLException exception, long at) {
	}

	private record Comparison(Connector connector, boolean sameTarget) {
	}

}
