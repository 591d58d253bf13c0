package io.clusterboot.internal.ownership;

import io.clusterboot.internal.ownership.v1.OwnershipClaim;
import io.clusterboot.internal.ownership.v1.OwnershipRelease;
import io.clusterboot.internal.ownership.v1.OwnershipReport;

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
	void addTo(OwnershipReport.Builder report, long now) {
		this.reported = true;
		if (this.ended) {
			report.addReleased(OwnershipRelease.newBuilder()
				.setNumber(this.number)
				.setCheckpoint(this.checkpoint.toWire())
				.setAbandoned(this.downed));
		}
		else {
			report.addClaims(OwnershipClaim.newBuilder()
				.setNumber(this.number)
				.setLock(this.kind == ClaimKind.LOCK)
				.setKey(this.key)
				.setToken(this.token)
				.setAge(now - this.since)
				.setCheckpoint(this.checkpoint.toWire())
				.setKnownOwner(isOwner() ? 0 : this.knownOwner)
				.setPatient(this.patient));
		}
	}

}
