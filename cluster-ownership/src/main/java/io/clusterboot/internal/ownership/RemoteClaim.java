package io.clusterboot.internal.ownership;

/** The leader's record that a process owns a key or waits for it. */
final class RemoteClaim {

	final RemoteSession session;

	final long number;

	final Key key;

	final long since;

	/** Orders the claims of a key that began at the same time. */
	final long arrival;

	/** The last checkpoint that the process has stored. */
	Checkpoint checkpoint = Checkpoint.NONE;

	/** Whether the next answer about this claim must have its grant. */
	boolean grantDue;

	RemoteClaim(RemoteSession session, long number, Key key, long since) {
		this.session = session;
		this.number = number;
		this.key = key;
		this.since = since;
		this.arrival = key.arrivals++;
	}

	boolean isOwner() {
		return this.key.owner == this;
	}

	/** Adds the state of the claim to the next answer to its process. */
	void announce() {
		this.session.announce(this);
	}

}
