package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.jobs.v1.JobCheckpoint;
import io.clusterboot.internal.jobs.v1.JobDescription;
import io.clusterboot.internal.jobs.v1.JobOutcome;
import io.clusterboot.internal.jobs.v1.JobRelation;
import io.clusterboot.internal.jobs.v1.JobRunState;
import io.clusterboot.internal.jobs.v1.JobStanding;
import io.clusterboot.internal.jobs.v1.JobUpdate;
import io.clusterboot.internal.jobs.v1.JobUpdates;
import org.jspecify.annotations.Nullable;

/**
 * The copy that one member has of all jobs, and what it still has to tell the others. A
 * pure state machine.
 * <p>
 * The metadata of each member refers to its {@link JobList}. A member tells the others
 * its jobs only if that list is too large for one message. The owner of a job tells all
 * others each change, until they confirm it. The routine changes of a frequent job wait
 * for {@link #hurry}. A new member gets the history from the owner, and from the two
 * oldest members in case the job has none. These two also repeat the history of an owner
 * that has failed, as it may have reached only some of the members. They also give a new
 * member the {@link CheckpointCopies}.
 */
final class JobBoard {

	/** A run that is later than this is overdue. */
	private static final Duration OVERDUE = Duration.ofMinutes(1);

	/** How long a job that no member has is kept after its last change. */
	private static final Duration RETENTION = Duration.ofDays(7);

	/** The time for which a job without changes may lack members, as in a restart. */
	private static final Duration MIN_ABSENCE = Duration.ofHours(1);

	private static final int MAX_BATCH_BYTES = 32 * 1024;

	private static final int KEEPERS = 2;

	/** A job is frequent if less than this lies between its runs. */
	private static final long FREQUENT_MS = 15_000;

	/** The first runs of an owner show at once that it works. */
	private static final int PROMPT_RUNS = 3;

	/** Stands for the version before all runs, including those of other members. */
	private static final long EVERYTHING = JobEntry.FOREIGN - 1;

	private final SortedMap<String, JobEntry> entries = new TreeMap<>();

	private final Map<NodeId, Pending> pending = new HashMap<>();

	private final CheckpointCopies checkpoints = new CheckpointCopies();

	/** The members that are known to keep a board. */
	private final Set<NodeId> participants = new HashSet<>();

	private final JobLists lists = new JobLists();

	/** Null while this member has never had a job. */
	private JobList.@Nullable Reference ownList;

	private boolean ownListChanged;

	/** Whether the metadata can refer to the list of this member. */
	private boolean listing = true;

	private ClusterState state;

	private long version = JobEntry.FOREIGN;

	private boolean compositionChanged;

	JobBoard(ClusterState state) {
		this.state = state;
		onState(state);
	}

	void onState(ClusterState state) {
		ClusterState before = this.state;
		this.state = state;
		this.compositionChanged |= !this.entries.isEmpty() && !ids(state).equals(ids(before));
		if (!state.self().equals(before.self())) {
			// the others have dropped all that the former incarnation has told them
			this.pending.clear();
		}
		for (Member member : before.members()) {
			if (state.member(member.id()).isEmpty()) {
				onRemoved(member.id());
			}
		}
		readLists();
		for (Member member : state.members()) {
			NodeId id = member.id();
			if (!id.equals(state.self()) && !this.pending.containsKey(id)) {
				this.pending.put(id, introduction());
			}
		}
	}

	private void readLists() {
		updateOwnList();
		boolean complete = this.lists.areComplete();
		this.lists.resolve(this.state).forEach((member, reference) -> {
			JobList list = Objects.requireNonNull(this.lists.of(member));
			list.jobs().forEach((name, job) -> {
				JobEntry entry = this.entries.computeIfAbsent(name, JobEntry::new);
				entry.describe(job.getDescription().toBuilder().setMemberStarted(reference.memberStarted()).build());
				entry.merge(job.getStanding());
			});
			this.entries.values().forEach((entry) -> entry.relate(member, list.relation(entry.name)));
			this.participants.add(member);
			this.compositionChanged = true;
		});
		this.compositionChanged |= !complete || !this.lists.areComplete();
	}

	private void updateOwnList() {
		if (this.ownListChanged) {
			this.ownListChanged = false;
			JobUpdates own = ownJobs();
			JobList list = new JobList(own.getUpdatesList());
			this.lists.add(list);
			this.lists.add(list.stopped());
			this.ownList = new JobList.Reference(list.digest(),
					own.getUpdatesList()
						.stream()
						.mapToLong((job) -> job.getDescription().getMemberStarted())
						.max()
						.orElse(0));
			if (own.getSerializedSize() > MAX_BATCH_BYTES) {
				stopListing();
			}
		}
	}

