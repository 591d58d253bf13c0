package io.clusterboot.internal.spring.cache.hibernate;

import io.clusterboot.internal.spring.cache.ClusterCaches;

/**
 * What the session factories of an application share.
 *
 * @param all whether each region is to be covered, and not only the listed ones
 */
record Coverage(ClusterCaches caches, boolean all, TableTimestamps tables) {

	/** The key of this object in the settings of Hibernate. */
	static final String SETTING = "clusterboot.hibernate.coverage";

}
