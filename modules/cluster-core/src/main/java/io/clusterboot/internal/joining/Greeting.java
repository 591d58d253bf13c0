package io.clusterboot.internal.joining;

import io.clusterboot.NodeId;

/**
 * Introduces a node at the start of a link or in a request. Contains all that is needed
 * to check compatibility.
 *
 * @param clusterName the cluster's name
 * @param oldestProtocol the oldest protocol version that the node supports
 * @param newestProtocol the newest protocol version that the node supports
 * @param self the node
 */
public record Greeting(String clusterName, int oldestProtocol, int newestProtocol, NodeId self) {

	/** The protocol version of this build. */
	public static final int PROTOCOL = 1;

	/**
	 * Creates the greeting of a node of this build.
	 * @param clusterName the cluster's name
	 * @param self the node
	 * @return the greeting
	 */
	public static Greeting of(String clusterName, NodeId self) {
		return new Greeting(clusterName, PROTOCOL, PROTOCOL, self);
	}

}