	/** Returns the {@link JobList} of this member. */
	JobUpdates ownJobs() {
		return JobUpdates.newBuilder()
			.addAllUpdates(this.entries.values()
				.stream()
				.filter((entry) -> entry.own != JobRelation.JOB_RELATION_NONE)
				.map(JobEntry::listed)
				.toList())
			.build();
	}

	/** Takes the {@link #ownJobs} of another member. */
	void onList(JobUpdates jobs) {
		this.lists.add(new JobList(jobs.getUpdatesList()));
		readLists();
	}

	/**
	 * Returns the value that the metadata of this member lacks under the key of lists.
	 */
	Optional<String> unpublishedList() {
		if (this.ownListChanged) {
			readLists();
		}
		String value = (this.listing && this.ownList != null) ? this.ownList.text() : "";
		return this.state.selfMember()
			.filter((self) -> !self.metadata().getOrDefault(JobList.KEY, "").equals(value))
			.map((self) -> value);
	}

	/** Tells all members the jobs of this one from now on, as its list is too large. */
	void stopListing() {
		if (this.listing) {
			this.listing = false;
			this.entries.values().forEach(this::sendUnlessListed);
		}
	}

	/**
	 * Returns, for each list that is unknown, a member to ask for its {@link #ownJobs}.
	 */
	Map<String, NodeId> missingLists() {
		return this.lists.missing();
	}

	boolean knowsAllLists() {
		return this.lists.areComplete();
	}

	private static List<NodeId> ids(ClusterState state) {
		return state.members().stream().map(Member::id).toList();
	}

	/**
	 * Returns whether the members, or the jobs that they have, changed since the last
	 * call.
	 */
	boolean takeCompositionChanged() {
		boolean changed = this.compositionChanged;
		this.compositionChanged = false;
		return changed;
	}

	private void onRemoved(NodeId member) {
		this.pending.remove(member);
		this.participants.remove(member);
		boolean keeper = isKeeper();
		for (JobEntry entry : this.entries.values()) {
			entry.epochs.remove(member);
			if (entry.others.remove(member) == JobRelation.JOB_RELATION_OWNS && keeper) {
				send(entry, EVERYTHING, true);
			}
		}
	}

	private Pending introduction() {
		boolean keeper = isKeeper();
		Pending peer = new Pending();
		for (JobEntry entry : this.entries.values()) {
			boolean unlisted = !this.listing || entry.standing.getEpoch() > 0 || relations(entry).isEmpty();
			if ((keeper && unlisted) || entry.own == JobRelation.JOB_RELATION_OWNS) {
				peer.add(entry.name, EVERYTHING, true);
			}
			else if (!this.listing && entry.own != JobRelation.JOB_RELATION_NONE) {
				peer.add(entry.name, JobEntry.FOREIGN, true);
			}
		}
		if (keeper) {
			this.checkpoints.singletons().forEach((singleton) -> peer.addCheckpoint(singleton, true));
		}
		return peer;
	}

	private boolean isKeeper() {
		return this.state.members()
			.stream()
			.filter((member) -> member.id().equals(this.state.self())
					|| (member.reachable() && this.participants.contains(member.id())))
			.sorted(Comparator
				.comparingInt((Member member) -> (member.upNumber() > 0) ? member.upNumber() : Integer.MAX_VALUE)
				.thenComparing(Member::id))
			.limit(KEEPERS)
			.anyMatch((member) -> member.id().equals(this.state.self()));
	}

	private void send(JobEntry entry, long after, boolean urgent) {
		this.pending.values().forEach((peer) -> peer.add(entry.name, after, urgent));
	}

	private void sendUnlessListed(JobEntry entry) {
		if (!this.listing) {
			send(entry, this.version, true);
		}
	}

	/** Records how this member relates to a job that it does not own. */
	void declare(String name, JobRelation relation, JobDescription description) {
		JobEntry entry = this.entries.computeIfAbsent(name, JobEntry::new);
		entry.describe(description);
		entry.ownDescription = description;
		if (entry.own != JobRelation.JOB_RELATION_OWNS) {
			disown(name, relation);
		}
	}

	/** Records that this member has become the owner of a job. */
	void own(String name, long token) {
		JobEntry entry = this.entries.computeIfAbsent(name, JobEntry::new);
		entry.own = JobRelation.JOB_RELATION_OWNS;
		this.ownListChanged = true;
		this.compositionChanged = true;
		// a bean that is created again continues under the same token
		if (entry.ownToken != token) {
			entry.ownToken = token;
			entry.ownEpoch = Math.max(token, entry.standing.getEpoch() + 1);
			entry.ownRuns = 0;
			entry.frequent = false;
			entry.standing = entry.standing.toBuilder().setEpoch(entry.ownEpoch).setRevision(0).build();
		}
		send(entry, this.version, true);
	}

