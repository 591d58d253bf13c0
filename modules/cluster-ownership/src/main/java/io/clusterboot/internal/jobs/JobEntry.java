package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.jobs.v1.JobDescription;
import io.clusterboot.internal.jobs.v1.JobRelation;
import io.clusterboot.internal.jobs.v1.JobRunState;
import io.clusterboot.internal.jobs.v1.JobStanding;
import io.clusterboot.internal.jobs.v1.JobUpdate;
import org.jspecify.annotations.Nullable;

/**
 * One job on the {@link JobBoard}. Updates can be merged in any order and any number of
 * times, except for the relation, which only its own member sends.
 */
final class JobEntry {

	static final int MAX_RUNS = 20;

	/** The version of a run that another member has reported. */
	static final long FOREIGN = 0;

	private static final Comparator<JobStanding> STANDINGS = Comparator.comparingLong(JobStanding::getEpoch)
		.thenComparingLong(JobStanding::getRevision)
		.thenComparingLong(JobStanding::getWritten);

	final String name;

	JobRelation own = JobRelation.JOB_RELATION_NONE;

	JobDescription ownDescription = JobDescription.getDefaultInstance();

	/**
	 * Whether the runs of this member follow each other so soon that they are routine.
	 */
	boolean frequent;

	/** The epoch in which this member was the owner last. */
	long ownEpoch;

	/** Its fencing token in this epoch. */
	long ownToken;

	/** The number of runs that this member has added in this epoch. */
	long ownRuns;

	/** The last one of them. */
	@Nullable JobRunState ownRun;

	/** The epochs in which the other members were the owner last. */
	final Map<NodeId, Long> epochs = new HashMap<>();

	/** The other members that have the job. */
	final Map<NodeId, JobRelation> others = new HashMap<>();

	JobDescription description = JobDescription.getDefaultInstance();

	JobStanding standing = JobStanding.getDefaultInstance();

	/** Since when this member has known of no member with the job. */
	@Nullable Instant absentSince;

	private final NavigableMap<RunId, Run> runs = new TreeMap<>(
			Comparator.comparingLong(RunId::epoch).thenComparingLong(RunId::number));

	JobEntry(String name) {
		this.name = name;
	}

	void merge(NodeId from, JobUpdate update) {
		JobRelation relation = update.getRelation();
		if (relation == JobRelation.JOB_RELATION_NONE) {
			this.others.remove(from);
		}
		else {
			this.others.put(from, relation);
			this.epochs.put(from, update.getOwnEpoch());
		}
		describe(update.getDescription());
		merge(update.getStanding());
		update.getRunsList().forEach((run) -> put(run, FOREIGN));
	}

	void merge(JobStanding standing) {
		if (STANDINGS.compare(standing, this.standing) > 0) {
			this.standing = standing;
		}
	}

	/** Takes a relation from a {@link JobList}, which does not show the owner. */
	void relate(NodeId member, JobRelation listed) {
		if (this.others.get(member) != JobRelation.JOB_RELATION_OWNS) {
			this.others.compute(member, (id, known) -> (listed != JobRelation.JOB_RELATION_NONE) ? listed : null);
		}
	}

	/** Returns the job for the {@link JobList} of this member. */
	JobUpdate listed() {
		return JobUpdate.newBuilder()
			.setName(this.name)
			.setRelation((this.own == JobRelation.JOB_RELATION_OWNS) ? JobRelation.JOB_RELATION_CAN_RUN : this.own)
			.setDescription(this.ownDescription)
			.setStanding(this.standing)
			.build();
	}

	void describe(JobDescription description) {
		if (description.getMemberStarted() >= this.description.getMemberStarted()) {
			this.description = description;
		}
	}

	void put(JobRunState state, long version) {
		this.runs.merge(new RunId(state.getEpoch(), state.getNumber()), new Run(state, version),
				(known, other) -> (other.state().getRevision() > known.state().getRevision()) ? other : known);
		while (this.runs.size() > MAX_RUNS) {
			this.runs.pollFirstEntry();
		}
	}

	@Nullable JobRunState lastRun() {
		return this.runs.isEmpty() ? null : this.runs.lastEntry().getValue().state();
	}

	/** Returns the job with the runs that this member has reported after a version. */
	JobUpdate update(long after) {
		return JobUpdate.newBuilder()
			.setName(this.name)
			.setRelation(this.own)
			.setOwnEpoch(this.ownEpoch)
			.setDescription(this.description)
			.setStanding(this.standing)
			.addAllRuns(this.runs.values().stream().filter((run) -> run.version() > after).map(Run::state).toList())
			.build();
	}

	/**
	 * Returns the runs, the last one first.
	 * @param owner the present owner. A run of any other will report no end
	 */
	List<RunReport> reports(@Nullable NodeAddress owner) {
		return this.runs.descendingMap().values().stream().map((run) -> report(run.state(), owner)).toList();
	}

	private RunReport report(JobRunState run, @Nullable NodeAddress owner) {
		NodeAddress member = new NodeAddress(run.getHost(), run.getPort());
		Outcome outcome = switch (run.getOutcome()) {
			case JOB_OUTCOME_RUNNING -> Outcome.RUNNING;
			case JOB_OUTCOME_SUCCEEDED -> Outcome.SUCCEEDED;
			case JOB_OUTCOME_INTERRUPTED -> Outcome.INTERRUPTED;
			case JOB_OUTCOME_SKIPPED -> Outcome.SKIPPED;
			case JOB_OUTCOME_FAILED, UNRECOGNIZED -> Outcome.FAILED;
		};
		boolean skipped = outcome == Outcome.SKIPPED;
		boolean running = outcome == Outcome.RUNNING;
		boolean lost = running && (run.getEpoch() < this.standing.getEpoch() || !member.equals(owner));
		return new RunReport(run.getToken(), run.getNumber(), Instant.ofEpochMilli(run.getDue()), member,
				run.getManual(), skipped ? null : Instant.ofEpochMilli(run.getStarted()),
				(skipped || running) ? null : Duration.ofMillis(run.getDuration()),
				lost ? Outcome.INTERRUPTED : outcome,
				lost ? "its member lost the job before it reported the end of the run" : run.getDetail());
	}

	private record RunId(long epoch, long number) {
	}

	private record Run(JobRunState state, long version) {
	}

}
