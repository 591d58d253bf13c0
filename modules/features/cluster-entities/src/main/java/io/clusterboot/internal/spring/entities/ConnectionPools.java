package io.clusterboot.internal.spring.entities;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

/**
 * Finds the pools behind data sources. Only Spring Boot's JDBC module knows their sizes.
 */
public interface ConnectionPools {

	/** Returns null unless the connections come from one pool of a known size. */
	@Nullable Pool behind(DataSource dataSource);

	/**
	 * A pool.
	 *
	 * @param dataSource the pool without its wrappers
	 * @param size its largest number of connections
	 */
	record Pool(DataSource dataSource, int size) {
	}

}
