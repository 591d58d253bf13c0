package io.clusterboot.benchmarks.hotpath;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures a complete node without its transport under virtual time, which shows costs
 * that grow with the number of members.
 */
public class NodeBenchmark extends HotPath {

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private SimulatedNeighbours neighbours = new SimulatedNeighbours(2);

	/**
	 * Lets the node join.
	 */
	@Setup
	public void prepare() {
		this.neighbours = new SimulatedNeighbours(this.members);
	}

	/**
	 * Simulates one second of an idle node, which sends and answers probes.
	 * @return the virtual time
	 */
	@Benchmark
	public long idleSecond() {
		return this.neighbours.idleSecond();
	}

	/**
	 * Handles a gossip frame without news.
	 * @return the virtual time
	 */
	@Benchmark
	public long gossipKnown() {
		return this.neighbours.knownGossip();
	}

	/**
	 * Handles a gossip frame with a newer load of one member, and forwards it to the
	 * other neighbours.
	 * @return the virtual time
	 */
	@Benchmark
	public long gossipNews() {
		return this.neighbours.newGossip();
	}

}
