package io.clusterboot.internal.runtime;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;

/**
 * A source of contact points in which the nodes enter their own addresses. An instance
 * serves one node. {@link ContactPointLookup} calls all methods on its thread, and looks
 * up contact points only after {@link #register} has succeeded.
 */
public interface ContactPointRegistry extends ContactPointProvider {

	/**
	 * Enters this node, or renews its entry if that is due. Called every second on each
	 * node, from the time at which it looks for a cluster.
	 * @param cluster the name of the cluster
	 * @param self the address at which other nodes reach this one
	 * @throws Exception if the entry is not written; operators see the message
	 */
	void register(String cluster, NodeAddress self) throws Exception;

	/**
	 * Returns whether the source has been away so recently that running nodes may be
	 * missing from it. A node must not conclude that there is no cluster then.
	 */
	boolean isRecovering();

	/** Removes the entry of this node, if there is one. Reports its own failure. */
	void deregister();

}
