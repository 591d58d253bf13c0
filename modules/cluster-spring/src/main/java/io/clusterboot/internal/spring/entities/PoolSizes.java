package io.clusterboot.internal.spring.entities;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/** Tells the sizes of connection pools. Only Spring Boot's JDBC module knows them. */
public interface PoolSizes {

	/** Returns the largest number of connections; null if that is unknown. */
	@Nullable Integer of(DataSource dataSource);

}
