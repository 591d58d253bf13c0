package io.clusterboot;

import java.util.Collection;

/**
 * Finds members whose addresses change, for example in DNS. A node joins the cluster
 * through these contact points as it does through seed nodes, but contact points do not
 * vote.
 * <p>
 * Override {@code toString()}, because the log uses its result to name a provider that
 * fails or returns no address.
 */
@FunctionalInterface
public interface ContactPointProvider {

	/**
	 * Returns the current contact points. Called every few seconds on a dedicated thread.
	 * While no member joins, leaves or is missing, members other than the leader call
	 * this method only once a minute. The method may block, but must have a timeout.
	 * @return the addresses of the members and of the nodes that are starting, including
	 * the address of this process
	 * @throws Exception if the lookup fails; operators see the message
	 */
	Collection<NodeAddress> findContactPoints() throws Exception;

}
