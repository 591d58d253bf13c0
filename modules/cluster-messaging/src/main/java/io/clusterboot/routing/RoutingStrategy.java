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
	 * The same routee for the same routing key while that routee is available, by
	 * rendezvous hashing (Thaler, Ravishankar: Using name-based mappings to increase hit
	 * rates, IEEE/ACM Transactions on Networking 6(1), 1998). When one of n routees is
	 * added or removed, about 1/n of the routing keys move, and only to or from that
	 * routee.
	 */
	CONSISTENT_HASH,

	/**
	 * An ask is sent to one routee. Each time an interval passes without an answer, the
	 * ask is also sent to another routee. The first answer counts (Dean, Barroso: The
	 * tail at scale, CACM 56(2), 2013). A one-way message is sent to a random routee.
	 */
	TAIL_CHOPPING,

	/** The routee with the fewest unanswered asks from this router. */
	LEAST_OUTSTANDING,

	/**
	 * A random routee, with a higher probability for one with less load. Heap, processors
	 * and waiting messages weigh equally. So if one of two members has a backlog of
	 * messages but little other load, that member still gets a third of the messages or
	 * more. For asks, {@link #LEAST_OUTSTANDING} avoids such a member.
	 */
	ADAPTIVE

}
