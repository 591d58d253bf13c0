package io.clusterboot.internal.downing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.settings.DowningSettings;

/**
 * Selects members to declare DOWN so that all remaining members can reach each other
 * directly. Acts once the bad links have been unchanged for the time that also applies to
 * a split.
 *
 * <p>
 * The members are a minimum vertex cover of the bad links; of several minimum covers, the
 * one with the youngest members. The search is exact up to {@link #MAX_BRANCHES} steps
 * and returns the best cover found otherwise.
 *
 * <p>
 * This is optional. By default a bad link has no effect: messages take another route, and
 * it does not block the leader. A single bad link does not show which of its two members
 * is at fault, so a healthy member could be removed. Enable it for applications in which
 * every member must reach every other one. Times are monotonic ms.
 */
public final class IndirectlyConnected {

	private static final int MAX_BRANCHES = 20_000;

	private final DowningSettings settings;

	private final FlapDampener<BadLink> links = new FlapDampener<>();

	private final LongUnaryOperator stretch;

	private Set<BadLink> present = Set.of();

	/**
	 * Creates the strategy.
	 * @param settings the settings with the time for which bad links must be unchanged
	 * @param stretch extends that time
	 */
	public IndirectlyConnected(DowningSettings settings, LongUnaryOperator stretch) {
		this.stretch = stretch;
		this.settings = settings;
	}

	/**
	 * Updates the bad links.
	 * @param links the current bad links
	 * @param now the time
	 */
	public void observe(Set<BadLink> links, long now) {
		this.present = Set.copyOf(links);
		this.links.observe(this.present, now);
	}

	/**
	 * Returns when members can be declared DOWN if nothing changes.
	 * @param members the number of members
	 * @return the time, {@link Long#MAX_VALUE} if no link is bad
	 */
	public long decisionAt(int members) {
		Long since = this.links.stableSince();
		return (since != null) ? since + this.stretch.applyAsLong(StabilityClock.stableAfter(this.settings, members))
				: Long.MAX_VALUE;
	}

	/**
	 * Returns the members to declare DOWN.
	 * @param members all live members
	 * @return the smallest set that covers all bad links, sorted
	 */
	public SortedSet<NodeId> cover(Collection<MemberRecord> members) {
		Map<NodeId, Integer> ages = new HashMap<>();
		members.forEach((record) -> ages.put(record.id(), record.upNumber()));
		return cover(this.present, ages);
	}

	/**
	 * Returns a minimum vertex cover, with the youngest nodes if there are several.
	 * @param links the links
	 * @param ages the up number of each node: smaller is older, 0 is youngest
	 * @return the nodes
	 */
	static SortedSet<NodeId> cover(Set<BadLink> links, Map<NodeId, Integer> ages) {
		Comparator<NodeId> youngestFirst = Comparator
			.<NodeId>comparingInt(
					(id) -> (ages.getOrDefault(id, 0) == 0) ? Integer.MIN_VALUE : -ages.getOrDefault(id, 0))
			.thenComparing(Comparator.reverseOrder());
		Search search = new Search(youngestFirst);
		List<BadLink> sorted = new ArrayList<>(new TreeSet<>(links));
		search.best = search.greedy(sorted);
		search.branch(sorted, new TreeSet<>(youngestFirst));
		// sorted by id, not by age
		SortedSet<NodeId> cover = new TreeSet<>();
		cover.addAll(search.best);
		return cover;
	}

	/**
	 * Branch and bound: for one node after the other, the cover contains either the node
	 * or all its neighbours.
	 */
	private static final class Search {

		private final Comparator<NodeId> youngestFirst;

		private TreeSet<NodeId> best;

		private int branches;

		Search(Comparator<NodeId> youngestFirst) {
			this.youngestFirst = youngestFirst;
			this.best = new TreeSet<>(youngestFirst);
		}

		/**
		 * Takes the node with the most uncovered links until all are covered; of several
		 * such nodes, the youngest.
		 */
		TreeSet<NodeId> greedy(List<BadLink> links) {
			TreeSet<NodeId> cover = new TreeSet<>(this.youngestFirst);
			List<BadLink> rest = links;
			while (!rest.isEmpty()) {
				NodeId busiest = busiest(rest);
				cover.add(busiest);
				rest = without(rest, busiest);
			}
			return cover;
		}

		void branch(List<BadLink> rest, TreeSet<NodeId> taken) {
			if (taken.size() > this.best.size() || this.branches++ > MAX_BRANCHES) {
				return;
			}
			if (rest.isEmpty()) {
				if (taken.size() < this.best.size() || isYounger(taken, this.best)) {
					this.best = new TreeSet<>(taken);
				}
				return;
			}
			NodeId busiest = busiest(rest);
			taken.add(busiest);
			branch(without(rest, busiest), taken);
			taken.remove(busiest);
			// without this node, the cover must contain all that it cannot reach
			List<NodeId> ends = rest.stream()
				.filter((link) -> link.joins(busiest))
				.map((link) -> link.other(busiest))
				.distinct()
				.toList();
			List<BadLink> others = rest;
			for (NodeId end : ends) {
				others = without(others, end);
			}
			taken.addAll(ends);
			branch(others, taken);
			ends.forEach(taken::remove);
		}

		/** Compares two sets of the same size. */
		private boolean isYounger(TreeSet<NodeId> one, TreeSet<NodeId> other) {
			return Arrays.compare(one.toArray(NodeId[]::new), other.toArray(NodeId[]::new), this.youngestFirst) < 0;
		}

		private NodeId busiest(List<BadLink> links) {
			Map<NodeId, Integer> degrees = new HashMap<>();
			for (BadLink link : links) {
				degrees.merge(link.lower(), 1, Integer::sum);
				degrees.merge(link.higher(), 1, Integer::sum);
			}
			return degrees.entrySet()
				.stream()
				.min(Comparator.<Map.Entry<NodeId, Integer>>comparingInt((entry) -> -entry.getValue())
					.thenComparing(Map.Entry::getKey, this.youngestFirst))
				.orElseThrow()
				.getKey();
		}

		private static List<BadLink> without(List<BadLink> links, NodeId id) {
			return links.stream().filter((link) -> !link.joins(id)).toList();
		}

	}

}
