package io.clusterboot.internal.feature;

/**
 * The stages in which a node goes out of service, in their order. Each stage may still
 * use what the later ones end.
 */
public enum ShutdownStage {

	/** Clients turn to other nodes, while this node still serves them. */
	TRAFFIC,

	/** Work that runs on one member ends, and other members take it over. */
	WORK,

	/**
	 * Entities are saved and move to other members, before the application waits for its
	 * tasks. Jobs and web requests have ended before. Only a shutdown has this stage.
	 */
	SAVING,

	/** The entities that are still here end, and this node hosts no further ones. */
	ENTITIES,

	/** The last locks are released, so that the next leader need not wait for them. */
	LOCKS,

	/** The last messages that this node has published, or given to a router, go out. */
	TOPICS,

	/** The node leaves the cluster. */
	MEMBERSHIP,

	/** The node handles the messages that were on their way to it when it left. */
	MESSAGES

}