	/** Records that all runs of this member have ended, and that it is not the owner. */
	void disown(String name, JobRelation relation) {
		JobEntry entry = this.entries.get(name);
		if (entry != null && entry.own != relation) {
			if (entry.own == JobRelation.JOB_RELATION_OWNS) {
				send(entry, this.version, true);
			}
			entry.own = relation;
			this.compositionChanged = true;
			this.ownListChanged = true;
			sendUnlessListed(entry);
		}
	}

	/**
	 * Records the next run. That of a member other than the owner is only a first guess.
	 */
	void plan(String name, String schedule, @Nullable Instant nextRun, boolean paused, Instant now) {
		JobEntry entry = this.entries.get(name);
		if (entry == null) {
			return;
		}
		boolean owns = entry.own == JobRelation.JOB_RELATION_OWNS;
		if (entry.standing.getEpoch() == (owns ? entry.ownEpoch : 0)) {
			boolean routine = entry.frequent && paused == entry.standing.getPaused()
					&& schedule.equals(entry.standing.getSchedule());
			entry.standing = JobStanding.newBuilder(entry.standing)
				.setRevision(owns ? entry.standing.getRevision() + 1 : 0)
				.setWritten(now.toEpochMilli())
				.setSchedule(schedule)
				.setNextRun((nextRun != null) ? nextRun.toEpochMilli() : 0)
				.setPaused(paused)
				.build();
			if (owns) {
				send(entry, this.version, !routine);
			}
			else {
				sendUnlessListed(entry);
			}
		}
	}

	/** Adds a run of this member. A skip replaces one before it that has its reason. */
	void add(String name, JobRunState.Builder run) {
		JobEntry entry = this.entries.get(name);
		if (entry == null) {
			return;
		}
		JobRunState last = entry.lastRun();
		boolean continues = last != null && last.getEpoch() == entry.ownEpoch
				&& run.getOutcome() == JobOutcome.JOB_OUTCOME_SKIPPED && last.getOutcome() == run.getOutcome()
				&& last.getDetail().equals(run.getDetail());
		entry.frequent = last != null && entry.ownRuns >= PROMPT_RUNS && !run.getManual()
				&& run.getDue() - last.getDue() < FREQUENT_MS;
		put(entry,
				run.setEpoch(entry.ownEpoch)
					.setNumber(continues ? entry.ownRuns : ++entry.ownRuns)
					.setHost(this.state.self().address().host())
					.setPort(this.state.self().address().port()));
	}

	/** Changes the last run that this member has added. */
	void amend(String name, UnaryOperator<JobRunState.Builder> change) {
		JobEntry entry = this.entries.get(name);
		if (entry != null && entry.ownRun != null) {
			put(entry, change.apply(entry.ownRun.toBuilder()));
		}
	}

	private void put(JobEntry entry, JobRunState.Builder run) {
		boolean routine = run.getDetail().isEmpty() || run.getOutcome() == JobOutcome.JOB_OUTCOME_SKIPPED;
		send(entry, this.version, !(entry.frequent && routine));
		entry.ownRun = run.setRevision(++this.version).build();
		entry.put(entry.ownRun, this.version);
	}

	/** Records a checkpoint of this member that the leader has confirmed. */
	void saveCheckpoint(String singleton, long token, String text) {
		this.checkpoints.write(singleton, token, text);
		boolean urgent = this.entries.values()
			.stream()
			.noneMatch((entry) -> entry.frequent && entry.ownDescription.getSingleton().equals(singleton));
		this.pending.values().forEach((peer) -> peer.addCheckpoint(singleton, urgent));
	}

	Optional<JobCheckpoint> checkpoint(String singleton) {
		return Optional.ofNullable(this.checkpoints.get(singleton));
	}

	/** Returns whether routine changes wait. */
	boolean defersChanges() {
		return this.pending.values().stream().anyMatch((peer) -> !peer.urgent && !peer.isEmpty());
	}

	/** Makes the members {@link #receivers} of the routine changes so far. */
	void hurry() {
		this.pending.values().forEach((peer) -> peer.urgent = !peer.isEmpty());
	}

	/** Returns the members that this one has something to tell now. */
	List<NodeId> receivers() {
		return this.pending.entrySet()
			.stream()
			.filter((peer) -> peer.getValue().urgent)
			.map(Map.Entry::getKey)
			.toList();
	}

