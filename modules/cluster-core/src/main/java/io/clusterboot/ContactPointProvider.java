package io.clusterboot;

import java.util.Collection;

/**
 * Finds nodes whose addresses change, for example in DNS. A node joins the cluster
 * through these contact points as it does through seed nodes, but they do not vote.
 * <p>
 * Override {@code toString()}, because the log uses it to name a provider that fails or
 * returns no address.
 */
@FunctionalInterface
public interface ContactPointProvider {

	/**
	 * Returns the current contact points. Called every few seconds on a dedicated thread.
	 * While no member joins, leaves or is missing, members other than the leader call it
	 * only once a minute. It may block, but must have a timeout.
	 * @return the addresses of nodes, including those that are starting and this one
	 * @throws Exception if the lookup fails; operators see the message
	 */
	Collection<NodeAddress> findContactPoints() throws Exception;

}
