package io.clusterboot;

import java.util.HexFormat;

/**
 * The unique 128-bit id of a cluster, created by the member that forms the cluster. Two
 * members with different cluster ids never exchange state. Ids are ordered as unsigned
 * numbers.
 *
 * @param high the upper 64 bits
 * @param low the lower 64 bits
 */
public record ClusterId(long high, long low) implements Comparable<ClusterId> {

	@Override
	public int compareTo(ClusterId other) {
		int byHigh = Long.compareUnsigned(this.high, other.high);
		return (byHigh != 0) ? byHigh : Long.compareUnsigned(this.low, other.low);
	}

	/**
	 * Returns the id as 32 hexadecimal digits.
	 */
	@Override
	public String toString() {
		HexFormat hex = HexFormat.of();
		return hex.toHexDigits(this.high) + hex.toHexDigits(this.low);
	}

}
