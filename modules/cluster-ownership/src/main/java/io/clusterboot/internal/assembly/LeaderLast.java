package io.clusterboot.internal.assembly;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.ownership.ProcessWatch;
import io.clusterboot.internal.publishing.OncePerState;

/**
 * Lets a leader that shuts down together with other members leave after them. Otherwise
 * the lead would pass among members that are about to leave, and those that stay would
 * have no locks until all of them agree.
 */
final class LeaderLast {

	/**
	 * A longer {@code leave-timeout} is meant for the entities and listeners of the
	 * application.
	 */
	private static final long LONGEST_TIMEOUT_MS = 10_000;

	private LeaderLast() {
	}

	/**
	 * Returns a future that completes when this node may leave.
	 * @param timeout the time for a leave. The wait ends after twice that, as others may
	 * begin theirs later
	 */
	static CompletableFuture<Boolean> awaitOthers(Cluster cluster, Duration timeout) {
		if (!mustWait(cluster.state())) {
			return CompletableFuture.completedFuture(true);
		}
		CompletableFuture<Boolean> alone = new CompletableFuture<>();
		Cluster.Subscription states = NodeServices.observe(cluster, new OncePerState((seen) -> {
			if (!mustWait(cluster.state())) {
				alone.complete(true);
			}
		}));
		return alone
			.completeOnTimeout(false, 2 * Math.min(LONGEST_TIMEOUT_MS, timeout.toMillis()), TimeUnit.MILLISECONDS)
			.whenComplete((inTime, failure) -> states.close());
	}

	static boolean mustWait(ClusterState state) {
		List<Member> others = state.members()
			.stream()
			.filter((member) -> !member.id().equals(state.self()) && member.reachable()
					&& (member.status() == MemberStatus.UP || leaves(member)))
			.toList();
		return state.self().equals(state.leader()) && others.stream().anyMatch(LeaderLast::leaves)
				&& !others.stream().allMatch(LeaderLast::leaves);
	}

	private static boolean leaves(Member member) {
		return member.status() == MemberStatus.LEAVING || member.status() == MemberStatus.EXITING
				|| member.metadata().entrySet().containsAll(ProcessWatch.RELEASED.entrySet());
	}

}
