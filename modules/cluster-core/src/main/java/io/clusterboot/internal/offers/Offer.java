package io.clusterboot.internal.offers;

/**
 * Something that a member has under a name that the whole cluster shares.
 *
 * @param kind what it is
 * @param name its name
 * @param detail what its kind states; equal on the replicas of an application
 */
public record Offer(Kind kind, String name, String detail) {

	/** The kinds of offers. The name of a constant is part of the wire. */
	public enum Kind {

		/** A listener, a method of a service or a worker of a pool. It has no detail. */
		HANDLER,

		/** A pool, by the name of its handler. The detail is its number of workers. */
		POOL,

		/**
		 * A handler that a member has only while it runs a singleton. The detail is the
		 * name of the singleton.
		 */
		SINGLETON,

		/**
		 * The handler of an exchange method that is called only on members with a role.
		 * The detail is that role.
		 */
		ROLE,

		/** A job or a singleton. The detail identifies its code. */
		JOB,

		/** A type of entities. The detail identifies its code. */
		ENTITY,

		/** A type of cluster-wide events. The detail identifies its code. */
		EVENT

	}

}