	/** Takes the next updates for a member. Call {@link #onFailed} if they get lost. */
	Batch take(NodeId to) {
		Map<String, Long> taken = new HashMap<>();
		JobUpdates.Builder updates = JobUpdates.newBuilder();
		int bytes = 0;
		Pending peer = this.pending.getOrDefault(to, new Pending());
		Iterator<Map.Entry<String, Long>> jobs = peer.jobs.entrySet().iterator();
		while (jobs.hasNext() && bytes < MAX_BATCH_BYTES) {
			Map.Entry<String, Long> job = jobs.next();
			JobEntry entry = this.entries.get(job.getKey());
			if (entry != null) {
				JobUpdate update = entry.update(job.getValue());
				updates.addUpdates(update);
				bytes += update.getSerializedSize();
				taken.put(job.getKey(), job.getValue());
			}
			jobs.remove();
		}
		Iterator<String> singletons = peer.checkpoints.iterator();
		// with room of their own, as frequent jobs can fill each batch
		for (bytes = 0; singletons.hasNext() && bytes < MAX_BATCH_BYTES; singletons.remove()) {
			JobCheckpoint checkpoint = this.checkpoints.get(singletons.next());
			if (checkpoint != null) {
				updates.addCheckpoints(checkpoint);
				bytes += checkpoint.getSerializedSize();
			}
		}
		peer.urgent &= !peer.isEmpty();
		return new Batch(to, updates.build(), taken);
	}

	void onFailed(Batch batch) {
		Pending peer = this.pending.get(batch.to());
		if (peer != null) {
			batch.versions().forEach((name, after) -> peer.add(name, after, true));
			batch.updates().getCheckpointsList().forEach((copy) -> peer.addCheckpoint(copy.getSingleton(), true));
		}
	}

	void onUpdates(NodeId from, JobUpdates updates) {
		this.participants.add(from);
		updates.getCheckpointsList().forEach(this.checkpoints::merge);
		for (JobUpdate update : updates.getUpdatesList()) {
			this.compositionChanged |= !this.entries.containsKey(update.getName());
			JobEntry entry = this.entries.computeIfAbsent(update.getName(), JobEntry::new);
			boolean had = entry.others.containsKey(from);
			entry.merge(from, update);
			JobList list = this.lists.of(from);
			if (list != null) {
				entry.relate(from, list.relation(entry.name));
			}
			this.compositionChanged |= had != entry.others.containsKey(from);
		}
	}

	/** Drops the jobs that no member has had for long. */
	void prune(Instant now) {
		Set<String> dropped = new HashSet<>(singletons().keySet());
		this.entries.values().removeIf((entry) -> {
			Instant absentSince = (entry.absentSince != null) ? entry.absentSince : now;
			entry.absentSince = relations(entry).isEmpty() ? absentSince : null;
			return entry.absentSince != null && now.isAfter(absentSince.plus(MIN_ABSENCE))
					&& now.isAfter(Instant.ofEpochMilli(entry.standing.getWritten()).plus(RETENTION));
		});
		dropped.removeAll(singletons().keySet());
		dropped.forEach(this.checkpoints::remove);
	}

	/** Returns the members that have a job. */
	private Map<NodeId, JobRelation> relations(JobEntry entry) {
		Map<NodeId, JobRelation> relations = new TreeMap<>();
		for (Member member : this.state.members()) {
			JobRelation relation = entry.others.get(member.id());
			if (relation != null) {
				relations.put(member.id(), relation);
			}
		}
		if (entry.own != JobRelation.JOB_RELATION_NONE) {
			relations.put(this.state.self(), entry.own);
		}
		return relations;
	}

	/** Returns the owner. A failed one may not have been removed yet. */
	@Nullable NodeId owner(String name) {
		JobEntry entry = this.entries.get(name);
		if (entry == null) {
			return null;
		}
		return relations(entry).entrySet()
			.stream()
			.filter((relation) -> relation.getValue() == JobRelation.JOB_RELATION_OWNS)
			.map(Map.Entry::getKey)
			.filter((member) -> epochOf(entry, member) >= entry.standing.getEpoch())
			.findFirst()
			.orElse(null);
	}

