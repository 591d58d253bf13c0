package io.clusterboot.internal.spring.jobs;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobCommandException;
import io.clusterboot.internal.jobs.JobCommandException.Reason;
import io.clusterboot.internal.jobs.JobNames;
import io.clusterboot.internal.jobs.JobReports;
import io.clusterboot.internal.jobs.Tenure;
import io.clusterboot.internal.jobs.WaitingJobs;
import io.clusterboot.internal.jobs.schedule.Pause;
import io.clusterboot.internal.jobs.schedule.RunLedger;
import io.clusterboot.internal.jobs.schedule.Schedule;
import io.clusterboot.ownership.KeyClaim;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * The jobs of one singleton, which share a checkpoint. Beans may add and cancel jobs at
 * any time.
 */
public final class SingletonJobs implements WaitingJobs {

	private final String name;

	private final String role;

	private final BooleanSupplier withoutBeans;

	private final Set<JobDefinition> definitions = new LinkedHashSet<>();

	/** The jobs whose schedules are in the ledger of the present tenure. */
	private final Set<Job> started = new LinkedHashSet<>();

	/** The jobs that were cancelled during a run, and when each is withdrawn. */
	private final Map<Job, CompletableFuture<Void>> ending = new HashMap<>();

	/** The names under which jobs were reported, and whether as owned. */
	private final Map<String, Boolean> reported = new HashMap<>();

	private @Nullable TaskScheduler scheduler;

	private @Nullable SpareThreads spareThreads;

	private volatile @Nullable JobReports reports;

	private boolean canRun;

	/** Null while no job may start. */
	private volatile @Nullable KeyClaim claim;

	/** Lasts until all runs have ended. Null while there was no job. */
	private @Nullable Tenure tenure;

	public SingletonJobs(String name, String role, BooleanSupplier withoutBeans) {
		this.name = name;
		this.role = role;
		this.withoutBeans = withoutBeans;
	}

	public synchronized int size() {
		return this.definitions.size();
	}

	/** Returns the bean of each job. */
	public synchronized List<String> beans() {
		return this.definitions.stream().map((definition) -> definition.bean).toList();
	}

	/** Whether the jobs could start. */
	public synchronized boolean isReady() {
		return this.definitions.isEmpty() || this.scheduler != null;
	}

	@Override
	public synchronized @Nullable List<Wait> waits() {
		return (this.claim != null) ? this.started.stream().map(Job::waiting).filter(Objects::nonNull).toList() : null;
	}

	@Override
	public synchronized long timerDelayMs() {
		return this.started.stream().mapToLong(Job::timerDelayMs).min().orElse(Long.MAX_VALUE);
	}

	@Override
	public synchronized boolean isMovable() {
		return this.withoutBeans.getAsBoolean() && this.started.stream().noneMatch(Job::isBusy);
	}

	public synchronized void add(JobDefinition definition) {
		this.definitions.add(definition);
		update();
	}

	/** Starts no further run of a job. The key is not released before a run has ended. */
	@SuppressWarnings("FutureReturnValueIgnored") // the end of a run is no failure
	public synchronized void cancel(JobDefinition definition, boolean interrupt) {
		Job job = definition.job;
		if (!this.definitions.remove(definition) || job == null) {
			return;
		}
		CompletableFuture<Void> end = job.stop();
		if (interrupt) {
			job.interrupt("the application has cancelled it");
		}
		CompletableFuture<Void> withdrawn = new CompletableFuture<>();
		this.ending.put(job, withdrawn);
		end.thenRun(() -> onEnded(job)).thenRun(() -> withdrawn.complete(null));
	}

	/**
	 * Cancels the only job, and drops what it has planned unless its application stops.
	 * @return completes when no cancelled job runs
	 */
	public synchronized CompletableFuture<Void> cancelTask(JobDefinition definition, boolean interrupt) {
		cancel(definition, interrupt);
		if (this.canRun && this.tenure != null) {
			this.tenure.ledger().forgetDefinitions();
		}
		return CompletableFuture.allOf(this.ending.values().toArray(CompletableFuture[]::new));
	}

	private synchronized void onEnded(Job job) {
		this.ending.remove(job);
		Tenure present = this.tenure;
		if (this.started.remove(job) && present != null) {
			job.schedules().forEach((schedule) -> present.ledger().cancel(schedule, job.clock().instant()));
		}
		if (this.definitions.isEmpty() && this.reports != null) {
			this.reports.unwatchWaits(this);
		}
		// an application that closes cancels all its jobs, one after the other
		if (this.canRun || present != null) {
			update();
		}
	}

