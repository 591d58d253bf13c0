package io.clusterboot.internal.entities.protocol;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Spreads the shards with listed ids over the hosts. A hash is too uneven for few ids. A
 * shard stays with its holder unless a move makes the hosts more even, so a changed list
 * moves few others. Types with few ids also even out each other. Hosts that know the same
 * find the same result.
 */
final class Spread {

	/** Hosts are even enough if they differ by up to this part of their average. */
	private static final int TOLERANCE = 8;

	private final String type;

	private final IdList ids;

	private final List<NodeId> hosts;

	/** The shards with ids that may move, the largest first. */
	private final List<Integer> shards;

	/** For each shard, the index of its host; -1 for none. */
	private final int[] places = new int[Shards.COUNT];

	/** For each host, the number of its ids. */
	private final int[] loads;

	private Spread(String type, IdList ids, List<NodeId> hosts) {
		this.type = type;
		this.ids = ids;
		this.hosts = hosts;
		this.loads = new int[hosts.size()];
		this.shards = IntStream.range(0, Shards.COUNT)
			.filter((shard) -> weight(shard) > 0 && !hosts.isEmpty())
			.boxed()
			.sorted(Comparator.comparing((shard) -> -weight(shard)))
			.collect(Collectors.toCollection(ArrayList::new));
		Arrays.fill(this.places, -1);
	}

	/**
	 * Returns the host for each shard; null for one without ids, or without any host.
	 * @param holders the holder of each shard, which need not be among the hosts
	 * @param others for each host, its ids of other types that have few
	 */
	static @Nullable NodeId[] plan(String type, IdList ids, @Nullable NodeId[] holders, Loans loans, List<NodeId> hosts,
			int[] others) {
		Spread spread = new Spread(type, ids, hosts);
		@Nullable NodeId[] plan = new NodeId[Shards.COUNT];
		// such a host is the emptiest only if all are
		loans.broken().forEach((host) -> spread.loads[hosts.indexOf(host)] += ids.size());
		for (int shard : List.copyOf(spread.shards)) {
			NodeId lender = loans.lenders()[shard];
			if (lender != null && hosts.size() > 1) {
				plan[shard] = spread.placeLent(shard, lender, holders[shard]);
			}
		}
		for (int shard : spread.shards) {
			if (holders[shard] != null && hosts.contains(holders[shard])) {
				spread.put(shard, hosts.indexOf(holders[shard]));
			}
		}
		for (int shard : spread.shards) {
			if (spread.places[shard] < 0) {
				spread.put(shard, spread.emptiestFor(shard));
			}
		}
		spread.balance();
		spread.yieldToOthers(holders, others);
		spread.shards.forEach((shard) -> plan[shard] = hosts.get(spread.places[shard]));
		return plan;
	}

	/** A shard that was lent stays with its holder, and otherwise avoids its lender. */
	private @Nullable NodeId placeLent(int shard, NodeId lender, @Nullable NodeId holder) {
		this.shards.remove(Integer.valueOf(shard));
		this.loads[this.hosts.indexOf(lender)] += weight(shard);
		return (holder != null && this.hosts.contains(holder)) ? holder : Shards.preferredHost(this.type, shard,
				this.hosts.stream().filter((host) -> !host.equals(lender)).toList());
	}

	/** Each move lowers the sum of the squares of the loads, so it ends. */
	private void balance() {
		int tolerance = tolerance(this.ids, this.hosts);
		while (true) {
			int least = leastLoad();
			int next = -1;
			int fullest = least + tolerance + 1;
			for (int shard : this.shards) {
				int load = this.loads[this.places[shard]];
				// the smallest shard of the fullest host is least likely to overshoot
				if (load >= fullest && load - least > weight(shard)) {
					next = shard;
					fullest = load;
				}
			}
			if (next < 0) {
				return;
			}
			this.loads[this.places[next]] -= weight(next);
			put(next, emptiestFor(next));
		}
	}

	/**
	 * Returns by how many ids hosts may differ. A type for which that is 0 has
	 * <i>few</i>.
	 */
	static int tolerance(IdList ids, List<NodeId> hosts) {
		return ids.size() / Math.max(1, hosts.size()) / TOLERANCE;
	}

	/**
	 * Makes the moves that leave this type as even as it is, and relieve a host with more
	 * ids of other types. A free shard stays, as all hosts must agree at once on its
	 * claim.
	 */
	private void yieldToOthers(@Nullable NodeId[] holders, int[] others) {
		for (int shard : this.shards) {
			int from = this.places[shard];
			int to = from;
			for (int host = 0; holders[shard] != null && host < others.length; host++) {
				if (this.loads[from] - this.loads[host] == weight(shard) && others[host] < others[to]) {
					to = host;
				}
			}
			this.loads[from] -= weight(shard);
			put(shard, to);
		}
	}

	/** The hash decides among equals, so that small types do not all choose one host. */
	private int emptiestFor(int shard) {
		int least = leastLoad();
		return this.hosts.indexOf(Shards.preferredHost(this.type, shard,
				IntStream.range(0, this.loads.length)
					.filter((host) -> this.loads[host] == least)
					.mapToObj(this.hosts::get)
					.toList()));
	}

	private int leastLoad() {
		return Arrays.stream(this.loads).min().orElse(0);
	}

	private void put(int shard, int host) {
		this.places[shard] = host;
		this.loads[host] += weight(shard);
	}

	private int weight(int shard) {
		return this.ids.of(shard).size();
	}

	/**
	 * What {@link FailingShards} have done.
	 *
	 * @param lenders for each shard that was passed on, the host for which it still
	 * counts
	 * @param broken those of them that have passed on all their ids
	 */
	@SuppressWarnings("ArrayRecordComponent") // it is never compared
	record Loans(@Nullable NodeId[] lenders, Set<NodeId> broken) {
	}

}
