package io.clusterboot.internal.spring.cache;

/**
 * A bean that has {@link SharedRegion regions}.
 */
@FunctionalInterface
public interface RegionSource {

	/** Returns when all its regions exist. It precedes the check of the listed names. */
	void run();

}
