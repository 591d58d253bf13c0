package io.clusterboot.internal.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Divides the live members into buckets of about the same size, with the sum of the
 * record hashes in each bucket. Two nodes compare these sums to find the records that
 * differ. Immutable.
 */
public final class Buckets {

	private final List<List<Entry>> entries;

	private final List<Fingerprint> sums;

	Buckets(Tables tables, int count) {
		List<List<Entry>> spread = new ArrayList<>(count);
		for (int i = 0; i < count; i++) {
			spread.add(new ArrayList<>());
		}
		List<Fingerprint> sums = new ArrayList<>(Collections.nCopies(count, Fingerprint.ZERO));
		for (MemberRecord record : tables.members().live()) {
			long key = record.positions().key();
			int bucket = of(key, count);
			Fingerprint about = tables.hashOf(record.id());
			spread.get(bucket).add(new Entry(key, about));
			sums.set(bucket, sums.get(bucket).plus(about));
		}
		this.entries = spread;
		this.sums = Collections.unmodifiableList(sums);
	}

	/**
	 * Returns the bucket of a node.
	 * @param key the key of the node, see {@link Hashes#key}
	 * @param count the number of buckets, a power of two
	 * @return the bucket
	 */
	private static int of(long key, int count) {
		return (int) (key & (count - 1));
	}

	/**
	 * Returns the number of buckets.
	 * @return a power of two
	 */
	public int count() {
		return this.sums.size();
	}

	/**
	 * Returns the sum of each bucket.
	 * @return the sums, unmodifiable
	 */
	public List<Fingerprint> sums() {
		return this.sums;
	}

	/**
	 * Returns the members in a bucket.
	 * @param bucket the bucket, below {@link #count}
	 * @return the members, sorted by their ids, unmodifiable
	 */
	public List<Entry> entries(int bucket) {
		return Collections.unmodifiableList(this.entries.get(bucket));
	}

	/**
	 * A live member.
	 *
	 * @param key its key, see {@link Hashes#key}
	 * @param sum the sum of the hashes of all records about it
	 */
	public record Entry(long key, Fingerprint sum) {
	}

}
