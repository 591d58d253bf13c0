package io.clusterboot.system;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.stores.lease.ServerProcess;

/**
 * The PostgreSQL database of a test.
 *
 * @param url its JDBC URL
 */
record Database(String url) {

	void execute(String sql) {
		try (Connection connection = connect(); Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the first column of each row. */
	List<String> query(String sql) {
		try (Connection connection = connect();
				Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(sql)) {
			List<String> values = new ArrayList<>();
			while (rows.next()) {
				values.add(rows.getString(1));
			}
			return values;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Restores a dump of this database as another one on the same server. */
	Database copy(String name, Path dump) {
		execute("CREATE DATABASE " + name);
		Database copy = new Database(this.url.substring(0, this.url.lastIndexOf('/') + 1) + name);
		run("pg_dump", dump);
		copy.run("psql", dump);
		return copy;
	}

	private void run(String program, Path file) {
		ClusterProcess.command(ServerProcess.find(program).toString(), "--username=postgres", "--file=" + file,
				"--dbname=" + this.url.substring("jdbc:".length()));
	}

	private Connection connect() throws SQLException {
		return DriverManager.getConnection(this.url, "postgres", "");
	}

}
