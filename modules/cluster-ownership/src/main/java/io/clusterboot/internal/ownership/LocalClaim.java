package io.clusterboot.internal.ownership;

import java.util.List;

/** A key that this process owns or waits for. {@link LocalClaims} keeps it. */
final class LocalClaim {

	final long number;

	final ClaimKind kind;

	final String key;

	/** Since when this process has waited for the key or owned it. */
	long since;

	long token;

	Checkpoint checkpoint = Checkpoint.NONE;

	/** The size in a report. */
	int bytes;

	/** The token of the last known owner while this process waits. */
	long knownOwner;

	/** Whether the coordinator has answered that the key has another owner. */
	boolean waits;

	boolean patient;

	boolean recalled;

	/** Whether a coordinator may know the claim. */
	boolean reported;

	boolean ended;

	/** Whether the command {@code down} has hit the claim, and its work has not ended. */
	boolean downed;

	LocalClaim(long number, ClaimKind kind, String key, long now) {
		this.number = number;
		this.kind = kind;
		this.key = key;
		this.since = now;
	}

	Key.Id id() {
		return new Key.Id(this.kind, this.key);
	}

	boolean isOwner() {
		return this.token != 0;
	}

	/** Adds the claim or its end to a report. */
	void addTo(List<Message.Claim> claims, List<Message.Release> released, long now) {
		this.reported = true;
		if (this.ended) {
			released.add(new Message.Release(this.number, this.checkpoint, this.downed));
		}
		else {
			claims.add(new Message.Claim(this.number, this.kind, this.key, this.token, now - this.since,
					this.checkpoint, isOwner() ? 0 : this.knownOwner, this.patient));
		}
	}

}
