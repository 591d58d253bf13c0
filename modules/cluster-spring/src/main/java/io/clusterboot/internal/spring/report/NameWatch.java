package io.clusterboot.internal.spring.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import io.clusterboot.internal.spring.membership.MembershipTerminationHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Looks for a {@link NameConflict} when the members or their offers change. If the
 * {@link NameAdmission} refuses this application, its start fails, or it is closed once
 * the refusal is known. Each member shows a conflict between running applications in its
 * endpoint, and those of the affected applications log it once.
 */
public final class NameWatch
		implements ApplicationContextAware, ApplicationListener<ApplicationStartedEvent>, AutoCloseable {

	/** Lets one check cover a burst of changes. */
	private static final long DELAY_MS = 500;

	private static final int MAX_SHOWN = 10;

	/** How long a start waits to learn the names of the other members. */
	private static final long START_WAIT_MS = 3000;

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final Cluster cluster;

	private final NodeServices node;

	private final Timer timer;

	private final Alarm alarm;

	private final Runnable unregister;

	private final Cluster.@Nullable Subscription subscription;

	private @Nullable ConfigurableApplicationContext context;

	private @Nullable IntConsumer exit;

	/** Null until the application has started, and after a refusal. */
	private volatile @Nullable NameAdmission admission;

	public NameWatch(Cluster cluster) {
		this.cluster = cluster;
		this.node = NodeServices.of(cluster);
		this.timer = this.node.newTimer();
		this.alarm = new Alarm(this.timer, this::check);
		this.unregister = this.node.offers().onChange(this::checkSoon);
		this.subscription = NodeServices.observe(cluster, this::onEvent);
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.context = (ConfigurableApplicationContext) context;
		this.exit = ApplicationLaunch.exitOf(this.context);
	}

	/** All tasks are known, and no runner has been called. */
	@Override
	public void onApplicationEvent(ApplicationStartedEvent event) {
		OfferList names = this.node.offers().own().offers();
		if (event.getApplicationContext() != this.context || !NameConflict.canArise(names)) {
			return;
		}
		awaitNamesOfOthers(event.getApplicationContext().getEnvironment().getProperty("spring.application.name", ""));
		NameAdmission admission = new NameAdmission(names);
		List<NameConflict> lost = admission.check(this.cluster.state(), this.node.offers()::of, Timer.now());
		if (!lost.isEmpty()) {
			throw new NameConflictException(lost);
		}
		this.admission = admission;
		checkSoon();
	}

	/**
	 * A refused replica must not become ready, or a rolling update would continue. The
	 * application after which the cluster is named usually is its only one, and does not
	 * wait.
	 */
	private void awaitNamesOfOthers(String application) {
		if (application.isBlank() || application.equals(this.cluster.state().name())) {
			return;
		}
		long deadline = Timer.now() + START_WAIT_MS;
		while (!knowsNamesOfOthers() && Timer.now() < deadline && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	private boolean knowsNamesOfOthers() {
		ClusterState state = this.cluster.state();
		return state.selfMember().isPresent() && NameAdmission.activeOthers(state)
			.stream()
			.allMatch((other) -> this.node.offers().of(other.id()) != null);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	private void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent) {
			checkSoon();
		}
	}

	private void checkSoon() {
		this.alarm.setFor(Timer.now() + DELAY_MS);
	}

	private void check() {
		ClusterState state = this.cluster.state();
		NameAdmission admission = this.admission;
		List<NameConflict> lost = (admission != null) ? admission.check(state, this.node.offers()::of, Timer.now())
				: List.of();
		if (!lost.isEmpty()) {
			closeApplication(new NameConflictException(lost));
			return;
		}
		Map<String, Set<OfferList>> applications = new HashMap<>();
		for (Member member : state.members()) {
			OfferList offers = this.node.offers().of(member.id());
			if (offers != null) {
				applications.computeIfAbsent(applicationOf(member, state), (first) -> new HashSet<>()).add(offers);
			}
		}
		List<NameConflict> conflicts = (applications.size() > 1) ? NameConflict.among(applications) : List.of();
		String own = state.selfMember().map((self) -> applicationOf(self, state)).orElse("");
		for (NameConflict conflict : conflicts) {
			if (conflict.code().containsKey(own)) {
				this.node.notices().warnOnce("membership.name-conflict", conflict.subject(), conflict.describe());
			}
		}
		this.node.problems().setNameConflicts(conflicts.stream().limit(MAX_SHOWN).map(NameConflict::describe).toList());
	}

	private void closeApplication(NameConflictException refusal) {
		this.admission = null;
		Loggers.MEMBERSHIP.error("Closing the application. {}", refusal.getMessage());
		MembershipTerminationHandler.close(Objects.requireNonNull(this.context), Objects.requireNonNull(this.exit));
	}

	static String applicationOf(Member member, ClusterState state) {
		return member.metadata().getOrDefault(ReplicaWatch.APPLICATION_KEY, state.name());
	}

	@Override
	public void close() {
		// a mock of the cluster returns none
		if (this.subscription != null) {
			this.subscription.close();
		}
		this.unregister.run();
		this.timer.close();
	}

}
