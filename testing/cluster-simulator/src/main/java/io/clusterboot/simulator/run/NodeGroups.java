package io.clusterboot.simulator.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.clusterboot.NodeAddress;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.schedule.NodeInventory;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.Selector;

/**
 * The seed nodes and named groups of a schedule, which are selected before the cluster
 * starts.
 */
final class NodeGroups implements NodeInventory {

	private final long seed;

	private final int size;

	private final boolean loopback;

	private final List<Integer> seeds;

	private final Map<String, List<Integer>> groups = new HashMap<>();

	NodeGroups(Schedule schedule, long seed) {
		this.seed = seed;
		this.size = schedule.nodes();
		this.loopback = schedule.loopback();
		this.seeds = select(schedule.seedNodes());
		schedule.groups()
			.forEach((name, selector) -> this.groups.put(name,
					selector.select(this, random(seed, "group " + name, 0), List.of(), 0)));
	}

	/**
	 * Returns a source of randomness that depends only on the seed and the purpose, so
	 * that the other faults of a schedule stay the same when one is removed.
	 */
	static Random random(long seed, String purpose, int round) {
		return new Random(seed * 1_000_003 + purpose.hashCode() * 31L + round);
	}

	List<Integer> select(Selector selector) {
		return selector.select(this, random(this.seed, selector.text(), 0), List.of(), 0);
	}

	List<NodeAddress> addresses(Selector selector) {
		return select(selector).stream().map(this::address).toList();
	}

	NodeAddress address(int node) {
		return this.loopback ? SimulatedCluster.loopbackAddress(node) : SimulatedCluster.address(node);
	}

	@Override
	public int size() {
		return this.size;
	}

	@Override
	public boolean isRunning(int node) {
		return false;
	}

	@Override
	public List<Integer> seeds() {
		return this.seeds;
	}

	@Override
	public List<Integer> leader() {
		return List.of();
	}

	@Override
	public List<Integer> group(String name) {
		return this.groups.getOrDefault(name, List.of());
	}

}
