package io.clusterboot.internal.ownership;

import org.jspecify.annotations.Nullable;

/** The leader's record that a process owns a key or waits for it. */
final class RemoteClaim {

	/** Half of the time for which an attempt waits for the answer of the leader. */
	private static final long CHECK_TIMEOUT_MS = 500;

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

	/** The holder whose release may be on its way. The claim is not refused meanwhile. */
	@Nullable RemoteClaim asked;

	private long check;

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

	/** Asks each holder in turn for its releases. Returns whether that has ended. */
	boolean checkHolder(boolean repeat, long now) {
		RemoteClaim holder = this.key.owner;
		if (holder == this || this.session.claims.get(this.number) != this) {
			return true;
		}
		if (now >= this.since + CHECK_TIMEOUT_MS || (holder != null && isRefusedBy(holder, now))) {
			this.asked = null;
			announce();
			return true;
		}
		if (holder != null && (holder != this.asked || repeat)) {
			long next = holder.session.requestCheck();
			this.check = (holder != this.asked) ? next : this.check;
			this.asked = holder;
		}
		return false;
	}

	private boolean isRefusedBy(RemoteClaim holder, long now) {
		boolean answers = now < holder.session.reportedAt + Coordinator.RECENT_MS;
		return !answers || (holder == this.asked && holder.session.checked >= this.check);
	}

	/** Adds the state of the claim to the next answer to its process. */
	void announce() {
		this.session.announce(this);
	}

}
