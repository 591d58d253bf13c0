package io.clusterboot;

/**
 * The life cycle of a member, in order. A status only moves forward, towards
 * {@link #REMOVED}.
 */
public enum MemberStatus {

	/** Accepted by a member, but not yet seen by all members. */
	JOINING,

	/**
	 * Admitted while the group is not primary, or while agreement has been missing for
	 * {@code clusterboot.weakly-up-after}. The member becomes UP as soon as all members
	 * of the primary group agree.
	 */
	WEAKLY_UP,

	/** A full member. */
	UP,

	/** Leaving, but still counts for agreement and can still be the leader. */
	LEAVING,

	/** About to be removed, as all members have seen that the member is leaving. */
	EXITING,

	/** Declared DOWN by an operator or by the leader; about to be removed. */
	DOWN,

	/** Removed; the node can only rejoin with a new incarnation. */
	REMOVED;

	/**
	 * Returns whether members with this status count for agreement and can be the leader.
	 * For a LEAVING member, that holds only if the member was UP before.
	 * @return true for {@link #UP} and {@link #LEAVING}
	 */
	public boolean isFullMember() {
		return this == UP || this == LEAVING;
	}

}
