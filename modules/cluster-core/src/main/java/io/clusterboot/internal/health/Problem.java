package io.clusterboot.internal.health;

/**
 * A reason why a promise does not hold on this node. Its text is the same in the log, the
 * health indicator and the endpoint, so that it can be searched.
 *
 * @param type the kind of problem
 * @param message what is wrong and, unless only the log says it, what to do
 */
public record Problem(Kind type, String message) {

	/**
	 * A kind of problem. A feature implements it with an enum, whose constants it
	 * {@linkplain Problems#declare declares}.
	 */
	public interface Kind {

		/** Returns the name of the constant, on which tools and alerts rely. */
		String name();

		/** Returns whether the health of the node is DEGRADED. */
		default boolean degrades() {
			return true;
		}

		/** Returns whether the process needs a restart, so that its liveness fails. */
		default boolean fatal() {
			return false;
		}

	}

	/** The kinds of problems that each node may have. */
	public enum Type implements Kind {

		/** A live node is outside the group of this node. */
		SPLIT,

		/** A node with the same cluster name uses another database. */
		OTHER_DATABASE,

		/** Work has no host, because its members are on standby. */
		ONLY_STANDBY,

		/** The leader does not answer the requests of this member for jobs and locks. */
		SILENT_LEADER,

		/** Messages fail, because no available member has their handler. */
		NO_ROUTEE,

		/** A run, a hold, an entity call or a listener takes unusually long. */
		SLOW_WORK,

		/** Work was interrupted and does not end. */
		STUCK_WORK,

		/** A thread that the node needs has died. */
		DEAD_THREAD;

		/** The health does not depend on whether another application runs. */
		@Override
		public boolean degrades() {
			return this != NO_ROUTEE;
		}

		@Override
		public boolean fatal() {
			return this == STUCK_WORK || this == DEAD_THREAD;
		}

	}

}
