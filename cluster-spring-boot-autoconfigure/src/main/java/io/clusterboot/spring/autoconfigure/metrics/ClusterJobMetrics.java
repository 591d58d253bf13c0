package io.clusterboot.spring.autoconfigure.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobProblem;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.logging.Printable;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * {@link MeterBinder} for the jobs of the cluster. Each member has the meters of all
 * jobs, so that they outlast the owner. Without jobs there are none.
 */
final class ClusterJobMetrics implements MeterBinder {

	/**
	 * A singleton with more jobs has one set of meters for all of them. So the number of
	 * meters depends on the code of the application, and not on the number of its beans.
	 */
	private static final int MAX_NAMES_PER_SINGLETON = 100;

	/** Thousands of jobs appear one by one when a member starts. */
	private static final Executor AFTER_FURTHER_CHANGES = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);

	private final ClusterJobs jobs;

	private final String clusterName;

	ClusterJobMetrics(ClusterJobs jobs, String clusterName) {
		this.jobs = jobs;
		this.clusterName = clusterName;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Meters meters = new Meters(registry);
		this.jobs.onJobsChanged(meters::onJobsChanged);
		meters.update();
	}

	private final class Meters {

		private final MultiGauge problems;

		private final MultiGauge paused;

		private final MultiGauge lastSuccess;

		private final AtomicBoolean outdated = new AtomicBoolean();

		/** The names of the jobs that each value of the tag stands for. */
		private volatile Map<String, List<String>> names = Map.of();

		private Meters(MeterRegistry registry) {
			this.problems = gauge("clusterboot.job.problems", "Jobs of this name that have this problem")
				.register(registry);
			this.paused = gauge("clusterboot.job.paused", "Jobs of this name that are paused").register(registry);
			this.lastSuccess = gauge("clusterboot.job.last.success",
					"When the last successful run was due, since the epoch")
				.baseUnit("seconds")
				.register(registry);
		}

		private MultiGauge.Builder gauge(String name, String description) {
			return MultiGauge.builder(name).description(description).tag("name", ClusterJobMetrics.this.clusterName);
		}

		private void onJobsChanged() {
			if (this.outdated.compareAndSet(false, true)) {
				AFTER_FURTHER_CHANGES.execute(this::update);
			}
		}

		private synchronized void update() {
			this.outdated.set(false);
			List<JobStatus> all = ClusterJobMetrics.this.jobs.jobs();
			Map<String, Long> sizes = all.stream()
				.collect(Collectors.groupingBy(JobStatus::singleton, Collectors.counting()));
			this.names = all.stream()
				.collect(Collectors.groupingBy(
						(job) -> Printable.of((sizes.getOrDefault(job.singleton(), 0L) > MAX_NAMES_PER_SINGLETON)
								? job.singleton() : job.name()),
						Collectors.mapping(JobStatus::name, Collectors.toList())));
			this.problems.register(Stream.of(JobProblem.values())
				.flatMap((problem) -> rows(Tags.of("problem", problem.label()), count(problem::affects)))
				.toList());
			this.paused.register(rows(Tags.empty(), count(JobStatus::paused)).toList());
			this.lastSuccess.register(rows(Tags.empty(), Meters::oldestSuccess).toList());
		}

		private Stream<Row<?>> rows(Tags tags, ToDoubleFunction<Stream<JobStatus>> value) {
			// Prometheus has a label "job" of its own.
			return this.names.keySet()
				.stream()
				.map((tag) -> Row.of(tags.and("job.name", tag), tag, (key) -> value.applyAsDouble(jobsOf(key))));
		}

		private Stream<JobStatus> jobsOf(String tag) {
			return this.names.getOrDefault(tag, List.of())
				.stream()
				.map(ClusterJobMetrics.this.jobs::job)
				.flatMap(Optional::stream)
				.filter((job) -> job.state() != JobStatus.State.REMOVED);
		}

		private static ToDoubleFunction<Stream<JobStatus>> count(Predicate<JobStatus> condition) {
			return (jobs) -> (double) jobs.filter(condition).count();
		}

		private static double oldestSuccess(Stream<JobStatus> jobs) {
			return jobs
				.flatMap((job) -> job.runs().stream().filter((run) -> run.outcome() == Outcome.SUCCEEDED).limit(1))
				.mapToDouble((run) -> run.due().toEpochMilli() / 1000.0)
				.min()
				.orElse(Double.NaN);
		}

	}

}
