package io.clusterboot.routing;

/**
 * Where the routees of a router may be.
 */
public enum Locality {

	/** On this member and on other members. */
	ANY,

	/** On this member only. */
	LOCAL,

	/** On other members only. */
	REMOTE

}
