package io.clusterboot;

/**
 * The id of one incarnation of a node. Ordered by address, then incarnation.
 *
 * @param address where the node is reached
 * @param incarnation positive and based on the time, so that a restarted node has a
 * higher one than before
 */
public record NodeId(NodeAddress address, long incarnation) implements Comparable<NodeId> {

	@Override
	public int compareTo(NodeId other) {
		int byAddress = this.address.compareTo(other.address);
		return (byAddress != 0) ? byAddress : Long.compare(this.incarnation, other.incarnation);
	}

	@Override
	public String toString() {
		return this.address + "#" + Long.toUnsignedString(this.incarnation, 36);
	}

}
