package io.clusterboot.benchmarks.ownership;

import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.standalone.ClusterNode;

/**
 * Waits for the formation of a cluster, during which the leader can change.
 */
public final class Formation {

	private Formation() {
	}

	/**
	 * Waits until all members are UP and agree on a state with a leader.
	 * @param node one of the members
	 * @param members the number of members
	 * @return the role of the node in that state
	 * @throws InterruptedException if the thread is interrupted
	 */
	static Role awaitRole(ClusterNode node, int members) throws InterruptedException {
		ClusterState state = node.cluster().state();
		while (!isComplete(state, members)) {
			Thread.sleep(10);
			state = node.cluster().state();
		}
		return state.self().equals(state.leader()) ? Role.leader : Role.follower;
	}

	/** Returns whether all members are UP and agree on a state with a leader. */
	public static boolean isComplete(ClusterState state, int members) {
		return state.agreed() && state.leader() != null
				&& state.members().stream().filter((member) -> member.status() == MemberStatus.UP).count() == members;
	}

}
