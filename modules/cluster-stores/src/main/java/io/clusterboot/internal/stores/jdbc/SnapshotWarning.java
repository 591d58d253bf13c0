package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns of a lock in a transaction whose snapshot may be older than the lock. InnoDB then
 * loses the update of the former holder, while other databases fail the transaction.
 */
public final class SnapshotWarning {

	/** The names are those of methods, unless the application generates them. */
	private static final int MAX_NAMES = 1000;

	private final Set<String> checked = ConcurrentHashMap.newKeySet();

	/** Checks the current transaction, once for each name. */
	public void check() {
		String name = Objects.requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(),
				"a TransactionTemplate");
		if (this.checked.size() < MAX_NAMES && this.checked.add(name)
				&& TransactionSynchronizationManager.getResourceMap()
					.values()
					.stream()
					.anyMatch(SnapshotWarning::losesUpdates)) {
			Loggers.OWNERSHIP.warn(
					"A lock is used in a transaction with REPEATABLE READ: {}. If it reads anything before it takes the lock, it can overwrite the changes of the former holder. Use Isolation.READ_COMMITTED, or take the lock outside",
					Printable.of(name));
		}
	}

	private static boolean losesUpdates(Object resource) {
		try {
			return resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null
					&& holder.getConnection().getMetaData().getDatabaseProductName().matches("MySQL|MariaDB")
					&& holder.getConnection().getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ;
		}
		catch (SQLException | RuntimeException ex) {
			// the lock must still be closed
			Loggers.OWNERSHIP.debug("The isolation of a transaction is unknown", ex);
			return false;
		}
	}

}
