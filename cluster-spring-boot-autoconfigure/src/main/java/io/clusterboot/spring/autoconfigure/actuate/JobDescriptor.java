package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.jobs.JobProblem;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.RunReport;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.spring.endpoint.Harmless;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of a {@link JobStatus} for serialization to JSON. Tools rely on the
 * names, so they must not change.
 *
 * @param id the segment of its path
 * @param name its name
 * @param singleton the name of its singleton
 * @param role the role that the owner needs; null for none
 * @param schedule the schedule as text
 * @param state its state, or {@code unreported} if its owner does not report it
 * @param paused whether an operator has paused it
 * @param problems why it needs an operator
 * @param owner the address of the owner; null if there is none
 * @param nextRun when the next run is due; null if there is none, or if this is unknown
 * @param lastSuccess when the last successful one of the known runs was due
 * @param lastRun the last run; null if none is known
 * @param runs the known runs, the last one first; null in the list of all jobs
 * @param pauseDuration how long a pause would last, as text; null in that list too
 */
record JobDescriptor(@Harmless String id, @Harmless String name, @Harmless String singleton,
		@Harmless @Nullable String role, @Harmless String schedule, @Harmless String state, boolean paused,
		@Harmless List<String> problems, @Harmless @Nullable String owner, @Harmless @Nullable String nextRun,
		@Harmless @Nullable String lastSuccess, @Nullable Run lastRun, @Nullable List<Run> runs,
		@Harmless @Nullable String pauseDuration) implements OperationResponseBody {

	/**
	 * Describes a job.
	 * @param silentOwner the owner according to the leader, if no member reports the job
	 * @param withRuns whether to describe all runs
	 * @param pauseDuration how long a pause would last; null to leave it out
	 * @param sanitizer masks the text of a failure
	 */
	static JobDescriptor of(JobStatus job, @Nullable NodeAddress silentOwner, boolean withRuns,
			@Nullable String pauseDuration, UnaryOperator<String> sanitizer) {
		List<Run> runs = job.runs()
			.stream()
			.limit(withRuns ? Long.MAX_VALUE : 1)
			.map((run) -> Run.of(run, sanitizer))
			.toList();
		List<String> problems = Stream.of(JobProblem.values())
			.filter((problem) -> problem.affects(job))
			.map(JobProblem::label)
			.toList();
		String lastSuccess = job.runs()
			.stream()
			.filter((run) -> run.outcome() == Outcome.SUCCEEDED)
			.findFirst()
			.map((run) -> run.due().toString())
			.orElse(null);
		return new JobDescriptor(PathSegment.of(job.name()), job.name(), job.singleton(),
				job.role().isEmpty() ? null : job.role(), job.schedule(),
				(silentOwner != null) ? "unreported" : lowerCase(job.state()), job.paused(), problems,
				Objects.toString((silentOwner != null) ? silentOwner : job.owner(), null),
				Objects.toString(job.nextRun(), null), lastSuccess, runs.isEmpty() ? null : runs.get(0),
				withRuns ? runs : null, pauseDuration);
	}

	private static String lowerCase(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** See {@link RunReport}. */
	record Run(@Harmless String due, @Harmless String member, boolean manual, @Harmless @Nullable String started,
			@Nullable Long durationMillis, @Harmless String outcome, @Nullable String detail, long token) {

		static Run of(RunReport run, UnaryOperator<String> sanitizer) {
			Duration duration = run.duration();
			String detail = (run.outcome() == Outcome.FAILED) ? sanitizer.apply(run.detail()) : run.detail();
			return new Run(run.due().toString(), run.member().toString(), run.manual(),
					Objects.toString(run.started(), null), (duration != null) ? duration.toMillis() : null,
					lowerCase(run.outcome()), detail.isEmpty() ? null : detail, run.token());
		}

		/** The detail of other runs is an exception or a stack. */
		boolean hasHarmlessDetail() {
			return this.outcome.equals(lowerCase(Outcome.SKIPPED))
					|| this.outcome.equals(lowerCase(Outcome.INTERRUPTED));
		}

	}

	/** All jobs, by name. */
	record Overview(List<JobDescriptor> jobs) implements OperationResponseBody {
	}

}
