package io.clusterboot.benchmarks.ownership;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import com.zaxxer.hikari.HikariDataSource;

/**
 * Advisory locks of PostgreSQL. They belong to a connection, so each thread that holds a
 * lock has one.
 */
final class PostgreSqlLocks implements LockSystem {

	private final HikariDataSource dataSource;

	PostgreSqlLocks(HikariDataSource dataSource) {
		this.dataSource = dataSource;
	}

	@Override
	public Runnable lock(int client, String name) throws SQLException {
		Connection connection = this.dataSource.getConnection();
		execute(connection, "select pg_advisory_lock(hashtext(?))", name);
		return () -> {
			try (connection) {
				execute(connection, "select pg_advisory_unlock(hashtext(?))", name);
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		};
	}

	/** Uses one connection for all locks, as a pool has too few. */
	@Override
	public Runnable hold(List<String> names) throws SQLException {
		Connection connection = this.dataSource.getConnection();
		for (String name : names) {
			execute(connection, "select pg_advisory_lock(hashtext(?))", name);
		}
		return () -> {
			try (connection;
					PreparedStatement statement = connection.prepareStatement("select pg_advisory_unlock_all()")) {
				statement.execute();
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		};
	}

	private static void execute(Connection connection, String sql, String name) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			statement.setString(1, name);
			statement.execute();
		}
	}

	@Override
	public void close() {
		this.dataSource.close();
	}

}
