package io.clusterboot.spring.autoconfigure.health;

import java.util.List;
import java.util.Optional;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.HarmlessTexts;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.UncallableMember;
import io.clusterboot.internal.publishing.KeyWait;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.sharing.Finding;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * {@link HealthIndicator} that reports UP for a member of the cluster, even if the
 * member's group is not the primary group. The status is OUT_OF_SERVICE before the node
 * has joined, while the member leaves, and after it was removed. A newly started node
 * that cannot reach the running members stays OUT_OF_SERVICE.
 * <p>
 * The status is DEGRADED while the member has a problem such as a split, while it cannot
 * open a connection to another member, and while jobs and locks wait for missing seed
 * nodes. A DEGRADED member stays ready.
 * <p>
 * The details never contain the application's values, such as exception messages, because
 * a health indicator cannot tell whether its reader is authorized.
 */
public class ClusterHealthIndicator extends AbstractHealthIndicator {

	private static final Status DEGRADED = new Status("DEGRADED");

	private static final String HIDDEN = "****** (see the log, or the endpoint cluster)";

	private final Cluster cluster;

	private volatile boolean served;

	/**
	 * Create a new indicator.
	 * @param cluster the cluster
	 */
	public ClusterHealthIndicator(Cluster cluster) {
		super("Cluster health check failed");
		this.cluster = cluster;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		ClusterState state = this.cluster.state();
		Optional<MemberStatus> status = state.selfMember().map(Member::status);
		boolean member = status.filter(this::isMember).isPresent();
		Optional<String> objection = this.served ? Optional.empty()
				: ClusterRuntime.of(this.cluster).flatMap((runtime) -> runtime.splits().notReadyBecause());
		List<Problem> problems = NodeServices.of(this.cluster).problems().current();
		List<UncallableMember> uncallable = ClusterRuntime.uncallableFrom(this.cluster);
		if (member && objection.isEmpty()) {
			this.served = true;
			boolean sound = problems.stream().noneMatch((problem) -> problem.type().degrades());
			builder.status((sound && uncallable.isEmpty() && !state.keysWait()) ? Status.UP : DEGRADED);
		}
		else {
			builder.outOfService();
		}
		builder.withDetail("problems", problems.stream().map(ClusterHealthIndicator::messageOf).toList());
		KeyDelay delay = ClusterRuntime.of(this.cluster).map(ClusterRuntime::keyDelay).orElse(null);
		builder.withDetail("primary", state.isPrimary());
		if (member && objection.isPresent()) {
			builder.withDetail("reason", objection.get());
		}
		else if (delay != null) {
			builder.withDetail("reason", "Jobs and locks wait: " + delay.describe());
		}
		else if (!member || !state.isPrimary()) {
			builder.withDetail("reason", member ? reasonNotPrimary(state.group()) : reasonOutOfService(status, state));
		}
		else if (state.keysWait()) {
			builder.withDetail("reason", KeyWait.describe(state));
		}
		else if (!uncallable.isEmpty()) {
			builder.withDetail("reason", uncallable.get(0).describe());
		}
		builder.withDetail("keysWait", state.keysWait());
		builder.withDetail("self", state.self().address().toString());
		status.ifPresent((present) -> builder.withDetail("memberStatus", present.name()));
		builder.withDetail("members", state.members().size());
		builder.withDetail("unreachable",
				state.unreachable().stream().map((entry) -> entry.member().address().toString()).toList());
		builder.withDetail("uncallable",
				uncallable.stream().map((report) -> report.member().address().toString()).toList());
		builder.withDetail("agreed", state.agreed());
		builder.withDetail("blockedBy", blockedBy(state));
		builder.withDetail("foreignClusters",
				state.foreignClusters()
					.stream()
					.map((cluster) -> cluster.clusterId() + " at " + cluster.contact())
					.toList());
	}

	private static String messageOf(Problem problem) {
		String type = Finding.nameOf(problem.type().name());
		return HarmlessTexts.includeProblem(type) ? problem.message() : type + ": " + HIDDEN;
	}

	private static List<String> blockedBy(ClusterState state) {
		return HarmlessTexts.blockedBy(state.clusterId() != null, state.blockedBy(), HIDDEN);
	}

	private static String reasonNotPrimary(Group group) {
		if (group.voters().isEmpty()) {
			return "This member serves without a leader: the witness does not vote for this group";
		}
		int here = group.voters().size() - group.missingVoters().size();
		return "This member serves without a leader: " + here + " of " + group.voters().size() + " seed nodes "
				+ ((here == 1) ? "is" : "are") + " in this group";
	}

	private static String reasonOutOfService(Optional<MemberStatus> status, ClusterState state) {
		if (status.isPresent()) {
			return "This node is " + status.get();
		}
		return state.blockedBy().isEmpty() ? "This node is not a member of a cluster"
				: String.join("; ", blockedBy(state));
	}

	private boolean isMember(MemberStatus status) {
		return status == MemberStatus.UP || status == MemberStatus.WEAKLY_UP;
	}

}
