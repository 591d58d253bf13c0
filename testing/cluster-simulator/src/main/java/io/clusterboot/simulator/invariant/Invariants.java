package io.clusterboot.simulator.invariant;

import java.util.List;

import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulationListener;

/**
 * Checks all invariants during a run. A violation is thrown from the methods that run the
 * cluster.
 */
public final class Invariants {

	/** The largest cluster for which the expensive invariants are checked. */
	static final int MAX_NODES_FOR_ALL_CHECKS = 2000;

	private Invariants() {
	}

	/**
	 * Adds the checks to a cluster that is not started yet.
	 * @param cluster the cluster
	 */
	public static void watch(SimulatedCluster cluster) {
		boolean large = cluster.setup().nodes().size() > MAX_NODES_FOR_ALL_CHECKS;
		List<SimulationListener> always = List.of(new StatusInvariants(), new LeaderActionInvariant(),
				new SinglePrimaryInvariant(), new VoteExpiryInvariant(), new ReachabilityInvariants(),
				new ClusterIdInvariant(), new TrafficInvariant());
		always.forEach(cluster::listen);
		if (!large) {
			List.of(new SeenStateInvariants(), new MergeInvariants(), new UpNumberInvariant(),
					new EventHistoryInvariant())
				.forEach(cluster::listen);
			GroupMembershipInvariant.watch(cluster);
			EvidenceOfLifeInvariants.watch(cluster);
		}
	}

}
