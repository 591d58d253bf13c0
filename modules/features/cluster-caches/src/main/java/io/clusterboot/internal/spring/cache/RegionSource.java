package io.clusterboot.internal.spring.cache;

import java.util.Set;

/**
 * A bean that has {@link SharedRegion regions}.
 */
public interface RegionSource {

	/** Returns when all its regions exist. It precedes the check of the listed names. */
	void run();

	/** Returns whether it has a region, whether or not that is shared. */
	boolean hasRegion(String name);

	/**
	 * Returns the names of the caches that it uses, or would use, in a JCache manager.
	 */
	Set<String> cacheNames();

}
