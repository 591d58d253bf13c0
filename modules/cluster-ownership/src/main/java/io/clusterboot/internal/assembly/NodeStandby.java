package io.clusterboot.internal.assembly;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.publishing.OncePerState;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;

/**
 * Makes the singletons of this node follow its {@linkplain Member#isStandby() standby},
 * and changes it on request of a member. Entities and routers read the state themselves.
 */
final class NodeStandby implements AutoCloseable {

	private static final String UNHOSTED = "Work has no host: this member is on standby, and no active member has "
			+ "its roles. Run 'clusterctl activate', and remove clusterboot.standby so that a restart keeps it active";

	private final ClusterRuntime cluster;

	private final DefaultOwnership ownership;

	private final Runnable handler;

	private final Cluster.Subscription subscription;

	private volatile List<Problem> problems = List.of();

	@SuppressWarnings("FutureReturnValueIgnored") // the messenger awaits a stage
	NodeStandby(ClusterRuntime cluster, Messenger messenger, DefaultOwnership ownership) {
		this.cluster = cluster;
		this.ownership = ownership;
		follow("true".equals(cluster.initialMetadata().get(Member.STANDBY_KEY)));
		this.handler = messenger
			.handle(HandlerRegistration.of(DefaultOwnership.STANDBY_HANDLER, this::onRequest, String.class));
		this.subscription = NodeServices.observe(cluster, new OncePerState((seen) -> onState(cluster.state())));
		NodeServices.of(cluster).problems().add(() -> this.problems);
	}

	private CompletableFuture<Void> onRequest(IncomingMessage request) {
		boolean standby = "true".equals(request.payload());
		NodeAddress self = this.cluster.self().address();
		String entry = self + (standby ? " was put on standby" : " was activated") + " by a command at "
				+ request.sender().address();
		return this.cluster.putMetadata(Map.of(Member.STANDBY_KEY, String.valueOf(standby)))
			.thenRun(() -> this.cluster.mutableHistory().recordDecision(HistoryEntryType.COMMAND, self, entry));
	}

	private void onState(ClusterState state) {
		state.selfMember().ifPresent((self) -> follow(self.isStandby()));
		boolean unhosted = state.selfMember()
			.filter((self) -> self.isStandby() && !hasSubstitutes(self, state))
			.isPresent();
		if (unhosted && this.problems.isEmpty()) {
			Loggers.OWNERSHIP.warn(UNHOSTED);
		}
		this.problems = unhosted ? List.of(new Problem(Problem.Type.ONLY_STANDBY, UNHOSTED)) : List.of();
	}

	private void follow(boolean standby) {
		if (standby != this.ownership.isStandby()) {
			Loggers.OWNERSHIP
				.info(standby ? "This member is on standby: it leaves jobs, entities and routed messages to others"
						: "This member is active: it takes jobs, entities and routed messages");
			this.ownership.setStandby(standby);
		}
	}

	/** A member with other roles, such as a lighthouse, runs another application. */
	private static boolean hasSubstitutes(Member self, ClusterState state) {
		List<Member> active = state.members().stream().filter((member) -> !member.isStandby()).toList();
		return self.roles().isEmpty() ? active.stream().anyMatch((member) -> member.roles().isEmpty())
				: self.roles().stream().allMatch((role) -> active.stream().anyMatch((member) -> member.hasRole(role)));
	}

	@Override
	public void close() {
		this.subscription.close();
		this.handler.run();
	}

}
