package io.clusterboot.internal.serving;

import java.util.List;
import java.util.function.Predicate;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;

/**
 * Selects the members that receive calls: those that are UP, and those that are WEAKLY_UP
 * if no UP one is reachable. Only a leader promotes a member to UP, and serving must not
 * depend on a leader.
 */
public final class ServingMembers {

	/**
	 * The time for which a message that another member could handle waits for a
	 * connection to its member, or for the list of its handlers.
	 */
	public static final long REPLACEABLE_WAIT_MS = 500;

	private ServingMembers() {
	}

	/**
	 * Returns the serving members, including unreachable ones.
	 * @param suitable whether a member can take the call, for example by its role
	 */
	public static List<Member> of(ClusterState state, Predicate<Member> suitable) {
		List<Member> admitted = includingWeaklyUp(state, suitable);
		List<Member> up = admitted.stream().filter((member) -> member.status() == MemberStatus.UP).toList();
		return up.stream().anyMatch(Member::reachable) ? up : admitted;
	}

	/** Returns the suitable members that are UP or WEAKLY_UP, reachable or not. */
	public static List<Member> includingWeaklyUp(ClusterState state, Predicate<Member> suitable) {
		return state.members()
			.stream()
			.filter((member) -> member.status() == MemberStatus.UP || member.status() == MemberStatus.WEAKLY_UP)
			.filter(suitable)
			.toList();
	}

}
