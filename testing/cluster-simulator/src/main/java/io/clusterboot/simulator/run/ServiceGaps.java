package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.clusterboot.NodeId;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.ownership.OwnershipSimulation;
import org.jspecify.annotations.Nullable;

/**
 * Records the changes of the leader, and the periods without an acting leader, without an
 * owner of a singleton, and in which a healthy node was in no group.
 */
final class ServiceGaps {

	private static final long CHECK_INTERVAL_MS = 50;

	private final SimulatedCluster cluster;

	private final List<Gap> withoutLeader = new ArrayList<>();

	private final List<Gap> outOfService = new ArrayList<>();

	private final List<Gap> withoutOwner = new ArrayList<>();

	private final List<Long> leaderChanges = new ArrayList<>();

	private final @Nullable OwnershipSimulation ownership;

	private final long[] ownerlessSince = new long[OwnershipSimulation.SINGLETONS.size()];

	private @Nullable NodeId leader;

	private long leaderlessSince = -1;

	/**
	 * The time since which each node has been in no group, or -1 if it is in a group or
	 * is not healthy.
	 */
	private final long[] outsideSince;

	ServiceGaps(SimulatedCluster cluster, @Nullable OwnershipSimulation ownership) {
		this.ownership = ownership;
		Arrays.fill(this.ownerlessSince, -1);
		this.cluster = cluster;
		this.outsideSince = new long[cluster.nodes().size()];
		Arrays.fill(this.outsideSince, -1);
	}

	void check() {
		long now = this.cluster.now();
		NodeId acting = null;
		for (int i = 0; i < this.outsideSince.length; i++) {
			SimulatedNode node = this.cluster.node(i);
			if (!node.isPaused() && NodeSelection.isActingLeader(node)
					&& (acting == null || node.id().equals(this.leader))) {
				acting = node.id();
			}
			boolean outside = node.isHealthy() && node.protocolState() == null;
			this.outsideSince[i] = next(!outside, this.outsideSince[i], this.outOfService);
		}
		this.leaderlessSince = next(acting != null, this.leaderlessSince, this.withoutLeader);
		if (acting != null && !acting.equals(this.leader)) {
			if (this.leader != null) {
				this.leaderChanges.add(now);
			}
			this.leader = acting;
		}
		for (int i = 0; this.ownership != null && i < this.ownerlessSince.length; i++) {
			boolean owned = this.ownership.owner(OwnershipSimulation.SINGLETONS.get(i)) != null;
			this.ownerlessSince[i] = next(owned, this.ownerlessSince[i], this.withoutOwner);
		}
		this.cluster.at(now + CHECK_INTERVAL_MS, this::check);
	}

	private long next(boolean closed, long since, List<Gap> gaps) {
		if (!closed) {
			return (since < 0) ? this.cluster.now() : since;
		}
		if (since >= 0) {
			gaps.add(new Gap(since, this.cluster.now()));
		}
		return -1;
	}

	/** Closes all open gaps at the end of the run. */
	void end() {
		this.leaderlessSince = next(true, this.leaderlessSince, this.withoutLeader);
		Arrays.setAll(this.ownerlessSince, (i) -> next(true, this.ownerlessSince[i], this.withoutOwner));
		for (int i = 0; i < this.outsideSince.length; i++) {
			this.outsideSince[i] = next(true, this.outsideSince[i], this.outOfService);
		}
	}

	/** Returns the longest time without an acting leader in a period. */
	long withoutLeader(long from, long until) {
		return longest(this.withoutLeader, from, until);
	}

	/** Returns the longest time for which a singleton had no owner in a period. */
	long withoutOwner(long from, long until) {
		return longest(this.withoutOwner, from, until);
	}

	long leaderChanges(long from, long until) {
		return this.leaderChanges.stream().filter((at) -> at >= from && at <= until).count();
	}

	/** Returns the longest time for which a healthy node was in no group in a period. */
	long outOfService(long from, long until) {
		return longest(this.outOfService, from, until);
	}

	private static long longest(List<Gap> gaps, long from, long until) {
		return gaps.stream()
			.mapToLong((gap) -> Math.min(gap.to, until) - Math.max(gap.from, from))
			.filter((millis) -> millis > 0)
			.max()
			.orElse(0);
	}

	private record Gap(long from, long to) {
	}

}
