package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.JobBoard.Batch;
import io.clusterboot.internal.jobs.JobStatus.State;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.jobs.v1.JobDescription;
import io.clusterboot.internal.jobs.v1.JobOutcome;
import io.clusterboot.internal.jobs.v1.JobRelation;
import io.clusterboot.internal.jobs.v1.JobRunState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests several {@link JobBoard}s on a simulated network.
 */
class JobBoardTests {

	private static final String JOB = "invoices";

	private final Map<NodeId, JobBoard> boards = new LinkedHashMap<>();

	private final List<Member> members = new ArrayList<>();

	private Instant now = Instant.parse("2026-12-20T12:00:00Z");

	private int intervalSeconds = 60;

	private int joined;

	private long token;

	private int listsAskedFor;

	@Test
	void aMemberWithoutTheJobKnowsItsOwnerItsNextRunAndTheLastTwentyRuns() {
		NodeId owner = join(JobRelation.JOB_RELATION_CAN_RUN);
		own(owner);
		IntStream.range(0, 25).forEach((i) -> run(owner));
		NodeId other = join(JobRelation.JOB_RELATION_NONE);
		deliver();
		JobStatus job = status(other);
		assertThat(job.owner()).isEqualTo(owner.address());
		assertThat(job.nextRun()).isEqualTo(this.now.plusSeconds(60));
		assertThat(job.runs()).hasSize(20).first().extracting(RunReport::due).isEqualTo(this.now);
	}

	@Test
	void theRunOfAFailedOwnerIsInterruptedAndReachesTheMembersThatMissedIt() {
		NodeId first = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId second = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId owner = join(JobRelation.JOB_RELATION_CAN_RUN);
		own(owner);
		deliver();
		start(owner);
		this.boards.get(first).onUpdates(owner, this.boards.get(owner).take(first).updates());
		assertThat(status(first).state()).isEqualTo(State.RUNNING);
		remove(owner);
		deliver();
		assertThat(status(second).state()).isEqualTo(State.NO_OWNER);
		assertThat(status(second).runs()).extracting(RunReport::outcome).containsExactly(Outcome.INTERRUPTED);
	}

	@Test
	void aNewOwnerCountsBeforeTheFailedOneIsRemovedAndWithALowerToken() {
		NodeId failed = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId next = join(JobRelation.JOB_RELATION_CAN_RUN);
		this.token = 1000;
		own(failed);
		start(failed);
		deliver();
		this.token = 0;
		own(next);
		run(next);
		assertThat(status(next).owner()).isEqualTo(next.address());
		assertThat(status(next).runs()).extracting(RunReport::outcome)
			.containsExactly(Outcome.SUCCEEDED, Outcome.INTERRUPTED);
	}

	@Test
	void aJobIsOverdueAMinuteAfterItsTime() {
		NodeId owner = join(JobRelation.JOB_RELATION_CAN_RUN);
		own(owner);
		run(owner);
		this.now = this.now.plusSeconds(120);
		assertThat(status(owner).overdue()).isFalse();
		this.now = this.now.plusSeconds(1);
		this.boards.get(owner).disown(JOB, JobRelation.JOB_RELATION_CAN_RUN);
		assertThat(status(owner).overdue()).isTrue();
	}

	@Test
	void aJobHasNoMemberUntilOneCanRunIt() {
		NodeId without = join(JobRelation.JOB_RELATION_HAS);
		assertThat(status(without).state()).isEqualTo(State.NO_MEMBER);
		join(JobRelation.JOB_RELATION_CAN_RUN);
		deliver();
		assertThat(status(without).state()).isEqualTo(State.NO_OWNER);
	}

	@Test
	void aJobThatNoMemberHasIsShownForAWeek() {
		NodeId seed = join(JobRelation.JOB_RELATION_NONE);
		NodeId owner = join(JobRelation.JOB_RELATION_CAN_RUN);
		own(owner);
		run(owner);
		deliver();
		remove(owner);
		for (int day = 0; day <= 7; day++) {
			this.boards.get(seed).prune(this.now.plus(Duration.ofDays(day)));
			assertThat(status(seed).state()).isEqualTo(State.REMOVED);
		}
		this.boards.get(seed).prune(this.now.plus(Duration.ofDays(8)));
		assertThat(this.boards.get(seed).names()).isEmpty();
	}

