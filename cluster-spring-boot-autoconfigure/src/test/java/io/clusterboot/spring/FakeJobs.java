package io.clusterboot.spring;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport;
import io.clusterboot.internal.jobs.RunReport.Outcome;

/** {@link ClusterJobs} that a test sets. */
public final class FakeJobs implements ClusterJobs {

	/** When the last run of each job was due. The runs are a day apart. */
	public static final Instant LAST_NIGHT = Instant.parse("2026-01-30T02:00:00Z");

	private final Map<String, JobStatus> jobs = new ConcurrentSkipListMap<>();

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final List<String> commands = new CopyOnWriteArrayList<>();

	private final AtomicInteger listings = new AtomicInteger();

	private volatile CompletableFuture<Void> answer = CompletableFuture.completedFuture(null);

	/** Returns a job with the outcomes of its runs, the last one first. */
	public static JobStatus status(String name, State state, Outcome... outcomes) {
		return status(name, state,
				IntStream.range(0, outcomes.length)
					.mapToObj((age) -> run(age, outcomes[age], (outcomes[age] == Outcome.FAILED) ? "no disk" : ""))
					.toList());
	}

	/** Returns a job whose singleton has its name without the bean. */
	public static JobStatus status(String name, State state, List<RunReport> runs) {
		boolean owned = state == State.IDLE || state == State.RUNNING;
		return new JobStatus(name, name.replaceFirst("\\[.*", ""), "", "cron 0 0 2 * * *", state, false, false,
				owned ? FakeCluster.SELF : null, owned ? LAST_NIGHT.plus(Duration.ofDays(1)) : null, runs);
	}

	public static RunReport run(int age, Outcome outcome, String detail) {
		Instant due = LAST_NIGHT.minus(Duration.ofDays(age));
		boolean started = outcome != Outcome.SKIPPED;
		return new RunReport(17, 100 - age, due, FakeCluster.SELF, false, started ? due.plusMillis(5) : null,
				(started && outcome != Outcome.RUNNING) ? Duration.ofMillis(1500) : null, outcome, detail);
	}

	public void put(JobStatus job) {
		if (this.jobs.put(job.name(), job) == null) {
			this.listeners.forEach(Runnable::run);
		}
	}

	public void drop(String name) {
		this.jobs.remove(name);
		this.listeners.forEach(Runnable::run);
	}

	public void rejectCommands(RuntimeException rejection) {
		this.answer = CompletableFuture.failedFuture(rejection);
	}

	public List<String> commands() {
		return this.commands;
	}

	/** Returns how often all jobs were listed. */
	public int listings() {
		return this.listings.get();
	}

	@Override
	public List<JobStatus> jobs() {
		this.listings.incrementAndGet();
		return List.copyOf(this.jobs.values());
	}

	@Override
	public Optional<JobStatus> job(String name) {
		return Optional.ofNullable(this.jobs.get(name));
	}

	@Override
	public CompletableFuture<Void> execute(JobCommand command, String name) {
		this.commands.add(command + " " + name);
		return this.answer;
	}

	@Override
	public void onJobsChanged(Runnable action) {
		this.listeners.add(action);
	}

}
