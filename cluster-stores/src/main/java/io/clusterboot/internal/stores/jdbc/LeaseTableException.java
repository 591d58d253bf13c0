package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;

import io.clusterboot.ClusterException;

/**
 * Thrown if the database refuses to create a table of the witness, or to write it.
 */
class LeaseTableException extends ClusterException {

	LeaseTableException(String table, String statement, SQLException cause) {
		super("The table " + table + " cannot be used or created (" + cause.getMessage()
				+ "). It needs the privileges SELECT, INSERT and UPDATE. Create it with: " + statement, cause);
	}

}
