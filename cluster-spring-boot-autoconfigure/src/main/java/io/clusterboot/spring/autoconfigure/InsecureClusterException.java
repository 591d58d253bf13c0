package io.clusterboot.spring.autoconfigure;

import io.clusterboot.ClusterException;

/**
 * Thrown if other machines could reach the cluster port without TLS, and
 * {@code clusterboot.security.insecure} does not allow that.
 */
public final class InsecureClusterException extends ClusterException {

	private final String property;

	private final String host;

	InsecureClusterException(String property, String host) {
		super(property + ": '" + host + "' is not a loopback address, but TLS is not configured");
		this.property = property;
		this.host = host;
	}

	/**
	 * Return the property that holds the host.
	 * @return {@code clusterboot.host}, {@code clusterboot.bind-host} or
	 * {@code clusterboot.seed-nodes}
	 */
	public String getProperty() {
		return this.property;
	}

	/**
	 * Return the host that is not a loopback address.
	 * @return the host
	 */
	public String getHost() {
		return this.host;
	}

}
