package io.clusterboot;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The id of one incarnation of a member. Ids are ordered by address, then incarnation.
 *
 * @param address where the member is reached
 * @param incarnation a positive number that is based on the time, so that a restarted
 * member has a higher incarnation than before
 */
public record NodeId(NodeAddress address, long incarnation) implements Comparable<NodeId> {

	@Override
	public int compareTo(NodeId other) {
		int byAddress = this.address.compareTo(other.address);
		return (byAddress != 0) ? byAddress : Long.compare(this.incarnation, other.incarnation);
	}

	// written out for the same reason as in NodeAddress
	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof NodeId that && this.incarnation == that.incarnation
				&& Objects.equals(this.address, that.address));
	}

	@Override
	public int hashCode() {
		return 31 * Objects.hashCode(this.address) + Long.hashCode(this.incarnation);
	}

	@Override
	public String toString() {
		return this.address + "#" + Long.toUnsignedString(this.incarnation, 36);
	}

}
