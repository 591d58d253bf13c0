package io.clusterboot.internal.stores.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Acts as a proxy that sends queries to a standby. The standby is a transaction whose
 * snapshot never advances.
 */
final class ReadWriteSplit extends DelegatingDataSource implements AutoCloseable {

	private final Connection standby;

	private final boolean knowsLockingQueries;

	/** The tables must exist. */
	ReadWriteSplit(DataSource primary, boolean knowsLockingQueries) throws SQLException {
		super(primary);
		this.knowsLockingQueries = knowsLockingQueries;
		this.standby = primary.getConnection();
		this.standby.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		this.standby.setAutoCommit(false);
		try (Statement statement = this.standby.createStatement()) {
			statement.execute("SELECT * FROM clusterboot_lease");
		}
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection primary = super.getConnection();
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					boolean query = method.getName().equals("prepareStatement") && isQuery((String) arguments[0]);
					try {
						return method.invoke(query ? this.standby : primary, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
	}

	private boolean isQuery(String sql) {
		return !sql.matches(".*\\b(INSERT|UPDATE|DELETE) .*")
				&& !(this.knowsLockingQueries && sql.endsWith("FOR UPDATE"));
	}

	@Override
	public void close() throws SQLException {
		this.standby.close();
	}

}
