package io.clusterboot.benchmarks.hotpath;

import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.SeenSet;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Merges sets of members that have seen the state, which happens for each gossip frame.
 */
public class SeenBenchmark extends HotPath {

	private static final Fingerprint STATE = new Fingerprint(1, 2);

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private SeenSet half = SeenSet.complete(STATE);

	private SeenSet known = SeenSet.complete(STATE);

	private SeenSet news = SeenSet.complete(STATE);

	private SeenSet older = SeenSet.complete(STATE);

	/**
	 * Creates a set with half of the members, and the received sets.
	 */
	@Setup
	public void prepare() {
		this.half = everySecond(STATE);
		this.known = everySecond(new Fingerprint(STATE.high(), STATE.low()));
		this.news = SeenSet.single(STATE, this.members, 1);
		this.older = everySecond(new Fingerprint(3, 4));
	}

	private SeenSet everySecond(Fingerprint state) {
		SeenSet set = SeenSet.single(state, this.members, 0);
		for (int i = 2; i < this.members; i += 2) {
			set = set.merge(SeenSet.single(state, this.members, i), this.members);
		}
		return set;
	}

	/**
	 * Merges a set without news.
	 * @return the same set
	 */
	@Benchmark
	public SeenSet mergeKnown() {
		return this.half.merge(this.known, this.members);
	}

	/**
	 * Merges a set with one new member.
	 * @return the union
	 */
	@Benchmark
	public SeenSet mergeNew() {
		return this.half.merge(this.news, this.members);
	}

	/**
	 * Merges a set for an older state.
	 * @return the same set
	 */
	@Benchmark
	public SeenSet mergeOtherState() {
		return this.half.merge(this.older, this.members);
	}

}
