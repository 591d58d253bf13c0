package io.clusterboot.benchmarks.hotpath;

import io.clusterboot.MemberStatus;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Compares the incremental update of a fingerprint with its recomputation.
 */
public class FingerprintBenchmark extends HotPath {

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private Tables tables = Tables.EMPTY;

	private MemberRecord before = SampleCluster.record(0);

	private MemberRecord after = SampleCluster.record(0);

	private NodeData dataBefore = SampleCluster.data(0, 1);

	private NodeData dataAfter = SampleCluster.data(0, 2);

	/**
	 * Creates the tables and the records.
	 */
	@Setup
	public void prepare() {
		int one = this.members / 2;
		this.tables = SampleCluster.of(this.members);
		this.before = SampleCluster.record(one);
		this.after = this.before.withStatus(MemberStatus.LEAVING);
		this.dataBefore = SampleCluster.data(one, 1);
		this.dataAfter = SampleCluster.data(one, 2);
	}

	/**
	 * Replaces the record of a member.
	 * @return the low half of the new fingerprint
	 */
	@Benchmark
	public long updateMember() {
		Fingerprint sum = this.tables.members().fingerprint();
		return sum.minus(this.before.hash()).plus(this.after.hash()).low();
	}

	/**
	 * Replaces the data of a node.
	 * @return the low half of the new fingerprint
	 */
	@Benchmark
	public long updateData() {
		Fingerprint sum = this.tables.digest().nodeData();
		return sum.minus(this.dataBefore.hash()).plus(this.dataAfter.hash()).low();
	}

	/**
	 * Creates a record with another status, including its hash.
	 * @return the record
	 */
	@Benchmark
	public MemberRecord newStatus() {
		return this.before.withStatus(MemberStatus.LEAVING);
	}

	/**
	 * Recomputes the fingerprint of all members.
	 * @return true
	 */
	@Benchmark
	public boolean fromScratch() {
		return this.tables.members().isConsistent();
	}

}
