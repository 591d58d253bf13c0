package io.clusterboot.routing;

/**
 * Where the routees of a router may be.
 */
public enum Locality {

	/** At this node and at others. */
	ANY,

	/** At this node only. */
	LOCAL,

	/** At other nodes only. */
	REMOTE

}
