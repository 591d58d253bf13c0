package io.clusterboot.internal.splits;

/**
 * What one of the {@link Sources} states about an address.
 */
enum Mention {

	/** DNS, Kubernetes or a provider of the application lists it. */
	LISTED,

	/** It was listed when this node started. */
	LISTED_AT_START,

	/** It is that of a missing voter. */
	VOTER,

	/** It has a valid row in the table of nodes. */
	ROW,

	/** That row has missed no renewal. */
	RENEWED,

	/** That row is not the last write of a cluster that has crashed as a whole. */
	AFTER_LEASE,

	/** Its node seems to renew the lease. */
	HOLDER,

	/** The lease has it as the holder or a deputy, even if it has expired. */
	IN_LEASE,

	/** The same, and that lease is renewed, so that a starting node waits for it. */
	IN_RUNNING_LEASE,

	/** A source has named it, and none does now. */
	DROPPED;

	/** Whether it is a reason to look for a node at the address. */
	boolean names() {
		return this == LISTED || this == VOTER || this == ROW || this == HOLDER;
	}

	/** Whether it is a reason to keep evidence about the address. */
	boolean keeps() {
		return names() || this == IN_RUNNING_LEASE;
	}

}
