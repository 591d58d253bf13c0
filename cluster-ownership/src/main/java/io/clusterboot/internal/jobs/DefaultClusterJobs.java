package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.Capability;
import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.jobs.JobBoard.Presence;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.v1.JobCheckpoint;
import io.clusterboot.internal.ownership.v1.JobDescription;
import io.clusterboot.internal.ownership.v1.JobOutcome;
import io.clusterboot.internal.ownership.v1.JobRelation;
import io.clusterboot.internal.ownership.v1.JobRunState;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.Ownership;
import org.jspecify.annotations.Nullable;

/**
 * Writes what the jobs of this member do on the board that all members share, and reads
 * it for operators.
 */
public final class DefaultClusterJobs implements ClusterJobs, JobReports, AutoCloseable {

	private static final int MAX_DETAIL_LENGTH = 200;

	private final Cluster cluster;

	private final Watchdog watchdog;

	private final SharedJobBoard board;

	private final JobCommands commands;

	private final CheckpointQueries checkpoints;

	private final JobFailover failover;

	private final String application;

	private final Set<WatchedWork> watchedRuns = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean watched = new AtomicBoolean();

	private final long startedAt = System.currentTimeMillis();

	/**
	 * Creates the board of a node, before the node joins its cluster.
	 * @param application the name that the replicas of this application share
	 */
	public DefaultClusterJobs(Cluster cluster, Messenger messenger, Ownership ownership, JobCommandHandler handler,
			String application) {
		this.cluster = cluster;
		this.watchdog = NodeServices.of(cluster).watchdog();
		this.board = new SharedJobBoard(cluster, messenger);
		this.commands = new JobCommands(cluster, messenger, this.board, handler);
		this.checkpoints = new CheckpointQueries(cluster, messenger, this.board);
		this.failover = new JobFailover(this.board, ownership);
		this.application = application;
	}

	@Override
	public List<JobStatus> jobs() {
		// one at a time, so that jobs do not wait for a long list
		return this.board.read(JobBoard::names).stream().map(this::job).flatMap(Optional::stream).toList();
	}

	@Override
	public Optional<JobStatus> job(String name) {
		return this.board.read((board) -> Optional.ofNullable(board.status(name, Instant.now())));
	}

	@Override
	public CompletableFuture<Void> execute(JobCommand command, String name) {
		return this.commands.send(command, name);
	}

	@Override
	public void onJobsChanged(Runnable action) {
		AtomicReference<List<String>> known = new AtomicReference<>(this.board.read(JobBoard::names));
		this.board.onChange(() -> {
			List<String> names = this.board.read(JobBoard::names);
			if (!names.equals(known.getAndSet(names))) {
				action.run();
			}
		});
	}

	/** Runs an action when the result of {@link #removedSingletons} may have changed. */
	public void onMembersChanged(Runnable action) {
		this.board.onChange(action);
	}

	/**
	 * Returns the singletons whose jobs a deployment has removed: no member has them, and
	 * this member would, if it had the code of the replicas that started before it.
	 * @param roles the roles of this member
	 * @param disabled the singletons whose schedules are disabled on this member. They
	 * count even if no member has reported them, as a member of the first release does
	 * not
	 */
	public Set<String> removedSingletons(Set<String> roles, Set<String> disabled) {
		boolean listed = this.board.read(JobBoard::knowsAllLists);
		Map<String, Presence> known = this.board.read(JobBoard::singletons);
		Set<String> removed = new HashSet<>(disabled);
		known.forEach((singleton, presence) -> {
			JobDescription last = presence.description();
			boolean successor = last.getApplication().equals(this.application)
					&& last.getMemberStarted() < this.startedAt
					&& (last.getRole().isEmpty() || roles.contains(last.getRole()));
			if (successor && !presence.present()) {
				removed.add(singleton);
			}
			else {
				removed.remove(singleton);
			}
		});
		return (listed && isReadByAllMembers()) ? removed : Set.of();
	}

	@Override
	public boolean isReadByAllMembers() {
		return this.cluster.state().allSupport(Capability.JOBS);
	}

	@Override
	public Duration leaderAge() {
		return this.board.leaderAge();
	}

	@Override
	public Notices notices() {
		return NodeServices.of(this.cluster).notices();
	}

	@Override
	public boolean hasOtherMember(String singleton) {
		return this.board.read((board) -> board.hasOtherMember(singleton));
	}

	@Override
	public CompletableFuture<Void> collectCheckpoints(String singleton) {
		return this.checkpoints.collect(singleton);
	}

	@Override
	public Optional<String> copyOfCheckpoint(String singleton) {
		return this.board.read((board) -> board.checkpoint(singleton)).map(JobCheckpoint::getText);
	}

