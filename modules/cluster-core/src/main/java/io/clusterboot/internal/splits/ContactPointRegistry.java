package io.clusterboot.internal.splits;

import java.time.Duration;
import java.util.List;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A source of contact points in which the nodes enter their own addresses. An instance
 * serves one node. {@link ContactPointLookup} calls the methods on its thread, and looks
 * up contact points only after {@link #register} has succeeded.
 */
public interface ContactPointRegistry extends ContactPointProvider {

	/**
	 * Enters this node, or renews its entry if that is due. Called on each node from the
	 * time at which it looks for a cluster, after {@link #untilRenewal} at the latest.
	 * @param cluster the name of the cluster
	 * @param self the address at which other nodes reach this one
	 * @throws Exception if the entry is not written; operators see the message
	 */
	void register(String cluster, NodeAddress self) throws Exception;

	/** Returns the time after which {@link #register} has work. */
	default Duration untilRenewal() {
		return Duration.ofSeconds(1);
	}

	/**
	 * Returns whether the source has been away so recently that running nodes may be
	 * missing from it. A node must not conclude that there is no cluster then.
	 */
	boolean isRecovering();

	/** Removes the entry of this node, if there is one. Reports its own failure. */
	void deregister();

	/** Returns the id of this node's entry, which is random for each process. */
	String id();

	/** Returns the other entries that the last lookup has found, the latest first. */
	List<Entry> entries();

	/** Reads whether there is an entry. May be called on any thread. */
	boolean contains(String cluster, String id);

	/**
	 * The entry of a process.
	 *
	 * @param id its id
	 * @param address its address
	 * @param version changes with each renewal
	 * @param age the time since the last renewal
	 * @param valid false if it has expired
	 */
	record Entry(String id, NodeAddress address, long version, Duration age, boolean valid) {
	}

	/** Provides the registry in the database of the witness. */
	interface OfWitness {

		/** Returns a new registry; null if the witness is not in a database. */
		@Nullable ContactPointRegistry create();

	}

}
