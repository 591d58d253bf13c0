package io.clusterboot.internal.offers;

/** What this node knows about whether a member offers something. */
public enum Offered {

	/** The list of the member has it. */
	YES,

	/** The list of the member does not have it. */
	NO,

	/** The member has announced a list, which is on its way. */
	AWAITED,

	/** The member has announced a list, which takes long to arrive. */
	OVERDUE,

	/** The member announces no list, or its metadata has not arrived. */
	UNKNOWN

}
