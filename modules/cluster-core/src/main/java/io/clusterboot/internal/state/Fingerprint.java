package io.clusterboot.internal.state;

/**
 * A 128-bit hash of a set of records: the sum of the hashes of all records, in two lanes
 * of 64 bits. Adding or removing a record changes the sum without looking at the other
 * records (the incremental multiset hash AdHash: Bellare and Micciancio, 1997).
 *
 * @param high the first lane
 * @param low the second lane
 */
public record Fingerprint(long high, long low) {

	/** The fingerprint of the empty set. */
	public static final Fingerprint ZERO = new Fingerprint(0, 0);

	/**
	 * Adds the hash of a record.
	 * @param hash the hash to add
	 * @return the sum
	 */
	public Fingerprint plus(Fingerprint hash) {
		return new Fingerprint(this.high + hash.high, this.low + hash.low);
	}

	/**
	 * Removes the hash of a record.
	 * @param hash the hash to subtract
	 * @return the difference
	 */
	public Fingerprint minus(Fingerprint hash) {
		return new Fingerprint(this.high - hash.high, this.low - hash.low);
	}

}
