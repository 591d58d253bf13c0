package io.clusterboot.routing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

import com.dynatrace.hash4j.hashing.Hashing;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the workers of a pool to members. The assignment depends only on the members
 * and the settings, so all nodes that see the same members derive the same one.
 * <p>
 * All pairs of a member and a worker are ranked by a hash of both. In this order, a pair
 * is selected if its worker has no member yet and its member has room. Each member gets
 * the same number of workers, or one more. When a member is added or removed, the pairs
 * of the other members keep their ranks. In addition to the workers of that member, few
 * others move: seldom more than the same number again.
 */
final class Assignment {

	/** No member runs a worker. */
	static final Assignment NONE = new Assignment(List.of(), new PoolSettings(1, 1));

	private static final int NOWHERE = -1;

	private final List<NodeId> members;

	private final PoolSettings settings;

	/** The index of each worker's member. */
	private final int[] places;

	/** Creates the assignment for some members, sorted by id. */
	Assignment(List<NodeId> members, PoolSettings settings) {
		this.members = List.copyOf(members);
		this.settings = settings;
		this.places = new int[settings.maxTotal()];
		Arrays.fill(this.places, NOWHERE);
		place();
	}

	/** Returns this assignment if nothing changed, or the one for other members. */
	Assignment next(List<NodeId> present, PoolSettings pool) {
		return (this.members.equals(present) && this.settings.equals(pool)) ? this : new Assignment(present, pool);
	}

	/** Whether a member was among the hosts, or there have been none. */
	boolean admits(NodeId member) {
		return this.members.isEmpty() || this.members.contains(member);
	}

	/** Returns the member that runs a worker; null if there is no room for it. */
	@Nullable NodeId host(int worker) {
		int place = this.places[worker];
		return (place != NOWHERE) ? this.members.get(place) : null;
	}

	private void place() {
		int count = this.members.size();
		if (count == 0) {
			return;
		}
		int workers = (int) Math.min(this.settings.maxTotal(), (long) count * this.settings.maxPerNode());
		Rooms rooms = new Rooms(count, workers);
		long[] seeds = this.members.stream().mapToLong((member) -> Routee.seed(member.address())).toArray();
		// rank the pairs in bands, because usually only the best ones are needed
		double part = Math.min(1, 8.0 * (count + this.places.length) / ((double) count * this.places.length));
		long from = 0;
		int left = workers;
		while (left > 0) {
			long to = (part < 1) ? (long) (part * Long.MAX_VALUE) : Long.MAX_VALUE;
			for (Pair pair : ranked(seeds, from, to)) {
				if (this.places[pair.worker] == NOWHERE && rooms.take(pair.member)) {
					this.places[pair.worker] = pair.member;
					left--;
				}
			}
			from = to;
			part *= 4;
		}
	}

	private List<Pair> ranked(long[] seeds, long from, long to) {
		List<Pair> pairs = new ArrayList<>();
		for (int member = 0; member < seeds.length; member++) {
			for (int worker = 0; worker < this.places.length; worker++) {
				long rank = Hashing.komihash5_0().hashLongIntToLong(seeds[member], worker) >>> 1;
				boolean inBand = rank >= from && (rank < to || to == Long.MAX_VALUE);
				if (inBand && this.places[worker] == NOWHERE) {
					pairs.add(new Pair(rank, member, worker));
				}
			}
		}
		pairs.sort(Comparator.comparingLong(Pair::rank).thenComparingInt(Pair::member));
		return pairs;
	}

	private record Pair(long rank, int member, int worker) {
	}

	/** Limits the number of workers at each member. */
	private static final class Rooms {

		private final int[] taken;

		private final int each;

		/** How many members may take one more than others. */
		private int more;

		private Rooms(int members, int workers) {
			this.taken = new int[members];
			this.each = workers / members;
			this.more = workers % members;
		}

		private boolean take(int member) {
			boolean one = this.taken[member] < this.each;
			if (!one && this.taken[member] == this.each && this.more > 0) {
				this.more--;
				one = true;
			}
			if (one) {
				this.taken[member]++;
			}
			return one;
		}

	}

}