	@Override
	public void onCheckpoint(String singleton, long token, String checkpoint) {
		this.board.change((board) -> board.saveCheckpoint(singleton, token, checkpoint));
	}

	/** Completes when the other members know of the last runs, or after a short time. */
	public CompletableFuture<Void> flush() {
		return this.board.flush();
	}

	@Override
	public void onDeclared(String job, String singleton, String role, boolean canRun) {
		JobDescription description = JobDescription.newBuilder()
			.setSingleton(singleton)
			.setRole(role)
			.setApplication(this.application)
			.setMemberStarted(this.startedAt)
			.build();
		this.board.change((board) -> board.declare(job, relation(canRun), description));
	}

	private static JobRelation relation(boolean canRun) {
		return canRun ? JobRelation.JOB_RELATION_CAN_RUN : JobRelation.JOB_RELATION_HAS;
	}

	@Override
	public void onWithdrawn(String job) {
		this.failover.forget(job);
		this.board.change((board) -> board.disown(job, JobRelation.JOB_RELATION_NONE));
	}

	@Override
	public void onOwned(String job, long token) {
		this.board.change((board) -> board.own(job, token));
	}

	@Override
	public void onReleased(String job, boolean canRun) {
		this.failover.forget(job);
		this.board.change((board) -> board.disown(job, relation(canRun)));
	}

	@Override
	public void onPlanned(String job, String schedule, @Nullable Instant nextRun, boolean paused) {
		this.board.change((board) -> board.plan(job, schedule, nextRun, paused, Instant.now()));
		// the check reads the timer under the lock of the job, so after it is set
		this.watchdog.onWork();
	}

	@Override
	public void onStarted(String job, long token, Instant due, Instant started, boolean manual) {
		this.board.change((board) -> board.add(job,
				run(token, due).setOutcome(JobOutcome.JOB_OUTCOME_RUNNING)
					.setStarted(started.toEpochMilli())
					.setManual(manual)));
	}

	@Override
	public Optional<Duration> longestSuccess(String job) {
		return job(job).stream()
			.flatMap((status) -> status.runs().stream())
			.filter((run) -> run.outcome() == Outcome.SUCCEEDED)
			.map(RunReport::duration)
			.filter(Objects::nonNull)
			.max(Duration::compareTo);
	}

	@Override
	public Runnable watch(WatchedWork run) {
		this.watchedRuns.add(run);
		this.watchdog.onWork();
		return () -> this.watchedRuns.remove(run);
	}

	@Override
	public void watchWaits(WaitingJobs singleton) {
		this.failover.watchWaits(singleton);
		if (this.watched.compareAndSet(false, true)) {
			this.watchdog.afterEachCheck(() -> this.watchdog.expectWorkIn(this.failover.checkWaits()));
			this.watchdog.watchWork(this.watchedRuns::stream);
		}
	}

	@Override
	public void onSlow(String job, String detail) {
		this.board.change((board) -> board.amend(job, (run) -> run.setDetail(shorten(detail))));
	}

	@Override
	public void onEnded(String job, Outcome outcome, Duration duration, String detail) {
		JobOutcome result = switch (outcome) {
			case RUNNING -> JobOutcome.JOB_OUTCOME_RUNNING;
			case SUCCEEDED -> JobOutcome.JOB_OUTCOME_SUCCEEDED;
			case FAILED -> JobOutcome.JOB_OUTCOME_FAILED;
			case INTERRUPTED -> JobOutcome.JOB_OUTCOME_INTERRUPTED;
			case SKIPPED -> JobOutcome.JOB_OUTCOME_SKIPPED;
		};
		this.board.change((board) -> board.amend(job,
				(run) -> run.setOutcome(result).setDuration(duration.toMillis()).setDetail(shorten(detail))));
		this.failover.onEnded(job, outcome == Outcome.FAILED);
	}

	@Override
	public void onSkipped(String job, long token, Instant due, String reason) {
		this.board.change((board) -> board.add(job,
				run(token, due).setOutcome(JobOutcome.JOB_OUTCOME_SKIPPED).setDetail(shorten(reason))));
	}

	private static JobRunState.Builder run(long token, Instant due) {
		return JobRunState.newBuilder().setToken(token).setDue(due.toEpochMilli());
	}

	private static String shorten(String text) {
		if (text.length() <= MAX_DETAIL_LENGTH) {
			return text;
		}
		int end = MAX_DETAIL_LENGTH - 3;
		return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "...";
	}

	@Override
	public void close() {
		this.commands.close();
		this.checkpoints.close();
		this.board.close();
	}

}
