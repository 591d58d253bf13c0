package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

import io.clusterboot.internal.logging.Printable;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

import org.springframework.util.ClassUtils;

/**
 * How a database shows that a write will survive a synchronous failover. A commit waits
 * for the standby, but a server whose wait is cancelled has committed already, and
 * reports success. An old primary could thus renew a lease that the new one has given to
 * another node.
 * <p>
 * Only the answer to the write itself confirms it. A later reading sees the local commit
 * and proves nothing, so each grant of a lease changes its row.
 */
enum Confirmation {

	/**
	 * {@code SyncRepWaitForLSN} answers a cancel with a warning, which
	 * {@code client_min_messages} can suppress. The setting of a transaction outlasts
	 * that wait, and no other client of a pooler sees it. The commit waits for the disk
	 * and the standby even if those of the application do not.
	 */
	POSTGRESQL("%s RETURNING set_config('client_min_messages', 'warning', true), "
			+ "set_config('synchronous_commit', 'on', true)"),

	/**
	 * {@code KILL QUERY} ends the semi-synchronous wait without a warning, but fails the
	 * next statement of the same block. The write commits before that one begins. This
	 * needs the wait point {@code AFTER_COMMIT}. With {@code AFTER_SYNC}, one session
	 * waits for a group of commits, and the others do not learn that it was killed, so
	 * such a server counts as asynchronous.
	 */
	MARIADB("BEGIN NOT ATOMIC %s; SELECT 1 FROM DUAL WHERE ROW_COUNT() > 0; END"),

	/** {@code KILL QUERY} does not end the semi-synchronous wait. */
	MYSQL("%s"),

	/** It has no standby. */
	H2("%s");

	private static final boolean DRIVER_PRESENT = ClassUtils.isPresent("org.postgresql.util.PSQLWarning",
			Confirmation.class.getClassLoader());

	private final String template;

	Confirmation(String template) {
		this.template = template;
	}

	/**
	 * Returns a statement that shows a cancelled wait. If it has a result set, that is
	 * empty unless it has written a row.
	 */
	String guard(String write) {
		return this.template.formatted(write);
	}

	/** Fails if a write has come with a warning that may be about its replication. */
	void require(Statement write) throws SQLException {
		if (this == MARIADB || this == MYSQL) {
			// Their warnings are complete before the commit begins.
			return;
		}
		for (SQLWarning warning = write.getWarnings(); warning != null; warning = warning.getNextWarning()) {
			if (!DRIVER_PRESENT || !Origin.isHarmless(warning)) {
				throw new SQLException(
						"the write is not confirmed, because the database has warned: "
								+ Printable.clause(warning.getMessage()) + ". Check its synchronous standby",
						SqlFailure.CANCELLED);
			}
		}
	}

	/** A class of its own, because the driver of PostgreSQL is optional. */
	private static final class Origin {

		/**
		 * Triggers and an overdue vacuum also warn. All have the same state, and their
		 * text depends on the language of the server, but each names its function.
		 */
		static boolean isHarmless(SQLWarning warning) {
			ServerErrorMessage message = (warning instanceof PSQLWarning known) ? known.getServerErrorMessage() : null;
			String routine = (message != null) ? message.getRoutine() : null;
			return routine != null && !routine.contains("SyncRep");
		}

	}

}
