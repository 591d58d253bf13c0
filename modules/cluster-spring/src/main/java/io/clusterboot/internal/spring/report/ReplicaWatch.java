package io.clusterboot.internal.spring.report;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.serving.MemberKind;
import io.clusterboot.internal.spring.report.ReplicaReport.Group;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;

/**
 * Fails a strict start, and logs each item once as soon as there is a second replica.
 * <p>
 * The application of a member has the name of the cluster, which is the default, unless
 * its metadata says otherwise.
 */
public final class ReplicaWatch implements SmartLifecycle {

	/** The metadata that names the application of a member. */
	public static final String APPLICATION_KEY = MemberKind.APPLICATION_KEY;

	private static final String LIGHTHOUSE = "lighthouse";

	/** Keeps the first report out of the start. The delay doubles with each one. */
	private static final long FIRST_DELAY_MS = 1000;

	private static final long LONGEST_DELAY_MS = 120_000;

	/** An application may create caches without end. */
	private static final int MAX_LOGGED = 10_000;

	private final ReplicaReporter reporter;

	private final Cluster cluster;

	private final String application;

	private final List<String> sharedIds;

	private final boolean strict;

	private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

	private boolean hasReplica;

	private boolean passed;

	private Cluster.@Nullable Subscription subscription;

	private @Nullable Timer timer;

	/**
	 * Creates the watch.
	 * @param application the name of the application; empty if it has none
	 * @param sharedIds see {@link ReplicaCheck#idsSharedWithOtherApplications()}
	 */
	public ReplicaWatch(ReplicaReporter reporter, boolean strict, Cluster cluster, String application,
			List<String> sharedIds) {
		this.sharedIds = sharedIds;
		this.reporter = reporter;
		this.strict = strict;
		this.cluster = cluster;
		this.application = application;
	}

	@Override
	public synchronized void start() {
		// A context that is stopped and started again has passed already
		if (this.strict && !this.passed) {
			requireNoOpenItems(this.reporter.report());
		}
		this.passed = true;
		if (this.cluster instanceof ClusterRuntime runtime && !nameIn(runtime.state()).equals(runtime.state().name())) {
			runtime.putInitialMetadata(Map.of(APPLICATION_KEY, this.application));
		}
		this.subscription = NodeServices.observe(this.cluster, this::onEvent);
	}

	/**
	 * Fails a strict start for items that appear only at its end. Those of other checks
	 * may already be due to requests, so they must not stop it.
	 */
	public void verify(ReplicaCheck late) {
		if (this.strict) {
			List<Group> open = this.reporter.report(this.reporter.inspect(), List.of(late)).open();
			requireNoOpenItems(new ReplicaReport(open, List.of(), List.of(), List.of()));
		}
	}

	private static void requireNoOpenItems(ReplicaReport report) {
		if (!report.open().isEmpty()) {
			throw new InvalidSettingException("clusterboot.replica-report.strict",
					"these items are local to each member. Mend each, or add its id to " + ReplicaReport.ACCEPTED
							+ ":\n" + report.describe());
		}
	}

	private synchronized void onEvent(ClusterEvent event) {
		if (!(event instanceof MemberEvent change) || !isOtherNode(change)) {
			return;
		}
		ClusterState state = event.state();
		this.hasReplica |= change.member().metadata().getOrDefault(APPLICATION_KEY, state.name()).equals(nameIn(state));
		if (this.timer == null && isRunning() && (this.hasReplica || !this.sharedIds.isEmpty())) {
			this.timer = NodeServices.of(this.cluster).newTimer();
			logLater(this.timer, FIRST_DELAY_MS, null, new HashSet<>());
		}
	}

	/** A member at the address of this node is an earlier incarnation of it. */
	private static boolean isOtherNode(MemberEvent event) {
		Member member = event.member();
		Member self = event.state().selfMember().orElse(member);
		return !member.address().equals(self.address()) && !member.hasRole(LIGHTHOUSE) && !self.hasRole(LIGHTHOUSE);
	}

	private synchronized boolean isRelevant(String id) {
		return this.hasReplica || this.sharedIds.stream().anyMatch(id::startsWith);
	}

	private String nameIn(ClusterState state) {
		return this.application.isBlank() ? state.name() : this.application;
	}

	/** A report may block, so each one has a thread while it runs. */
	private void logLater(Timer timer, long delayMs, @Nullable Inspection last, Set<String> logged) {
		timer.after(delayMs, this::runOnNewThread, () -> {
			Inspection application = (last != null && last.isCurrent()) ? last : this.reporter.inspect();
			ReplicaReport report = this.reporter.report(application);
			if (delayMs == FIRST_DELAY_MS && !report.unmatched().isEmpty()) {
				Loggers.MEMBERSHIP.warn(
						"Accepted ids match nothing in the replica report so far: {}. "
								+ "Correct {}, unless their items appear later.",
						report.unmatched(), ReplicaReport.ACCEPTED);
			}
			if (delayMs == FIRST_DELAY_MS && report.open().isEmpty() && isRunning()) {
				Loggers.MEMBERSHIP.info(
						"No item of the replica report is open. {} In all else, it has found nothing that "
								+ "members do separately by mistake, such as a job that runs on each of them.",
						ReplicaReport.UNSEEN);
			}
			logNew(report.open(), logged, (text) -> Loggers.MEMBERSHIP.warn("Local to each member: {}", text));
			logNew(report.hints(), logged,
					(text) -> Loggers.MEMBERSHIP.warn("Possibly local to each member: {}", text));
			if (logged.size() < MAX_LOGGED) {
				logLater(timer, Math.min(2 * delayMs, LONGEST_DELAY_MS), application, logged);
			}
		});
	}

	private void runOnNewThread(Runnable task) {
		Thread thread = new Thread(task, "cluster-replica-report");
		thread.setContextClassLoader(this.classLoader);
		thread.setDaemon(true);
		thread.start();
	}

	/** A context that stops may have made a check fail. */
	private void logNew(List<Group> groups, Set<String> logged, Consumer<String> log) {
		for (Group group : groups) {
			List<String> ids = group.ids().stream().filter(this::isRelevant).filter(logged::add).toList();
			if (!ids.isEmpty() && isRunning()) {
				log.accept(new Group(ids, group.consequence(), group.remedy()).describe()
						+ ". If it is intended, add an id such as `" + LocalItem.toEntry(ids.get(0)) + "` to "
						+ ReplicaReport.ACCEPTED + ". The Actuator endpoint cluster/replica-report lists all items.");
			}
		}
	}

	@Override
	public synchronized void stop() {
		if (this.subscription != null) {
			this.subscription.close();
			this.subscription = null;
		}
		if (this.timer != null) {
			this.timer.close();
			this.timer = null;
		}
	}

	@Override
	public synchronized boolean isRunning() {
		return this.subscription != null;
	}

	/** All beans exist, and no server, listener or job has started. */
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	@Override
	public boolean isPauseable() {
		return false;
	}

}
