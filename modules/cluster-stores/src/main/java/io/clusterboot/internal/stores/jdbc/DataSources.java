package io.clusterboot.internal.stores.jdbc;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Looks behind the wrappers of a data source, without a connection. */
public final class DataSources {

	private DataSources() {
	}

	/**
	 * Returns the one data source behind Spring's wrappers; null if they route to many.
	 */
	public static @Nullable DataSource targetOf(DataSource dataSource) {
		DataSource target = dataSource;
		while (target instanceof DelegatingDataSource wrapper) {
			target = wrapper.getTargetDataSource();
		}
		return (target instanceof AbstractRoutingDataSource) ? null : target;
	}

}
