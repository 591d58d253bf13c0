package io.clusterboot.internal.stores.jdbc;

import java.time.Duration;
import java.util.OptionalLong;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The statements of the released build, for one client at a time.
 */
record ReleasedLeaseTable(JdbcTemplate jdbc) implements LeaseStore {

	private static final String EXPIRY = "CURRENT_TIMESTAMP + CAST(? AS DOUBLE PRECISION) * INTERVAL '1' SECOND";

	@Override
	public OptionalLong acquire(String name, NodeId node, Duration validity) {
		this.jdbc.execute("CREATE TABLE IF NOT EXISTS clusterboot_lease (lease_name VARCHAR(300) NOT NULL PRIMARY KEY, "
				+ "lease_owner VARCHAR(300) NOT NULL, lease_token BIGINT NOT NULL, "
				+ "valid_until TIMESTAMP WITH TIME ZONE NOT NULL)");
		String owner = node.toString();
		double seconds = validity.toMillis() / 1000.0;
		int rows = this.jdbc.update(
				"UPDATE clusterboot_lease SET lease_token = lease_token"
						+ " + CASE WHEN lease_owner = ? AND valid_until > CURRENT_TIMESTAMP THEN 0 ELSE 1 END,"
						+ " lease_owner = ?, valid_until = " + EXPIRY
						+ " WHERE lease_name = ? AND (lease_owner = ? OR valid_until <= CURRENT_TIMESTAMP)",
				owner, owner, seconds, name, owner);
		rows += this.jdbc.update(
				"INSERT INTO clusterboot_lease (lease_name, lease_owner, lease_token, valid_until)"
						+ " SELECT CAST(? AS VARCHAR(300)), CAST(? AS VARCHAR(300)), 1, " + EXPIRY
						+ " WHERE NOT EXISTS (SELECT 1 FROM clusterboot_lease WHERE lease_name = ?)",
				name, owner, seconds, name);
		return (rows == 0) ? OptionalLong.empty() : OptionalLong.of(this.jdbc
			.queryForObject("SELECT lease_token FROM clusterboot_lease WHERE lease_name = ?", Long.class, name));
	}

	@Override
	public void release(String name, long token) {
		this.jdbc.update("UPDATE clusterboot_lease SET lease_owner = '', valid_until = CURRENT_TIMESTAMP"
				+ " WHERE lease_name = ? AND lease_token = ?", name, token);
	}

}
