package io.clusterboot.internal.state;

import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;

/**
 * A row of the members table. Merges change only status and up number; roles and
 * application version are fixed for an incarnation. Immutable.
 */
public final class MemberRecord implements Keyed {

	private final NodeId id;

	private final MemberStatus status;

	private final int upNumber;

	private final SortedSet<String> roles;

	private final String appVersion;

	private final Fingerprint hash;

	private final RingPositions positions;

	private MemberRecord(NodeId id, MemberStatus status, int upNumber, SortedSet<String> roles, String appVersion,
			RingPositions positions) {
		this.id = id;
		this.status = status;
		this.upNumber = upNumber;
		this.roles = roles;
		this.appVersion = appVersion;
		this.positions = positions;
		this.hash = Hashes.member(id, status, upNumber);
	}

	/**
	 * Creates a record.
	 * @param id the member
	 * @param status the status, except REMOVED
	 * @param upNumber the up number; 0 before the member is UP
	 * @param roles the roles
	 * @param appVersion the version of the application, may be empty
	 * @return the record
	 */
	public static MemberRecord of(NodeId id, MemberStatus status, int upNumber, Set<String> roles, String appVersion) {
		if (status == MemberStatus.REMOVED) {
			throw new IllegalArgumentException("A removed member is a tombstone, not a record: " + id);
		}
		return new MemberRecord(id, status, upNumber, Collections.unmodifiableSortedSet(new TreeSet<>(roles)),
				appVersion, new RingPositions(id));
	}

	/**
	 * Returns the member.
	 * @return the id
	 */
	public NodeId id() {
		return this.id;
	}

	/**
	 * Returns the status.
	 * @return the status, never REMOVED
	 */
	public MemberStatus status() {
		return this.status;
	}

	/**
	 * Returns the up number, by which members are ordered by age: smaller is older.
	 * @return the number; 0 before the member is UP
	 */
	public int upNumber() {
		return this.upNumber;
	}

	/**
	 * Returns whether the member counts for agreement.
	 * @return true if it is UP, or LEAVING after it was UP
	 */
	public boolean isFullMember() {
		return this.status.isFullMember() && this.upNumber > 0;
	}

	/**
	 * Returns the roles.
	 * @return unmodifiable, sorted
	 */
	public SortedSet<String> roles() {
		return this.roles;
	}

	/**
	 * Returns the version of the application.
	 * @return the version, may be empty
	 */
	public String appVersion() {
		return this.appVersion;
	}

	@Override
	public NodeId key() {
		return this.id;
	}

	/**
	 * Returns the contribution to the fingerprint of the table.
	 * @return the hash of id, status and upNumber
	 */
	@Override
	public Fingerprint hash() {
		return this.hash;
	}

	@Override
	public int maxBytes() {
		int weight = EncodedSizes.RECORD + EncodedSizes.of(this.id) + EncodedSizes.of(this.appVersion);
		for (String role : this.roles) {
			weight += EncodedSizes.of(role);
		}
		return weight;
	}

	/**
	 * Returns the positions of the member on the rings of the overlay.
	 * @return the positions
	 */
	public RingPositions positions() {
		return this.positions;
	}

	/**
	 * Returns this record with another status.
	 * @param status the status, except REMOVED
	 * @return the new record
	 */
	public MemberRecord withStatus(MemberStatus status) {
		return new MemberRecord(this.id, status, this.upNumber, this.roles, this.appVersion, this.positions);
	}

	/**
	 * Returns this record with the status UP.
	 * @param upNumber the up number, positive
	 * @return the new record
	 */
	public MemberRecord up(int upNumber) {
		return new MemberRecord(this.id, MemberStatus.UP, upNumber, this.roles, this.appVersion, this.positions);
	}

	/**
	 * Merges two versions of a record: the higher status and the smaller non-zero up
	 * number win.
	 * @param other another version of the same member
	 * @return the merged record; one of the two objects if it is equal to the result
	 */
	public MemberRecord merge(MemberRecord other) {
		if (!this.id.equals(other.id)) {
			throw new IllegalArgumentException("Cannot merge " + this.id + " with " + other.id);
		}
		MemberStatus mergedStatus = (this.status.compareTo(other.status) >= 0) ? this.status : other.status;
		int mergedNumber = smallerNonZero(this.upNumber, other.upNumber);
		if (mergedStatus == this.status && mergedNumber == this.upNumber) {
			return this;
		}
		if (mergedStatus == other.status && mergedNumber == other.upNumber) {
			return other;
		}
		return new MemberRecord(this.id, mergedStatus, mergedNumber, this.roles, this.appVersion, this.positions);
	}

	/** Whether merging the other record would not change this one. */
	boolean covers(MemberRecord other) {
		return this.status.compareTo(other.status) >= 0
				&& smallerNonZero(this.upNumber, other.upNumber) == this.upNumber;
	}

	private static int smallerNonZero(int first, int second) {
		if (first == 0 || second == 0) {
			return first + second;
		}
		return Math.min(first, second);
	}

	@Override
	public boolean equals(Object other) {
		return this == other || (other instanceof MemberRecord that && this.id.equals(that.id)
				&& this.status == that.status && this.upNumber == that.upNumber && this.roles.equals(that.roles)
				&& this.appVersion.equals(that.appVersion));
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.id, this.status, this.upNumber);
	}

	@Override
	public String toString() {
		return this.id + " " + this.status + ((this.upNumber != 0) ? " " + this.upNumber : "");
	}

}
