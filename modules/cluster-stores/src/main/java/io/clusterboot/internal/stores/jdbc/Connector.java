package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.SmartDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Opens connections like those of a data source, but outside its pool. Connectors for the
 * same pool are equal.
 */
interface Connector {

	boolean HIKARI_PRESENT = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			Connector.class.getClassLoader());

	Connection open() throws SQLException;

	/**
	 * Returns whether no code of the application can make the connections of the data
	 * source differ from those of this connector.
	 */
	boolean isExactFor(DataSource dataSource);

	/**
	 * Looks through proxies, and follows a routing data source to its present target.
	 * @return null if the data source is of an unknown kind
	 */
	static @Nullable Connector derive(DataSource dataSource) throws SQLException {
		if (dataSource instanceof AbstractDriverBasedDataSource && !(dataSource instanceof SmartDataSource)) {
			return new Unpooled(dataSource);
		}
		if (dataSource.isWrapperFor(AbstractRoutingDataSource.class)) {
			requireTarget(dataSource);
		}
		return HIKARI_PRESENT ? HikariConnector.derive(dataSource) : null;
	}

	private static void requireTarget(DataSource routing) throws SQLException {
		try {
			// It passes this question to its target, without a connection.
			routing.isWrapperFor(Connector.class);
		}
		catch (RuntimeException ex) {
			throw new UnsupportedDatabaseException(
					"The routing DataSource has no target for the threads of the cluster (" + ex
							+ "). Give it a default target, or declare a DataSource with @WitnessDataSource");
		}
	}

	/** For a data source that opens a connection for each call. */
	record Unpooled(DataSource dataSource) implements Connector {

		@Override
		public Connection open() throws SQLException {
			return this.dataSource.getConnection();
		}

		@Override
		public boolean isExactFor(DataSource dataSource) {
			return true;
		}

	}

}