	/**
	 * Reports the jobs from now on.
	 * @param scheduler null until Spring has chosen it
	 * @param canRun whether this member takes part in the singleton at the moment
	 */
	public synchronized void activate(@Nullable TaskScheduler scheduler, SpareThreads spareThreads, JobReports reports,
			boolean canRun) {
		if (this.canRun != canRun) {
			this.reported.keySet().forEach((job) -> reports.onDeclared(job, this.name, this.role, canRun));
		}
		this.scheduler = scheduler;
		this.spareThreads = spareThreads;
		this.reports = reports;
		this.canRun = canRun;
		update();
	}

	/** Creates, names, reports and starts the jobs that are new. */
	private void update() {
		if (this.scheduler == null || this.spareThreads == null || this.reports == null) {
			return;
		}
		List<Job> jobs = createJobs(this.scheduler, this.spareThreads, this.reports);
		// a bean that replaces another one waits for the run of that one
		List<Job> starting = (this.claim == null) ? List.of()
				: jobs.stream()
					.filter((job) -> !this.started.contains(job) && this.ending.keySet()
						.stream()
						.noneMatch((other) -> other.method().equals(job.method()) && other.bean().equals(job.bean())))
					.toList();
		if (this.claim != null && !starting.isEmpty()) {
			addToLedger(this.claim, starting, this.reports);
		}
		report(jobs, this.reports);
		Tenure present = this.tenure;
		if (present != null) {
			starting.forEach((job) -> job.start(present));
		}
	}

	private List<Job> createJobs(TaskScheduler scheduler, SpareThreads spareThreads, JobReports reports) {
		Map<String, Integer> beansByMethod = new HashMap<>();
		Set<List<String>> taken = new HashSet<>();
		for (JobDefinition definition : this.definitions) {
			beansByMethod.merge(definition.method, 1, Integer::sum);
			Job job = definition.job;
			if (job != null) {
				taken.add(List.of(job.method(), job.bean()));
			}
		}
		Map<Clock, Instant> appeared = new HashMap<>();
		List<Job> jobs = new ArrayList<>();
		for (JobDefinition definition : this.definitions) {
			Job job = definition.job;
			String bean = (job != null) ? job.bean() : freeName(definition, taken);
			JobNames names = new JobNames(this.name, definition.method, bean,
					definition.ofClass || beansByMethod.size() > 1,
					beansByMethod.getOrDefault(definition.method, 0) > 1);
			if (job == null) {
				job = new Job(names, definition, scheduler, spareThreads, reports,
						(clock) -> appeared.computeIfAbsent(clock, Clock::instant));
				definition.job = job;
			}
			job.rename(names);
			jobs.add(job);
		}
		return jobs;
	}

	/** The instances of a prototype have the same name. */
	private static String freeName(JobDefinition definition, Set<List<String>> taken) {
		String bean = definition.bean;
		for (int number = 2; !taken.add(List.of(definition.method, bean)); number++) {
			bean = definition.bean + "#" + number;
		}
		return bean;
	}

	private void addToLedger(KeyClaim claim, List<Job> jobs, JobReports reports) {
		List<Schedule> schedules = jobs.stream().flatMap((job) -> job.schedules().stream()).toList();
		Clock clock = jobs.get(0).clock();
		if (this.tenure == null) {
			this.tenure = tenure(claim, schedules, clock, reports);
		}
		else {
			this.tenure.ledger().add(schedules, clock.instant());
		}
		this.started.addAll(jobs);
		reports.watchWaits(this);
	}

	private Tenure tenure(KeyClaim claim, List<Schedule> schedules, Clock clock, JobReports reports) {
		return new Tenure(claim, (checkpoint) -> new RunLedger(checkpoint, schedules, clock.instant()), clock, reports);
	}

	private void report(List<Job> jobs, JobReports reports) {
		Map<String, Job> byName = new LinkedHashMap<>();
		this.ending.keySet().forEach((job) -> byName.put(job.names().shown(), job));
		jobs.forEach((job) -> byName.put(job.names().shown(), job));
		this.reported.keySet().stream().filter((job) -> !byName.containsKey(job)).forEach(reports::onWithdrawn);
		this.reported.keySet().retainAll(byName.keySet());
		Tenure present = this.tenure;
		byName.forEach((shown, job) -> {
			Boolean wasOwned = this.reported.put(shown, present != null);
			if (wasOwned == null) {
				reports.onDeclared(shown, this.name, this.role, this.canRun);
				job.announce();
			}
			if (present != null && !Boolean.TRUE.equals(wasOwned)) {
				reports.onOwned(shown, present.token());
				job.plan();
			}
			else if (present == null && Boolean.TRUE.equals(wasOwned)) {
				reports.onReleased(shown, this.canRun);
			}
		});
	}

