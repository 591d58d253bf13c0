package io.clusterboot.internal.logging;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loggers of the cluster. Their names are fixed and do not depend on the classes that
 * write the lines, as users configure them in {@code logging.level}. All that they write
 * is {@link Printable}, so a line can quote any text.
 */
public final class Loggers {

	/**
	 * Members that join, leave or are unreachable, leaders, and this node's life cycle.
	 */
	public static final Logger MEMBERSHIP = named("io.clusterboot.membership");

	/** Connections, refused requests, TLS and host names. */
	public static final Logger NETWORK = named("io.clusterboot.network");

	/** Handlers, workers and lost messages. */
	public static final Logger MESSAGING = named("io.clusterboot.messaging");

	/** Owners of singletons and locks. */
	public static final Logger OWNERSHIP = named("io.clusterboot.ownership");

	/** Entities and their shards. */
	public static final Logger ENTITIES = named("io.clusterboot.entities");

	private Loggers() {
	}

	static Logger named(String name) {
		return new PrintableLogger(LoggerFactory.getLogger(name));
	}

}
