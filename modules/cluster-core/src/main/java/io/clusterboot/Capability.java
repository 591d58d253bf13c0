package io.clusterboot;

/**
 * A part of the protocol that a member announces, so that builds can run together in a
 * rolling update: a node uses a new part only with members that {@link Member#supports
 * support} it, or once {@link ClusterState#allSupport all members do}. Each supported
 * build has all present constants.
 * <p>
 * Later versions add constants. The name of a constant in lower case is its name on the
 * wire.
 */
public enum Capability {

	/**
	 * The member reads the announcements of other members, and keeps them out of
	 * {@link Member#metadata()}.
	 */
	ANNOUNCEMENTS,

	/** The member reports the runs of its jobs, and does not run a job that is paused. */
	JOBS,

	/**
	 * The member can be a deputy of the leader, and takes over singletons and locks from
	 * a leader that hands them over.
	 */
	SUCCESSION,

	/** The routers of the member leave out members that are on standby. */
	STANDBY,

	/**
	 * The member sends little while it is idle. It probes most neighbours only rarely,
	 * exchanges no periodic messages with each other member for its topics, and reads
	 * from the metadata which jobs a member has.
	 */
	QUIET

}
