package io.clusterboot.internal.stores.jdbc;

import java.sql.SQLException;
import java.util.Map;

/**
 * The tables of the witness, and their creation.
 */
enum Table {

	LEASE("clusterboot_lease"), ENTRY("clusterboot_lease_entry");

	private final String tableName;

	Table(String tableName) {
		this.tableName = tableName;
	}

	/**
	 * Checks that the table can be written, and creates it if necessary.
	 * @throws LeaseTableException if the database refuses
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
			create(session);
		}
	}

	private void create(Session session) throws SQLException {
		String sql = (this == LEASE) ? session.dialect().createLeaseTable() : session.dialect().createEntryTable();
		SQLException creation = null;
		try {
			session.update(sql, Map.of());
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
				throw new LeaseTableException(this.tableName, sql, reason);
			}
			throw SqlFailure.REFUSED.matches(ex) ? reason : ex;
		}
	}

	/** Needs all privileges of the witness. */
	private void writeNothing(Session session) throws SQLException {
		session.update("UPDATE %s SET lease_name = lease_name WHERE 1 = 0".formatted(this.tableName), Map.of());
		session.update("INSERT INTO %1$s SELECT * FROM %1$s WHERE 1 = 0".formatted(this.tableName), Map.of());
	}

}
