package io.clusterboot.settings;

/**
 * What a node does after other members have removed it, or after its cluster merged into
 * another one.
 */
public enum OnRemoved {

	/** Joins again with a new incarnation, with a growing backoff between attempts. */
	REJOIN,

	/** Closes the application. */
	SHUTDOWN_APPLICATION,

	/** Ends the cluster membership. The application continues to run. */
	STOP_CLUSTER

}
