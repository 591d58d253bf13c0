package io.clusterboot.routing;

import io.clusterboot.InvalidSettingException;

/**
 * The number of workers in a pool. These settings must be the same on all members,
 * including those that only send.
 *
 * @param maxPerNode the maximum number of workers on one member: 1 to 1000
 * @param maxTotal the maximum number of workers in the cluster: 1 to 1000
 */
public record PoolSettings(int maxPerNode, int maxTotal) {

	/**
	 * The upper limit of both values, because the time to compute the assignment grows
	 * with the number of workers.
	 */
	private static final int MAX_WORKERS = 1000;

	/**
	 * Checks the settings.
	 * @param prefix the name of the router's properties, with a dot at its end
	 * @throws InvalidSettingException if a value is out of range
	 */
	void check(String prefix) {
		between(prefix + "pool.max-per-node", this.maxPerNode);
		between(prefix + "pool.max-total", this.maxTotal);
	}

	private static void between(String property, int value) {
		if (value < 1 || value > MAX_WORKERS) {
			throw new InvalidSettingException(property,
					value + " is out of range, it must be between 1 and " + MAX_WORKERS);
		}
	}

}
