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
 * {@link HealthIndicator} that reports UP while this node is a member of the cluster,
 * even if its group is not the primary one. It reports OUT_OF_SERVICE before the node has
 * joined, while it leaves and after it was removed. It reports DEGRADED while a promise
 * does not hold, as in a split. That status keeps the node in service. A new node that
 * cannot reach the running ones stays OUT_OF_SERVICE. The details never quote the
 * application, because an indicator does not know its reader.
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
