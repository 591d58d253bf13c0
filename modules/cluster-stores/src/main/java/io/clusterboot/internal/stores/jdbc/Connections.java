package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

/**
 * The connection of the witness and the contact points, which is outside the pool of the
 * application so that its load cannot take it. It is {@linkplain KeptConnections kept}
 * between calls. A call that finds it broken, or in use for too long, opens another.
 * Where no such connection can be had, each call borrows one from the data source.
 */
public final class Connections implements AutoCloseable {

	/** Leaves time for a new connection within the 2.5 s that the cluster waits. */
	private static final int VALIDATION_TIMEOUT_SECONDS = 1;

	private static final int NETWORK_TIMEOUT_MS = 3000;

	/** How long a call waits for a connection in use before it opens another. */
	private static final Duration PATIENCE = Duration.ofMillis(500);

	private static final Duration URGENT_PATIENCE = Duration.ofMillis(50);

	/**
	 * A login adds load to what is late, but a new connection may reach a new primary.
	 */
	private static final int MAX_TIMEOUTS = 3;

	/** MySQL applies some new privileges only to new connections. */
	private static final Duration MAX_AGE_AFTER_REFUSAL = Duration.ofMinutes(1);

	/** Failed logins fill the log of the server, and can lock the account. */
	private static final Duration LOGIN_PAUSE = Duration.ofSeconds(10);

	private final DataSource dataSource;

	private final Schema schema;

	private final AtomicBoolean warningDue;

	private final KeptConnections<Own> kept = new KeptConnections<>((own) -> discard(own.session().connection()),
			System::nanoTime);

	private final StandbyWait standbyWait = new StandbyWait();

	private volatile @Nullable Comparison comparison;

	private volatile @Nullable RefusedLogin refusedLogin;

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
		return Printable.clause((cause.getMessage() != null) ? cause.getMessage() : cause);
	}

	/** Returns whether a call has failed for lack of a table or a privilege. */
	static boolean isRefusal(Exception ex) {
		return SqlFailure.REFUSED.isCauseOf(ex);
	}

	/** See {@link Table#prepare}. */
	void prepare(Table table) {
		call((session) -> {
			table.prepare(session);
			return table;
		});
	}

	<T> T call(Work<T> work) {
		return call(work, false);
	}

	/**
	 * Takes one round trip and no other thread: the connection is not validated, and no
	 * timer cancels the statement. A timer also fires if only this process is late,
	 * whereas a read of the socket then finds the answer. A statement that times out may
	 * remain on the server, so use {@link #call} after a failure.
	 */
	<T> T callUrgently(Work<T> work) {
		return call((session) -> work.run(session.withoutCancel()), true);
	}

	private <T> T call(Work<T> work, boolean urgent) {
		try {
			Connector connector = Connector.derive(this.dataSource);
			if (connector == null) {
				return callBorrowed(work, "its DataSource is not a HikariCP pool with a JDBC URL");
			}
			Own own;
			try {
				own = obtain(connector, urgent);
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
			this.standbyWait.onFailure(ex);
			String task = SqlFailure.LATE.matches(ex) && !SqlFailure.AWAY.matches(ex)
					? "A statement was late, and may have waited for a lock or a synchronous standby"
					: "Accessing the witness";
			DataAccessException known = new SQLExceptionSubclassTranslator().translate(task, null, ex);
			throw (known != null) ? known : new UncategorizedSQLException(task, null, ex);
		}
	}

	/** Returns null if the connector may lead to other tables than the data source. */
	private @Nullable Own obtain(Connector connector, boolean urgent) throws SQLException {
		if (!connector.isExactFor(this.dataSource) && !hasSameTarget(connector)) {
			return null;
		}
		Own own = begin(urgent ? URGENT_PATIENCE : PATIENCE);
		boolean obtained = false;
		try {
			if (own != null && !(own.connector().equals(connector)
					&& (urgent || own.session().connection().isValid(VALIDATION_TIMEOUT_SECONDS)))) {
				discardAll(own);
				own = null;
			}
			own = (own != null) ? own : connect(connector);
			obtained = true;
			return own;
		}
		finally {
			if (!obtained) {
				this.kept.end(null);
			}
		}
	}

	private @Nullable Own begin(Duration patience) {
		try {
			return this.kept.begin(patience);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new DataAccessResourceFailureException("the wait for a connection was interrupted");
		}
	}

	private Own connect(Connector connector) throws SQLException {
		Connection connection = open(connector);
		try {
			Session session = Session.of(connection, this.schema, this.standbyWait);
			connection.setAutoCommit(true);
			swapNetworkTimeout(connection, NETWORK_TIMEOUT_MS);
			return new Own(connector, session, System.nanoTime(), new AtomicInteger());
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

	private <T> T callOwn(Own own, Work<T> work) throws SQLException {
		boolean usable = false;
		try {
			T result = work.run(own.session());
			usable = true;
			return result;
		}
		catch (SQLException | RuntimeException ex) {
			usable = survives(own, ex);
			throw ex;
		}
		finally {
			if (!usable) {
				discardAll(own);
			}
			this.kept.end(usable ? own : null);
		}
	}

	/** After other failures, a new connection may reach a new primary. */
	private static boolean survives(Own own, Exception failure) throws SQLException {
		if (SqlFailure.LATE.isCauseOf(failure)) {
			return own.timeouts().incrementAndGet() < MAX_TIMEOUTS && !own.session().connection().isClosed();
		}
		return isRefusal(failure) && System.nanoTime() - own.openedAt() < MAX_AGE_AFTER_REFUSAL.toNanos();
	}

	private void discardAll(Own failed) {
		discard(failed.session().connection());
		this.kept.clear();
	}

	private <T> T callBorrowed(Work<T> work, @Nullable String reason) throws SQLException {
		try (Connection connection = this.dataSource.getConnection()) {
			Session session = Session.of(connection, this.schema, this.standbyWait);
			if (this.warningDue.getAndSet(false)) {
				Loggers.MEMBERSHIP.warn("The witness has no connection of its own: {}. If the application exhausts the "
						+ "pool, jobs and locks may stop. Declare a DataSource with @WitnessDataSource for the same database or, "
						+ "if that database has refused the connection, let it accept two connections for each member "
						+ "in addition to the pool", reason);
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

	/** Closes the kept connections. Later calls still work, but keep none. */
	@Override
	public void close() {
		this.kept.close();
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

	private record Own(Connector connector, Session session, long openedAt, AtomicInteger timeouts) {
	}

	private record RefusedLogin(SQLException exception, long at) {
	}

	private record Comparison(Connector connector, boolean sameTarget) {
	}

}
