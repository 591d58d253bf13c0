package io.clusterboot.internal.stores.jdbc;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * A pool whose settings the witness cannot find.
 */
final class UnknownPool extends DelegatingDataSource {

	UnknownPool(DataSource pool) {
		super(pool);
	}

	@Override
	public boolean isWrapperFor(Class<?> type) {
		return false;
	}

}
