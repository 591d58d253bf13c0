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
 * expiry, and all other members after the long expiry.
 * <p>
 * The cluster applies these rules; the store only writes conditionally. This interface
 * and {@link LeaseStore} work on the same lease. The holder, the token and the long
 * expiry here are the owner, the token and the expiry of {@link LeaseStore}. Each method
 * is atomic and may block. An exception means that the outcome is unknown.
 */
public interface DeputyLeaseStore extends LeaseStore {

	/**
	 * Returns whether the methods of this interface can be used. If not, the member uses
	 * only the methods of {@link LeaseStore} until it joins again. Called before each
	 * {@link #read}.
	 * @return false if the store has answered that it cannot keep an {@link Entry}
	 */
	default boolean supportsDeputies() {
		return true;
	}

	/**
	 * Reads a lease.
	 * @param name the name of the lease
	 * @return the lease's state; empty if the lease does not exist
	 */
	Optional<Reading> read(String name);

	/**
	 * Takes a lease if it has not been written since it was read, whatever its expiries.
	 * @param name the name of the lease
	 * @param revision {@link Reading#revision()}; null to create the lease
	 * @param entry the new content
	 * @return the new token, which is the token of the {@link Reading} plus one, or any
	 * positive number for a new lease; empty if the lease has another revision
	 */
	OptionalLong take(String name, @Nullable String revision, Entry entry);

	/**
	 * Replaces the entry of a lease if three conditions hold: the lease has the given
	 * token, its holder is the holder of the new entry, and its version is lower than the
	 * new entry's. Both expiries then count from now, even if the previous expiries have
	 * passed or would be later.
	 * @param name the name of the lease
	 * @param token the token that {@link #take} returned
	 * @param entry the new content
	 * @return false if a condition does not hold
	 */
	boolean renew(String name, long token, Entry entry);

	/**
	 * Releases a lease if it has the given holder and token. Afterwards the lease has no
	 * holder and no deputies, and both expiries have passed. The token, the version and
	 * the token bound stay unchanged.
	 * @param name the name of the lease
	 * @param holder the holder
	 * @param token the token that {@link #take} returned
	 * @param keysFree the value for {@link Reading#keysFree()}
	 */
	void release(String name, NodeId holder, long token, boolean keysFree);

	/**
	 * The content that the leader writes to a lease.
	 *
	 * @param holder the leader
	 * @param version a number that is higher than the versions of all earlier entries
	 * @param deputies the ids of up to five members, as {@link NodeId#toString()} returns
	 * them
	 * @param shortLease the time until the short expiry
	 * @param longLease the time until the long expiry
	 * @param tokenBound the upper bound of the fencing tokens of all singletons and locks
	 */
	record Entry(NodeId holder, long version, List<String> deputies, Duration shortLease, Duration longLease,
			long tokenBound) {

		public Entry {
			deputies = List.copyOf(deputies);
		}

	}

	/**
	 * The state of a lease. If {@link LeaseStore#acquire} has acquired the lease since
	 * the last {@link Entry} was written, the lease has no deputies, {@code keysFree} is
	 * false, and both expiries equal the long expiry. The version and the token bound
	 * stay unchanged, and are 0 if there has never been an entry.
	 *
	 * @param revision a string that changes with each write, including the writes through
	 * {@link LeaseStore}
	 * @param holder the id of the holder as text; empty after a release
	 * @param token the token of the lease
	 * @param version the version of the last entry
	 * @param deputies the deputies of the last entry
	 * @param shortLeft the time until the short expiry, negative if it has passed. If the
	 * store does not know the exact time, it returns a longer time
	 * @param longLeft the time until the long expiry, by the same rules as
	 * {@code shortLeft}
	 * @param tokenBound the token bound of the last entry
	 * @param keysFree whether the last write was a release in which the leader stated
	 * that no process runs a singleton or holds a lock
	 */
	record Reading(String revision, String holder, long token, long version, List<String> deputies, Duration shortLeft,
			Duration longLeft, long tokenBound, boolean keysFree) {

		public Reading {
			deputies = List.copyOf(deputies);
		}

	}

}
