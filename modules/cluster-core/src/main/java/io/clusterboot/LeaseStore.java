package io.clusterboot;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Keeps leases outside the cluster, for example in rows of a database. A lease has one
 * owner at a time, and expires unless the owner renews it.
 * <p>
 * The store is the witness of {@link QuorumMode#WITNESS}, which votes together with the
 * seed nodes. The lease has the name of the cluster. The leader acquires the lease only
 * while a seed node is missing, or if there are no seed nodes. The leader renews the
 * lease every few seconds, and releases it when the lease is no longer needed.
 * <p>
 * Without seed nodes, implement {@link DeputyLeaseStore} instead. If a store implements
 * only this interface, a failure of the leader interrupts the work on all members, and so
 * does a store outage of more than 10 s. With such a store, raising
 * {@code clusterboot.timeout-factor} does not let work outlast longer pauses.
 * <p>
 * The methods may block. The calling thread is interrupted if a method takes too long. An
 * exception means that the outcome is unknown.
 */
public interface LeaseStore {

	/**
	 * Acquires a lease that is free or has expired, or renews a valid lease of the same
	 * owner. This must be atomic: of several owners that ask at the same time, only one
	 * gets the lease.
	 * @param name the name of the lease, up to 255 characters
	 * @param owner the member that asks for the lease; as a string, its id has up to 300
	 * characters
	 * @param validity how long the lease is valid from now on, by the store's clock
	 * @return the fencing token, which stays the same when the lease is renewed and is
	 * higher each time it is acquired; empty if another owner has the lease
	 */
	OptionalLong acquire(String name, NodeId owner, Duration validity);

	/**
	 * Releases a lease. Does nothing if the lease has a newer token, because then it was
	 * acquired again. The cluster may release a token more than once.
	 * @param name the name of the lease
	 * @param token the fencing token that {@link #acquire} returned
	 */
	void release(String name, long token);

	/**
	 * Called when an operator states with {@link Cluster#takeOver()} that the missing
	 * members have ended. A store that waits for such members, as a database does after a
	 * failover, then grants the lease again. Does nothing by default, so a store that
	 * wraps another store must pass the call on.
	 * @param name the name of the lease
	 */
	default void takeOver(String name) {
	}

}
