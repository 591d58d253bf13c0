package io.clusterboot.internal.spring.cache;

/**
 * A bean that has {@link SharedRegion regions}.
 */
public interface RegionSource {

	/** Returns when all its regions exist. It precedes the check of the listed names. */
	void run();

	/** Returns whether it has a region, whether or not that is shared. */
	boolean hasRegion(String name);

}
