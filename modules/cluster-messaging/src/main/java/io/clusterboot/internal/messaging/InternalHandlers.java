package io.clusterboot.internal.messaging;

/**
 * Recognises the handlers of this library by their names. No observer is notified of
 * messages to them, and their senders never wait for room. All but those of topics and of
 * calls to entities are small and urgent: they have conversations of their own, so that
 * they never wait behind messages of the application, and they do not count as traffic.
 */
public final class InternalHandlers {

	/**
	 * How long a node that has left waits for these conversations. It has one with each
	 * member, and would otherwise wait for any member that hangs.
	 */
	static final long FINISH_TIMEOUT_MS = 1000;

	/** The handler of topics, which carry the data of the application. */
	public static final String TOPICS = "clusterboot.topics";

	/** The handler of calls to entities. */
	public static final String ENTITIES = "clusterboot.entities";

	/** The handler of rate limits. */
	public static final String BUCKETS = "clusterboot.buckets";

	/** The handler that returns the offers of a member. */
	static final String OFFERS = "clusterboot.offers";

	/** With a type appended, asks {@link #ENTITIES} within that type's own share. */
	public static final String ENTITIES_OF = ENTITIES + "/";

	private static final String PREFIX = "clusterboot.";

	private InternalHandlers() {
	}

	static boolean contains(String name) {
		return name.startsWith(PREFIX);
	}

	static boolean isUrgent(String name) {
		return contains(name) && !name.equals(TOPICS) && !name.equals(ENTITIES);
	}

}