	@Test
	void skipsForOneReasonDoNotPushTheRunsOut() {
		NodeId owner = join(JobRelation.JOB_RELATION_CAN_RUN);
		own(owner);
		run(owner);
		IntStream.range(0, 100)
			.forEach((i) -> this.boards.get(owner)
				.add(JOB,
						JobRunState.newBuilder()
							.setDue(i)
							.setOutcome(JobOutcome.JOB_OUTCOME_SKIPPED)
							.setDetail("paused")));
		assertThat(status(owner).runs()).extracting(RunReport::due).containsExactly(Instant.ofEpochMilli(99), this.now);
	}

	@Test
	void replicasKnowEachOthersJobsWithoutAMessageAlsoWhileTheyStop() {
		NodeId first = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId second = join(JobRelation.JOB_RELATION_CAN_RUN);
		exchangeLists();
		assertThat(this.boards.get(first).successor(JOB)).contains(second.address());
		this.boards.get(second).disown(JOB, JobRelation.JOB_RELATION_HAS);
		exchangeLists();
		assertThat(this.boards.get(first).successor(JOB)).isEmpty();
		assertThat(this.boards.values()).allMatch((board) -> board.receivers().isEmpty());
		assertThat(this.listsAskedFor).isZero();
	}

	@Test
	void aMemberAsksOnceForAListThatSeveralOthersHave() {
		NodeId other = join(JobRelation.JOB_RELATION_NONE);
		IntStream.range(0, 3).forEach((i) -> join(JobRelation.JOB_RELATION_CAN_RUN));
		exchangeLists();
		assertThat(status(other).state()).isEqualTo(State.NO_OWNER);
		assertThat(this.listsAskedFor).isOne();
	}

	@Test
	void jobsAreSentToAllIfTheirListIsTooLarge() {
		NodeId member = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId replica = join(JobRelation.JOB_RELATION_CAN_RUN);
		this.boards.get(member).stopListing();
		NodeId later = join(JobRelation.JOB_RELATION_NONE);
		assertThat(this.boards.get(member).receivers()).containsExactlyInAnyOrder(replica, later);
		deliver();
		assertThat(this.members.get(0).metadata()).isEmpty();
		assertThat(this.boards.get(replica).successor(JOB)).contains(member.address());
	}

	@Test
	void aMemberWithoutAnyEntryInItsMetadataReportsAndReceivesRuns() {
		NodeId other = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId full = join(JobRelation.JOB_RELATION_CAN_RUN);
		this.boards.get(full).stopListing();
		Instant first = run(own(full));
		deliver();
		assertThat(status(other).owner()).isEqualTo(full.address());
		this.boards.get(full).disown(JOB, JobRelation.JOB_RELATION_CAN_RUN);
		Instant second = run(own(other));
		deliver();
		assertThat(status(full).runs()).extracting(RunReport::due).containsExactly(second, first);
	}

	@Test
	void theRoutineRunsOfAFrequentJobShareAMessageButAFailureDoesNotWait() {
		NodeId other = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId owner = own(join(JobRelation.JOB_RELATION_CAN_RUN));
		JobBoard board = this.boards.get(owner);
		this.intervalSeconds = 1;
		IntStream.range(0, 4).forEach((i) -> run(owner));
		deliver();
		run(owner);
		board.saveCheckpoint(JOB, this.token, "routine");
		assertThat(board.receivers()).isEmpty();
		assertThat(board.defersChanges()).isTrue();
		board.hurry();
		deliver();
		assertThat(status(other)).isEqualTo(status(owner));
		assertThat(this.boards.get(other).checkpoint(JOB)).isPresent();
		start(owner);
		board.amend(JOB, (run) -> run.setOutcome(JobOutcome.JOB_OUTCOME_FAILED).setDetail("no connection"));
		assertThat(board.receivers()).containsExactly(other);
	}

