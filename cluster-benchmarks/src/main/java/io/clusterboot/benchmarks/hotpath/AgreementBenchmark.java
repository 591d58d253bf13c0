package io.clusterboot.benchmarks.hotpath;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.Agreement;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Checks for agreement, which happens after each change of the state or of the set of
 * members that have seen it.
 */
public class AgreementBenchmark extends HotPath {

	private static final SortedSet<NodeId> NONE = Collections.emptySortedSet();

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private MemberTable table = MemberTable.EMPTY;

	private SeenSet all = SeenSet.complete(MemberTable.EMPTY.fingerprint());

	private SeenSet allButOne = SeenSet.complete(MemberTable.EMPTY.fingerprint());

	private SortedSet<NodeId> unreachable = NONE;

	/**
	 * Creates the members and the sets of members that have seen them.
	 */
	@Setup
	public void prepare() {
		this.table = SampleCluster.of(this.members).members();
		this.all = SeenSet.complete(this.table.fingerprint());
		long[] words = new long[(this.members + 63) / 64];
		for (int i = 0; i < this.members - 1; i++) {
			words[i / 64] |= 1L << i;
		}
		this.allButOne = SeenSet.received(this.table.fingerprint(), words);
		NodeId last = this.table.live().get(this.members - 1).id();
		this.unreachable = Collections.unmodifiableSortedSet(new TreeSet<>(Set.of(last)));
	}

	/**
	 * All members have seen the state.
	 * @return true
	 */
	@Benchmark
	public boolean agreed() {
		return check(this.all, NONE).holds();
	}

	/**
	 * The last member has not seen the state.
	 * @return false
	 */
	@Benchmark
	public boolean unseen() {
		return check(this.allButOne, NONE).holds();
	}

	/**
	 * The last member has not seen the state and is unreachable.
	 * @return true
	 */
	@Benchmark
	public boolean unreachable() {
		return check(this.allButOne, this.unreachable).holds();
	}

	/**
	 * Determines the leader.
	 * @return the first member
	 */
	@Benchmark
	public @Nullable NodeId leader() {
		return Leader.of(this.table, NONE);
	}

	private Agreement check(SeenSet seen, SortedSet<NodeId> away) {
		return Agreement.of(this.table, seen, away, NONE, true);
	}

}