	/** Completes when a new owner knows all that the members know of the last runs. */
	public CompletableFuture<Void> prepare(KeyClaim claim) {
		JobReports board = this.reports;
		return (board != null && size() > 0 && claim.checkpoint().isEmpty()) ? board.collectCheckpoints(this.name)
				: CompletableFuture.completedFuture(null);
	}

	/** This member has become the owner. */
	public void start(KeyClaim claim) {
		JobReports board = this.reports;
		Tenure present;
		synchronized (this) {
			this.claim = claim;
			update();
			if (this.tenure == null && board != null && !claim.checkpoint().isEmpty()) {
				// the former owner had jobs, which are gone now
				this.tenure = tenure(claim, List.of(), Clock.systemUTC(), board);
			}
			present = this.tenure;
		}
		if (present != null) {
			// the next owner needs to know since when the schedules have been there
			present.save();
		}
	}

	/**
	 * Starts no further run.
	 * @return completes when all runs have ended
	 */
	public synchronized CompletableFuture<Void> stop() {
		this.claim = null;
		return CompletableFuture.allOf(this.started.stream().map(Job::stop).toArray(CompletableFuture[]::new));
	}

	public synchronized void interrupt(String reason) {
		this.started.forEach((job) -> job.interrupt(reason));
	}

	/**
	 * Starts no run of a job until the holder of its {@link CallLock} has released it. A
	 * job that this member does not know may be any of its own under another name.
	 * @return whether none of these runs is in progress
	 */
	public synchronized boolean yieldTo(String called) {
		List<Job> known = this.started.stream().filter((job) -> job.isCalledAs(called)).toList();
		List<Job> jobs = known.isEmpty() ? List.copyOf(this.started) : known;
		jobs.forEach(Job::yieldToCalls);
		return jobs.stream().noneMatch(Job::isRunning);
	}

	/** Leaves the last runs to the next owner, after all of them have ended. */
	public void handOver() {
		Tenure ended;
		synchronized (this) {
			ended = this.tenure;
			this.tenure = null;
			this.started.clear();
			update();
		}
		if (ended != null) {
			ended.end();
		}
	}

	/**
	 * Carries out a command.
	 * @param meant one of the names of one or more jobs
	 */
	public void execute(JobCommand command, String meant) {
		Tenure present;
		synchronized (this) {
			present = this.tenure;
			if (this.claim == null || present == null || !present.isValid()) {
				throw new JobCommandException(Reason.REFUSED, "'" + meant + "' is changing its owner. Try again");
			}
			List<Job> jobs = this.started.stream().filter((job) -> job.names().scopeOf(meant) != null).toList();
			if (jobs.isEmpty()) {
				throw new JobCommandException(Reason.UNKNOWN_JOB,
						"The owner of '" + this.name + "' has no job '" + meant + "'");
			}
			switch (command) {
				case RUN -> request(jobs);
				case PAUSE -> present.ledger()
					.changePauses(List.of(), List.of(Objects.requireNonNull(jobs.get(0).names().scopeOf(meant))));
				case RESUME -> resume(present.ledger(), Set.copyOf(jobs));
			}
			jobs.forEach(Job::plan);
		}
		if (command != JobCommand.RUN && !present.save()) {
			throw new JobCommandException(Reason.UNCONFIRMED,
					"The leader has not confirmed the command, so the next owner may not know of it. Repeat it");
		}
	}

	private static void request(List<Job> jobs) {
		for (Job job : jobs) {
			if (job.isBusy()) {
				throw new JobCommandException(Reason.REFUSED,
						"'" + job.names().shown() + "' is running already. No further run was started");
			}
		}
		jobs.forEach(Job::request);
	}

	/**
	 * The other jobs of a method or a singleton that is paused as a whole stay paused.
	 */
	private void resume(RunLedger ledger, Set<Job> jobs) {
		List<Pause> remaining = this.started.stream()
			.filter((job) -> !jobs.contains(job) && ledger.isPaused(job.method(), job.bean()))
			.map((job) -> new Pause(job.method(), job.bean()))
			.toList();
		ledger.changePauses(jobs.stream().flatMap((job) -> Pause.covering(job.method(), job.bean()).stream()).toList(),
				remaining);
	}

}
