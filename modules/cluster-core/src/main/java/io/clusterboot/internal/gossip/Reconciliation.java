package io.clusterboot.internal.gossip;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Buckets;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;

/**
 * Finds the records that two nodes have to exchange after their fingerprints differ. They
 * first compare the sums of buckets of nodes, then the hashes of the nodes in differing
 * buckets. Tombstones are in no bucket, so all of them are always sent.
 */
public final class Reconciliation {

	/** Up to this number of members, the complete tables are sent instead. */
	public static final int SMALL_CLUSTER_SIZE = 64;

	private static final int NODES_PER_BUCKET = 16;

	private static final int MAX_BUCKETS = 4096;

	/** Maximum number of nodes whose records fit into one frame, whatever their size. */
	private static final int MAX_NODES_PER_FRAME = 100;

	private Reconciliation() {
	}

	/**
	 * Returns the number of buckets for a table.
	 * @param members the number of live members
	 * @return a power of two
	 */
	public static int bucketCount(int members) {
		int wanted = Math.min(MAX_BUCKETS, Math.max(1, members / NODES_PER_BUCKET));
		return Integer.highestOneBit(wanted);
	}

	/**
	 * Returns the sums of all buckets.
	 * @param tables the tables
	 * @param buckets the number of buckets, a power of two
	 * @return one sum for each bucket
	 */
	public static List<Fingerprint> sums(Tables tables, int buckets) {
		return tables.buckets(buckets).sums();
	}

	/**
	 * Returns the buckets in which two nodes differ.
	 * @param tables the tables of this node
	 * @param theirs the sums of the other node
	 * @return the buckets, ascending
	 */
	public static List<Integer> differingBuckets(Tables tables, List<Fingerprint> theirs) {
		List<Fingerprint> ours = sums(tables, theirs.size());
		List<Integer> differing = new ArrayList<>();
		for (int i = 0; i < theirs.size(); i++) {
			if (!ours.get(i).equals(theirs.get(i))) {
				differing.add(i);
			}
		}
		return differing;
	}

	/**
	 * Returns the hashes of the nodes in some buckets.
	 * @param tables the tables
	 * @param bucketCount the number of buckets
	 * @param buckets the selected buckets
	 * @return the sum of the records of each node, by its key
	 */
	public static Map<Long, Fingerprint> hashes(Tables tables, int bucketCount, Collection<Integer> buckets) {
		Buckets spread = tables.buckets(bucketCount);
		Map<Long, Fingerprint> hashes = new TreeMap<>();
		for (int bucket : buckets) {
			spread.entries(bucket).forEach((entry) -> hashes.put(entry.key(), entry.sum()));
		}
		return hashes;
	}

	/**
	 * Compares the hashes of two nodes, and returns what to send and what to request.
	 * @param tables the tables of this node
	 * @param bucketCount the number of buckets
	 * @param buckets the buckets that differ
	 * @param theirs the hashes of the other node in these buckets
	 * @return the records to send, and the keys of the nodes whose records to request
	 */
	public static Exchange exchange(Tables tables, int bucketCount, List<Integer> buckets,
			Map<Long, Fingerprint> theirs) {
		Map<Long, Fingerprint> ours = hashes(tables, bucketCount, buckets);
		Set<Long> differing = new TreeSet<>();
		ours.forEach((key, sum) -> {
			if (!sum.equals(theirs.get(key))) {
				differing.add(key);
			}
		});
		List<Long> wanted = theirs.entrySet()
			.stream()
			.filter((entry) -> !entry.getValue().equals(ours.get(entry.getKey())))
			.map(Map.Entry::getKey)
			.limit(MAX_NODES_PER_FRAME)
			.toList();
		return new Exchange(records(tables, differing), wanted);
	}

	/**
	 * Returns the records of some nodes, and all tombstones.
	 * @param tables the tables
	 * @param keys the keys of the nodes
	 * @return the records
	 */
	public static Delta records(Tables tables, Collection<Long> keys) {
		Set<Long> chosen = new TreeSet<>(keys);
		List<NodeId> ids = chosen.isEmpty() ? List.of()
				: tables.members()
					.live()
					.stream()
					.filter((record) -> chosen.contains(record.positions().key()))
					.map(MemberRecord::id)
					.limit(MAX_NODES_PER_FRAME)
					.toList();
		return tables.select(ids, tables.members().tombstones(), ids, ids);
	}

	/**
	 * Returns the records that another node lacks, after it has sent all its records.
	 * @param tables the tables of this node
	 * @param theirs all records of the other node
	 * @return the differing records, as many as fit into a frame, and all tombstones
	 */
	public static Delta missingFrom(Tables tables, Delta theirs) {
		Tables other = Tables.EMPTY.merge(theirs).tables();
		List<NodeId> ids = tables.members()
			.live()
			.stream()
			.map(MemberRecord::id)
			.filter((id) -> !tables.hashOf(id).equals(other.hashOf(id)))
			.limit(MAX_NODES_PER_FRAME)
			.toList();
		return tables.select(ids, tables.members().tombstones(), ids, ids);
	}

	/**
	 * The part of one node in an exchange of records.
	 *
	 * @param delta the records for the other node
	 * @param wanted the keys of the nodes whose records this node requests
	 */
	public record Exchange(Delta delta, List<Long> wanted) {
	}

}
