package io.clusterboot.internal.stores.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Opens connections with the settings of a HikariCP pool. It reads them each time,
 * because passwords rotate. A second pool would recover too slowly: it waits up to 5 s
 * between its attempts to connect.
 *
 * @param pool the pool, which need not be started
 */
record HikariConnector(HikariDataSource pool) implements Connector {

	/** Since HikariCP 7. */
	private static final boolean CREDENTIALS_PROVIDER_PRESENT = ClassUtils
		.isPresent("com.zaxxer.hikari.HikariCredentialsProvider", HikariConnector.class.getClassLoader());

	static @Nullable Connector derive(DataSource dataSource) throws SQLException {
		if (!dataSource.isWrapperFor(HikariDataSource.class)) {
			return null;
		}
		HikariDataSource pool = dataSource.unwrap(HikariDataSource.class);
		return (pool.getJdbcUrl() != null && pool.getDataSource() == null && pool.getDataSourceClassName() == null)
				? new HikariConnector(pool) : null;
	}

	@Override
	public boolean isExactFor(DataSource dataSource) {
		return dataSource.getClass() == HikariDataSource.class;
	}

	@Override
	public Connection open() throws SQLException {
		String url = this.pool.getJdbcUrl();
		Properties properties = new Properties();
		properties.putAll(this.pool.getDataSourceProperties());
		properties.putAll(driverSettings(url.toLowerCase(Locale.ROOT)));
		Credentials credentials = credentials();
		Connection connection = new DriverDataSource(url, this.pool.getDriverClassName(), properties,
				credentials.getUsername(), credentials.getPassword())
			.getConnection();
		try {
			initialize(connection);
			return connection;
		}
		catch (SQLException | RuntimeException ex) {
			Connections.discard(connection);
			throw ex;
		}
	}

	/** Asks the same methods as the pool does, which subclasses override for tokens. */
	private Credentials credentials() {
		if (CREDENTIALS_PROVIDER_PRESENT && this.pool.getCredentialsProvider() != null) {
			return this.pool.getCredentialsProvider().getCredentials();
		}
		return Boolean.getBoolean("com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride")
				? Credentials.of(this.pool.getUsername(), this.pool.getPassword()) : this.pool.getCredentials();
	}

	/** Each of these settings can decide which table a name refers to. */
	private void initialize(Connection connection) throws SQLException {
		connection.setAutoCommit(true);
		if (this.pool.getCatalog() != null) {
			connection.setCatalog(this.pool.getCatalog());
		}
		if (this.pool.getSchema() != null) {
			connection.setSchema(this.pool.getSchema());
		}
		if (this.pool.getConnectionInitSql() != null) {
			try (Statement statement = connection.createStatement()) {
				statement.execute(this.pool.getConnectionInitSql());
			}
		}
	}

	/**
	 * An interrupt does not end the attempt to connect to a silent server, so it needs a
	 * timeout. PgBouncer may not support statements that are prepared on the server.
	 */
	private static Map<String, String> driverSettings(String url) {
		if (url.contains(":postgresql:")) {
			return Map.of("connectTimeout", "5", "socketTimeout", "5", "prepareThreshold", "0");
		}
		if (url.contains(":mysql:") || url.contains(":mariadb:")) {
			// Connector/J would ask before each write whether the session is read-only.
			return Map.of("connectTimeout", "5000", "socketTimeout", "5000", "readOnlyPropagatesToServer", "false");
		}
		return (url.contains(":h2:") && !url.contains("network_timeout")) ? Map.of("NETWORK_TIMEOUT", "5000")
				: Map.of();
	}

}
