package io.clusterboot.internal.spring.membership.address;

import io.clusterboot.ClusterException;

/**
 * Thrown if a node on loopback has the name of a seed node that other machines have to
 * reach.
 */
public final class LoopbackSeedException extends ClusterException {

	private final String host;

	LoopbackSeedException(String host) {
		super("Other machines cannot reach the seed node '" + host + "' on a loopback address");
		this.host = host;
	}

	public String host() {
		return this.host;
	}

}