	@Test
	void membersWithoutJobsSendNothing() {
		NodeId first = join(JobRelation.JOB_RELATION_NONE);
		join(JobRelation.JOB_RELATION_NONE);
		assertThat(this.boards.get(first).receivers()).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void allMembersEndWithTheWholeHistoryDespiteLostMessagesAndReplacedMembers() {
		for (int seed = 0; seed < 100; seed++) {
			Random random = new Random(seed);
			List.copyOf(this.boards.keySet()).forEach(this::remove);
			IntStream.range(0, 4).forEach((i) -> joinWithOrWithoutList(random));
			List<Instant> runs = new ArrayList<>();
			NodeId owner = own(any(random));
			for (int step = 0; step < 60; step++) {
				int choice = random.nextInt(10);
				if (choice < 3) {
					runs.add(0, run(owner));
				}
				else if (choice == 3) {
					joinWithOrWithoutList(random);
					NodeId leaving = any(random);
					deliver();
					remove(leaving);
					owner = leaving.equals(owner) ? own(any(random)) : owner;
				}
				else {
					send(any(random), random.nextBoolean(), random.nextBoolean());
				}
			}
			deliver();
			for (NodeId member : this.boards.keySet()) {
				assertThat(status(member)).as("seed %d", seed).isEqualTo(status(owner));
			}
			assertThat(status(owner).runs()).extracting(RunReport::due)
				.isEqualTo(runs.subList(0, Math.min(20, runs.size())));
		}
	}

	@Test
	void theLastCheckpointOutlivesAllMembersThatHaveSeenItsOwner() {
		NodeId former = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId owner = join(JobRelation.JOB_RELATION_CAN_RUN);
		NodeId other = join(JobRelation.JOB_RELATION_NONE);
		this.boards.get(owner).saveCheckpoint(JOB, 20, "first");
		deliver();
		this.boards.get(owner).saveCheckpoint(JOB, 20, "last");
		send(owner, false, false);
		this.boards.get(former).saveCheckpoint(JOB, 10, "late");
		deliver();
		remove(former);
		remove(owner);
		NodeId next = join(JobRelation.JOB_RELATION_NONE);
		deliver();
		remove(other);
		JobBoard board = this.boards.get(next);
		assertThat(board.checkpoint(JOB).orElseThrow().getText()).isEqualTo("last");
		board.prune(this.now);
		board.prune(this.now.plus(Duration.ofDays(8)));
		assertThat(board.checkpoint(JOB)).as("dropped with its jobs").isEmpty();
	}

	private void joinWithOrWithoutList(Random random) {
		NodeId member = join(JobRelation.JOB_RELATION_CAN_RUN);
		if (random.nextBoolean()) {
			this.boards.get(member).stopListing();
		}
	}

	private NodeId any(Random random) {
		return this.members.get(random.nextInt(this.members.size())).id();
	}

	private NodeId join(JobRelation relation) {
		NodeId id = new NodeId(new NodeAddress("127.0.0.1", 7000 + ++this.joined), 1);
		this.members.add(Member.builder(id).upNumber(this.joined).build());
		JobBoard board = new JobBoard(ClusterState.outside("shop", id, 0, List.of()));
		this.boards.put(id, board);
		if (relation != JobRelation.JOB_RELATION_NONE) {
			board.declare(JOB, relation, JobDescription.newBuilder().setSingleton(JOB).build());
		}
		publish();
		return id;
	}

	private void remove(NodeId id) {
		this.members.removeIf((member) -> member.id().equals(id));
		this.boards.remove(id);
		publish();
	}

	private void publish() {
		this.boards.forEach((id, board) -> board
			.onState(ClusterState.builder("shop", id).members(List.copyOf(this.members)).build()));
	}

	private NodeId own(NodeId member) {
		this.boards.get(member).own(JOB, this.token += 10);
		return member;
	}

	private void start(NodeId owner) {
		this.now = this.now.plusSeconds(this.intervalSeconds);
		this.boards.get(owner).add(JOB, JobRunState.newBuilder().setDue(this.now.toEpochMilli()));
	}

	private Instant run(NodeId owner) {
		start(owner);
		this.boards.get(owner).amend(JOB, (run) -> run.setOutcome(JobOutcome.JOB_OUTCOME_SUCCEEDED));
		this.boards.get(owner).plan(JOB, "each minute", this.now.plusSeconds(60), false, this.now);
		return this.now;
	}

	private void exchangeLists() {
		this.members.replaceAll((member) -> this.boards.get(member.id())
			.unpublishedList()
			.map((list) -> member.toBuilder().metadata(Map.of(JobList.KEY, list)).build())
			.orElse(member));
		publish();
		this.boards.values().forEach((board) -> board.missingLists().values().forEach((member) -> {
			this.listsAskedFor++;
			board.onList(this.boards.get(member).ownJobs());
		}));
	}

	private void deliver() {
		exchangeLists();
		this.boards.keySet().forEach((member) -> send(member, true, true));
	}

	private void send(NodeId from, boolean arrives, boolean answered) {
		JobBoard board = this.boards.get(from);
		for (NodeId to : board.receivers()) {
			Batch batch = board.take(to);
			if (arrives) {
				this.boards.get(to).onUpdates(from, batch.updates());
			}
			if (!arrives || !answered) {
				board.onFailed(batch);
			}
		}
	}

	private JobStatus status(NodeId member) {
		return this.boards.get(member).status(JOB, this.now);
	}

}
