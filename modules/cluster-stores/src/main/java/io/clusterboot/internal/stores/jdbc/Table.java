package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.util.Map;

/**
 * The tables of the witness and the contact points, and their creation.
 */
enum Table {

	NODE("clusterboot_node"), LEASE("clusterboot_lease"), ENTRY("clusterboot_lease_entry");

	private final String tableName;

	Table(String tableName) {
		this.tableName = tableName;
	}

	String tableName() {
		return this.tableName;
	}

	String privileges() {
		return (this == NODE) ? "SELECT, INSERT, UPDATE and DELETE" : "SELECT, INSERT and UPDATE";
	}

	/**
	 * Checks that the table can be written, and creates it if necessary and allowed.
	 * @throws TableRefusedException if the database refuses
	 * @throws SQLException if it fails in another way, which may pass
	 */
	void prepare(Session session) throws SQLException {
		try {
			writeNothing(session);
		}
		catch (SQLException ex) {
			if (!SqlFailure.REFUSED.matches(ex)) {
				throw ex;
			}
			if (!session.schema().initialize()) {
				throw new TableRefusedException(this, session, ex);
			}
			create(session);
		}
	}

	private void create(Session session) throws SQLException {
		SQLException creation = null;
		try {
			session.update(session.dialect().create(this), Map.of());
		}
		catch (SQLException ex) {
			// If several nodes create the table at the same time, only one succeeds.
			creation = ex;
		}
		try {
			writeNothing(session);
		}
		catch (SQLException ex) {
			SQLException reason = (creation != null) ? creation : ex;
			if (SqlFailure.REFUSED.matches(ex) && SqlFailure.REFUSED.matches(reason)) {
				throw new TableRefusedException(this, session, reason);
			}
			throw SqlFailure.REFUSED.matches(ex) ? reason : ex;
		}
	}

	/** Needs all {@link #privileges}. */
	private void writeNothing(Session session) throws SQLException {
		if (this == NODE) {
			session.update(
					"UPDATE clusterboot_node SET cluster_name = cluster_name, node_id = node_id, format_version = format_version, "
							+ "node_address = node_address, valid_until_micros = valid_until_micros WHERE 1 = 0",
					Map.of());
			session.update("DELETE FROM clusterboot_node WHERE 1 = 0", Map.of());
		}
		else {
			session.update("UPDATE %s SET lease_name = lease_name WHERE 1 = 0".formatted(this.tableName), Map.of());
		}
		session.update("INSERT INTO %1$s SELECT * FROM %1$s WHERE 1 = 0".formatted(this.tableName), Map.of());
	}

}
