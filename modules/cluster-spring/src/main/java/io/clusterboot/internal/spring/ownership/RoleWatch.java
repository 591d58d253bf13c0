package io.clusterboot.internal.spring.ownership;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;

/** Warns of a singleton whose role no member has, as after a misspelling. */
final class RoleWatch {

	/** Members with the role may start a little later than this one. */
	private static final Duration GRACE_PERIOD = Duration.ofSeconds(15);

	private final Supplier<ClusterState> state;

	private final Supplier<Map<String, String>> roles;

	private final Executor later;

	/** The singletons that lack a member, whether or not the time has passed. */
	private final Set<String> lacking = new HashSet<>();

	private final Set<String> warned = new HashSet<>();

	/**
	 * Creates the watch.
	 * @param roles returns the role of each singleton that needs one
	 */
	RoleWatch(Cluster cluster, Supplier<Map<String, String>> roles) {
		this(cluster::state, roles, (task) -> {
			Timer timer = NodeServices.of(cluster).newTimer();
			// the task may wait for the start of a singleton
			timer.after(GRACE_PERIOD.toMillis(), () -> {
				timer.close();
				ForkJoinPool.commonPool().execute(task);
			});
		});
	}

	RoleWatch(Supplier<ClusterState> state, Supplier<Map<String, String>> roles, Executor later) {
		this.state = state;
		this.roles = roles;
		this.later = later;
	}

	/** Call after each change of the members. */
	synchronized void check() {
		ClusterState present = this.state.get();
		this.roles.get().forEach((singleton, role) -> {
			if (!isMissing(role, present)) {
				this.lacking.remove(singleton);
				if (!present.members().isEmpty() && this.warned.remove(singleton)) {
					Loggers.OWNERSHIP.info("A member now has the role '{}', which '{}' needs", role, singleton);
				}
			}
			else if (this.lacking.add(singleton)) {
				this.later.execute(() -> warn(singleton, role));
			}
		});
	}

	private synchronized void warn(String singleton, String role) {
		ClusterState present = this.state.get();
		if (isMissing(role, present) && this.warned.add(singleton)) {
			Set<String> known = new TreeSet<>();
			present.members().stream().map(Member::roles).forEach(known::addAll);
			Loggers.OWNERSHIP.warn("No member can run '{}', because none has the role '{}'. The members have the roles "
					+ "{}. Start a member with this role (clusterboot.roles), or correct @OnOneMember or @ClusterEntity",
					singleton, role, known);
		}
	}

	private static boolean isMissing(String role, ClusterState state) {
		return !state.members().isEmpty() && state.members().stream().noneMatch((member) -> member.hasRole(role));
	}

}
