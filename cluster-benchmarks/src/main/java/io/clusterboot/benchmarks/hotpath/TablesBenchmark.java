package io.clusterboot.benchmarks.hotpath;

import java.util.List;

import io.clusterboot.MemberStatus;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Tables;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Merges the content of a gossip frame, and compares the digest of a probe.
 */
public class TablesBenchmark extends HotPath {

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private Tables tables = Tables.EMPTY;

	private Delta status = Delta.EMPTY;

	private Delta load = Delta.EMPTY;

	private Delta known = Delta.EMPTY;

	private Digest digest = Tables.EMPTY.digest();

	/**
	 * Creates the tables and the frames.
	 */
	@Setup
	public void prepare() {
		int one = this.members / 2;
		this.tables = SampleCluster.of(this.members);
		this.status = new Delta(List.of(SampleCluster.record(one).withStatus(MemberStatus.LEAVING)), List.of(), 0,
				List.of(), List.of());
		this.load = new Delta(List.of(), List.of(), 0, List.of(), List.of(SampleCluster.data(one, 2)));
		this.known = new Delta(List.of(SampleCluster.record(one)), List.of(), 0, List.of(),
				List.of(SampleCluster.data(one, 1)));
		this.digest = SampleCluster.of(this.members).digest();
	}

	/**
	 * Merges a new status of one member.
	 * @return the result of the merge
	 */
	@Benchmark
	public Tables.Merge applyStatus() {
		return this.tables.merge(this.status);
	}

	/**
	 * Merges a newer load of one member.
	 * @return the result of the merge
	 */
	@Benchmark
	public Tables.Merge applyLoad() {
		return this.tables.merge(this.load);
	}

	/**
	 * Merges a record and data that are already known.
	 * @return the result of the merge
	 */
	@Benchmark
	public Tables.Merge applyKnown() {
		return this.tables.merge(this.known);
	}

	/**
	 * Compares the digest of a probe from a node with the same state.
	 * @return true
	 */
	@Benchmark
	public boolean compareDigest() {
		return this.digest.equals(this.tables.digest());
	}

}