	/**
	 * Returns the next member that can run a job, in a circle. There is none during a run
	 * of its singleton, because a move holds up all other jobs until that run ends.
	 */
	Optional<NodeAddress> successor(String name) {
		JobEntry job = Objects.requireNonNull(this.entries.get(name));
		return this.state.members()
			.stream()
			.filter((member) -> member.status() == MemberStatus.UP && member.reachable() && !member.isStandby())
			.map(Member::id)
			.filter((id) -> job.others.get(id) == JobRelation.JOB_RELATION_CAN_RUN)
			.min(Comparator.comparing((NodeId id) -> id.compareTo(this.state.self()) < 0).thenComparing((id) -> id))
			.filter((
					id) -> this.entries.values()
						.stream()
						.noneMatch((entry) -> entry.ownRun != null
								&& entry.ownRun.getOutcome() == JobOutcome.JOB_OUTCOME_RUNNING
								&& entry.description.getSingleton().equals(job.description.getSingleton())))
			.map(NodeId::address);
	}

	private long epochOf(JobEntry entry, NodeId member) {
		return member.equals(this.state.self()) ? entry.ownEpoch : entry.epochs.getOrDefault(member, 0L);
	}

	/** Returns the names of the jobs to show, sorted. */
	List<String> names() {
		return this.entries.values().stream().filter(this::isShown).map((entry) -> entry.name).toList();
	}

	private boolean isShown(JobEntry entry) {
		return entry.lastRun() != null || !relations(entry).isEmpty();
	}

	@Nullable JobStatus status(String name, Instant now) {
		JobEntry entry = this.entries.get(name);
		if (entry == null || !isShown(entry)) {
			return null;
		}
		NodeId owner = owner(name);
		List<RunReport> runs = entry.reports((owner != null) ? owner.address() : null);
		State state = state(entry, owner, runs);
		Instant nextRun = (state != State.REMOVED && entry.standing.getNextRun() != 0)
				? Instant.ofEpochMilli(entry.standing.getNextRun()) : null;
		boolean paused = entry.standing.getPaused();
		return new JobStatus(name, entry.description.getSingleton(), entry.description.getRole(),
				entry.standing.getSchedule(), state, paused,
				!paused && nextRun != null && now.isAfter(nextRun.plus(OVERDUE)),
				(owner != null) ? owner.address() : null, nextRun, runs);
	}

	private State state(JobEntry entry, @Nullable NodeId owner, List<RunReport> runs) {
		if (owner != null) {
			return runs.stream().anyMatch((run) -> run.outcome() == Outcome.RUNNING) ? State.RUNNING : State.IDLE;
		}
		Map<NodeId, JobRelation> relations = relations(entry);
		if (relations.values().stream().anyMatch((relation) -> relation != JobRelation.JOB_RELATION_HAS)) {
			return State.NO_OWNER;
		}
		return relations.isEmpty() ? State.REMOVED : State.NO_MEMBER;
	}

	/**
	 * Returns, for each singleton, the last member that had it, and whether one still
	 * has.
	 */
	Map<String, Presence> singletons() {
		Map<String, Presence> singletons = new HashMap<>();
		for (JobEntry entry : this.entries.values()) {
			singletons.merge(entry.description.getSingleton(),
					new Presence(entry.description, !relations(entry).isEmpty()), Presence::merge);
		}
		return singletons;
	}

	/**
	 * Returns the jobs that a command means: one, or those of a method or a singleton.
	 */
	List<JobStatus> find(String name, Instant now) {
		List<JobStatus> found = new ArrayList<>();
		for (JobEntry entry : this.entries.values()) {
			boolean meant = entry.name.equals(name) || entry.name.startsWith(name + "[")
					|| entry.description.getSingleton().equals(name);
			JobStatus status = meant ? status(entry.name, now) : null;
			if (status != null) {
				found.add(status);
			}
		}
		return found;
	}

	/** What another member has yet to get. */
	private static final class Pending {

		/** The jobs, each with the last version that the member has. */
		private final Map<String, Long> jobs = new LinkedHashMap<>();

		/** The names of singletons. */
		private final Set<String> checkpoints = new HashSet<>();

		private boolean urgent;

		private void add(String job, long after, boolean urgent) {
			this.jobs.merge(job, after, Math::min);
			this.urgent |= urgent;
		}

		private void addCheckpoint(String singleton, boolean urgent) {
			this.checkpoints.add(singleton);
			this.urgent |= urgent;
		}

		private boolean isEmpty() {
			return this.jobs.isEmpty() && this.checkpoints.isEmpty();
		}

	}

	/** Updates on their way to a member, and the versions that it had before. */
	record Batch(NodeId to, JobUpdates updates, Map<String, Long> versions) {
	}

	record Presence(JobDescription description, boolean present) {

		Presence merge(Presence other) {
			boolean later = other.description.getMemberStarted() > this.description.getMemberStarted();
			return new Presence(later ? other.description : this.description, this.present || other.present);
		}

	}

}
