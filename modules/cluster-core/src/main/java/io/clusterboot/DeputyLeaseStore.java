package io.clusterboot;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;

/**
 * A {@link LeaseStore} that keeps a short and a long expiry for each lease, so that a
 * cluster without seed nodes outlasts an outage of the store and still replaces a failed
 * leader quickly. The <em>deputies</em> of the leader may take the lease after the short
 * expiry, and all other nodes after the long one.
 * <p>
 * The cluster applies these rules; the store only writes conditionally. Both interfaces
 * share one lease: its holder, its token and its long expiry are those of
 * {@link LeaseStore}. Each method is atomic and may block. An exception means that the
 * outcome is unknown.
 */
public interface DeputyLeaseStore extends LeaseStore {

	/**
	 * Returns whether the methods of this interface can be used. If not, the node uses
	 * only those of {@link LeaseStore} until it joins again. Called before each
	 * {@link #read}.
	 * @return false if the store has answered that it cannot keep an {@link Entry}
	 */
	default boolean supportsDeputies() {
		return true;
	}

	/**
	 * Reads a lease.
	 * @param name the name of the lease
	 * @return its state; empty if it does not exist
	 */
	Optional<Reading> read(String name);

	/**
	 * Takes a lease if it has not been written since it was read, whatever its expiries.
	 * @param name the name of the lease
	 * @param revision {@link Reading#revision()}; null to create the lease
	 * @param entry the new content
	 * @return the token, which is that of the reading plus one, or any positive number
	 * for a new lease; empty if the lease has another revision
	 */
	OptionalLong take(String name, @Nullable String revision, Entry entry);

	/**
	 * Replaces the entry of a lease if the lease has the token and the holder of the new
	 * entry, and a lower version. Both expiries count from now on, even if they had
	 * passed or were later.
	 * @param name the name of the lease
	 * @param token the token that {@link #take} returned
	 * @param entry the new content
	 * @return false if a condition does not hold
	 */
	boolean renew(String name, long token, Entry entry);

	/**
	 * Releases a lease if it has the holder and the token. Afterwards it has no holder
	 * and no deputies, and both expiries have passed. The token, the version and the
	 * bound stay.
	 * @param name the name of the lease
	 * @param holder the holder
	 * @param token the token that {@link #take} returned
	 * @param keysFree the value for {@link Reading#keysFree()}
	 */
	void release(String name, NodeId holder, long token, boolean keysFree);

	/**
	 * What the leader writes.
	 *
	 * @param holder the leader
	 * @param version higher than that of all earlier entries
	 * @param deputies up to five ids of nodes, as {@link NodeId#toString()} returns them
	 * @param shortLease the time until the short expiry
	 * @param longLease the time until the long expiry
	 * @param tokenBound no fencing token of a singleton or a lock is higher
	 */
	record Entry(NodeId holder, long version, List<String> deputies, Duration shortLease, Duration longLease,
			long tokenBound) {

		public Entry {
			deputies = List.copyOf(deputies);
		}

	}

	/**
	 * The state of a lease. If a method of {@link LeaseStore} has acquired it since the
	 * last {@link Entry} was written, it has no deputies, its keys are not free, and both
	 * expiries are the long one. The version and the bound stay, and are 0 if there has
	 * never been an entry.
	 *
	 * @param revision a text that changes with each write, including those of
	 * {@link LeaseStore}
	 * @param holder the id of the holder as text; empty after a release
	 * @param token the token of the lease
	 * @param version the version of the last entry
	 * @param deputies the deputies of the last entry
	 * @param shortLeft the time until the short expiry, negative if it has passed. If the
	 * store does not know it exactly, it returns a longer one
	 * @param longLeft the same for the long expiry
	 * @param tokenBound the bound of the last entry
	 * @param keysFree whether the last write was a release that stated that no process
	 * works under a singleton or a lock
	 */
	record Reading(String revision, String holder, long token, long version, List<String> deputies, Duration shortLeft,
			Duration longLeft, long tokenBound, boolean keysFree) {

		public Reading {
			deputies = List.copyOf(deputies);
		}

	}

}
