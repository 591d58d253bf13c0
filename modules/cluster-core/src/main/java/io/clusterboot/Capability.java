package io.clusterboot;

/**
 * A part of the protocol that a member announces, so that different versions can run
 * together in a rolling update. A member uses a new part only with members that
 * {@link Member#supports support} it, or once {@link ClusterState#allSupport all members
 * do}. Each supported version announces all of the constants below.
 * <p>
 * Later versions add constants. On the wire, a capability has the name of its constant in
 * lower case.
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

	/** The member's routers leave out members that are on standby. */
	STANDBY,

	/**
	 * The member sends little while it is idle. It probes most neighbours only rarely,
	 * and its topics exchange no periodic messages with each other member. It reads the
	 * jobs of other members from their metadata.
	 */
	QUIET

}
