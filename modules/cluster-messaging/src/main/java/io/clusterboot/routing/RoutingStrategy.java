package io.clusterboot.routing;

/**
 * How a router selects the routee of a message.
 */
public enum RoutingStrategy {

	/** The routees in turn. */
	ROUND_ROBIN,

	/** A random routee. */
	RANDOM,

	/** All routees. An ask completes with the first answer. */
	BROADCAST,

	/**
	 * The same routee for the same key while it is available, by rendezvous hashing
	 * (Thaler, Ravishankar: Using name-based mappings to increase hit rates, IEEE/ACM
	 * Transactions on Networking 6(1), 1998). When one of n routees is added or removed,
	 * about 1/n of the keys move, and only to or from that one.
	 */
	CONSISTENT_HASH,

	/**
	 * An ask is sent to one routee, and after each interval without an answer to another
	 * one. The first answer counts (Dean, Barroso: The tail at scale, CACM 56(2), 2013).
	 * A message without an answer is sent to a random routee.
	 */
	TAIL_CHOPPING,

	/** The routee with the fewest asks of this router that wait for an answer. */
	LEAST_OUTSTANDING,

	/**
	 * A random routee, with a higher probability for one with less load. Heap, processors
	 * and waiting messages weigh equally. Of two members, one whose only trouble is a
	 * full queue therefore still gets a third of the messages or more. For asks,
	 * {@link #LEAST_OUTSTANDING} avoids such a member.
	 */
	ADAPTIVE

}
