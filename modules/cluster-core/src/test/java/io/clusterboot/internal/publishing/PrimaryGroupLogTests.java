package io.clusterboot.internal.publishing;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Group;
import io.clusterboot.GroupSettings;
import io.clusterboot.LoggedLines;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.internal.time.Lateness;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PrimaryGroupLog}.
 */
class PrimaryGroupLogTests {

	private static final String SCALE_DOWN = ". Before you scale down, shorten clusterboot.seed-nodes on all members, "
			+ "or set clusterboot.quorum.mode=witness";

	private static final NodeAddress A = new NodeAddress("10.0.0.1", 7946);

	private static final NodeAddress B = new NodeAddress("10.0.0.2", 7946);

	private static final NodeAddress C = new NodeAddress("10.0.0.3", 7946);

	private static final Instant START = Instant.parse("2026-03-01T10:42:00Z");

	@RegisterExtension
	private final LoggedLines lines = new LoggedLines(PrimaryGroupLogTests.class);

	private final List<Task> tasks = new ArrayList<>();

	private final ManualClock clock = new ManualClock();

	private final Lateness lateness = new Lateness();

	private final PrimaryGroupLog log = new PrimaryGroupLog(this.lines.logger(), this.clock,
			(delay, task) -> this.tasks.add(new Task(this.clock.now.plus(delay), task)), this.lateness);

	@Test
	void theLossOfThePrimaryGroupIsLoggedWithMissingVotersAndTheTimeOfTheTakeOver() {
		show(true, here(A), here(B), here(C));
		show(false, silent(A, 600), silent(B, 600), here(C));
		show(false, refuses(A, 30), silent(B, 600), here(C));
		assertThat(read()).isEmpty();
		passes(4);
		assertThat(read())
			.containsExactly("WARN No longer in the primary group: 1 of 3 seed nodes is in this group. This member "
					+ "continues to serve, without a leader. 10.0.0.1:7946 refuses connections, 10.0.0.2:7946 does "
					+ "not answer. " + "This group takes over at 10:52:00, but jobs and locks keep waiting unless "
					+ "clusterboot.quorum.keys-after-expiry is true. Start the missing seed nodes or, if they have "
					+ "certainly ended, use take-over" + SCALE_DOWN);
		passes(8);
		show(true, here(A), silent(B, 600), here(C));
		assertThat(read())
			.containsExactly("INFO In the primary group again after 12 s: 2 of 3 seed nodes are in this group");
	}

	@Test
	void aDrainedSeedNodeThatStillRunsIsToBeRestarted() {
		show(true, here(A), here(B), here(C));
		Voter drained = new Voter(A, Voter.State.VOTES_ELSEWHERE, this.clock.now, null);
		show(false, drained, silent(B, 600), here(C));
		passes(4);
		assertThat(read()).singleElement()
			.asString()
			.contains("10.0.0.1:7946 answers, but is not a member of this group (restart it if it has left)");
	}

	@Test
	void lateVotesAreNotBlamedOnSeedNodesAndALateNodeSaysSo() {
		show(true, here(A), here(B), here(C));
		show(false, here(A), here(B), here(C));
		this.lateness.add(3000, 0);
		passes(4);
		assertThat(read()).singleElement()
			.asString()
			.startsWith("WARN No longer in the primary group: all seed nodes are members, but their votes have not "
					+ "reached a leader in time.")
			.contains("This process was itself up to 3000 ms late");
	}

	@Test
	void aShortLossDuringAChangeOfLeaderIsNotLogged() {
		show(true, here(A), here(B), here(C));
		show(false, silent(A, 600), here(B), here(C));
		passes(1);
		show(true, silent(A, 600), here(B), here(C));
		passes(3600);
		assertThat(read()).isEmpty();
	}

	@Test
	void theVoteOfTheWitnessIsLogged() {
		GroupSettings settings = settings(10, QuorumMode.WITNESS, A, B);
		show(new Group(true, List.of(here(A), here(B)), settings, Map.of()));
		show(new Group(false, List.of(here(A), silent(B, 600)), settings, Map.of()));
		passes(4);
		assertThat(read()).singleElement()
			.asString()
			.endsWith("This group takes over with the vote of the witness, or when all seed nodes are back");
		show(new Group(true, List.of(here(A), silent(B, 600)), settings, Map.of()));
		assertThat(read())
			.containsExactly("INFO In the primary group again after 4 s: 1 of 2 seed nodes is in this group, and the "
					+ "witness votes for it");
	}

	@Test
	void aClusterThatTakesLongToFormIsLoggedAsAWarning() {
		show(false, here(A), silent(B, 600), silent(C, 600));
		passes(4);
		assertThat(read()).singleElement()
			.asString()
			.startsWith("INFO Not yet in the primary group: 1 of 3 seed nodes");
		passes(30);
		assertThat(read()).singleElement().asString().startsWith("WARN Not yet in the primary group");
		show(true, here(A), here(B), silent(C, 600));
		assertThat(read()).containsExactly("INFO In the primary group after 34 s: 2 of 3 seed nodes are in this group");
	}

	@Test
	void aLastingLossIsLoggedEveryTenMinutesAndWhenItChanges() {
		show(true, here(A), here(B));
		show(false, silent(A, 36_000), here(B));
		passes(4);
		assertThat(read()).hasSize(1);
		passes(590);
		assertThat(read()).isEmpty();
		passes(30);
		assertThat(read()).singleElement().asString().startsWith("WARN Still not in the primary group");
		show(false, refuses(A, 650), here(B));
		passes(30);
		assertThat(read()).singleElement()
			.asString()
			.contains("10.0.0.1:7946 refuses connections. This group takes over at");
	}

	@Test
	void aGroupThatCannotTakeOverLogsWhatToDo() {
		show(true, here(A), here(B));
		show(false, new Voter(A, Voter.State.SILENT, START, null), here(B));
		passes(4);
		assertThat(read()).singleElement()
			.asString()
			.startsWith("WARN ")
			.endsWith("This group does not take over automatically. Start the missing seed nodes or, if they have "
					+ "certainly ended, use take-over" + SCALE_DOWN);
		passes(630);
		assertThat(read()).singleElement().asString().startsWith("ERROR Still not in the primary group");
	}

	@Test
	void aTakeOverFromSilentNodesIsLoggedAsAnError() {
		show(true, here(A), here(B), here(C));
		show(false, silent(A, 600), silent(B, 600), here(C));
		passes(600);
		read();
		show(false, here(C));
		show(true, here(C));
		assertThat(read())
			.containsExactly("ERROR This group takes over: 10.0.0.1:7946 and 10.0.0.2:7946 have been missing "
					+ "for 10 min. If they are still running, two groups have a leader now: stop them, or "
					+ "restore the connection");
	}

	@Test
	void aTakeOverFromANodeThatRefusesConnectionsIsLoggedAsAWarning() {
		show(true, here(A), here(B));
		show(false, refuses(A, 30), here(B));
		passes(30);
		read();
		show(true, here(B));
		assertThat(read()).singleElement()
			.asString()
			.startsWith(
					"WARN This group takes over: 10.0.0.1:7946 has refused connections for 30 s. If it is still running");
	}

	@Test
	void aMissingSeedNodeOnLoopbackIsLoggedAsInformation() {
		NodeAddress self = new NodeAddress("127.0.0.1", 7946);
		NodeAddress other = new NodeAddress("127.0.0.1", 7947);
		show(false, here(self), refuses(other, 0));
		show(true, here(self));
		passes(3600);
		assertThat(read()).containsExactly("INFO This group is the primary one: 127.0.0.1:7947 is not running");
	}

	@Test
	void aSeedNodeOnLoopbackThatNeverJoinedIsLoggedAsInformationEvenIfItWasSilent() {
		NodeAddress self = new NodeAddress("127.0.0.1", 7946);
		NodeAddress other = new NodeAddress("127.0.0.1", 7947);
		show(false, here(self), silent(other, 600));
		show(true, here(self));
		assertThat(read()).containsExactly("INFO This group is the primary one: 127.0.0.1:7947 is not running");
	}

	@Test
	void aTakeOverFromASilentSeedNodeOnLoopbackAfterTenMinutesIsLoggedAsAnError() {
		NodeAddress self = new NodeAddress("127.0.0.1", 7946);
		NodeAddress other = new NodeAddress("127.0.0.1", 7947);
		show(true, here(self), here(other));
		show(false, here(self), silent(other, 600));
		passes(600);
		read();
		show(true, here(self));
		assertThat(read()).singleElement().asString().startsWith("ERROR This group takes over: 127.0.0.1:7947");
	}

	@Test
	void aTakeOverFromASilentSeedNodeOnLoopbackAfterThirtySecondsIsLoggedAsAnError() {
		NodeAddress self = new NodeAddress("127.0.0.1", 7946);
		show(true, here(self), here(new NodeAddress("127.0.0.1", 7947)));
		show(false, here(self), silent(new NodeAddress("127.0.0.1", 7947), 600));
		passes(30);
		read();
		show(true, here(self));
		assertThat(read()).singleElement().asString().startsWith("ERROR This group takes over: 127.0.0.1:7947");
	}

	@Test
	void keysThatWaitAreLoggedAtTheBeginningEveryTenMinutesAndAtTheEnd() {
		String line = "Jobs and locks wait: the leader owes its majority to expired votes, and 10.0.0.1:7946, "
				+ "10.0.0.2:7946 may run the same work in another group. Start the missing seed nodes or, if they "
				+ "have certainly ended, use take-over" + SCALE_DOWN;
		this.log.observe(afterExpiry(true));
		passes(4);
		assertThat(read()).containsExactly("WARN " + line);
		passes(599);
		assertThat(read()).isEmpty();
		passes(1);
		assertThat(read()).containsExactly("ERROR " + line);
		this.log.observe(afterExpiry(false));
		passes(3600);
		assertThat(read()).containsExactly("INFO Jobs and locks no longer wait, after 10 min");
	}

	@Test
	void aShortWaitOfKeysIsNotLogged() {
		this.log.observe(afterExpiry(true));
		passes(1);
		this.log.observe(afterExpiry(false));
		passes(3600);
		assertThat(read()).isEmpty();
	}

	@Test
	void keysWaitUntilTheNodeHasALeaderAgainAfterAMerge() {
		this.log.observe(afterExpiry(true));
		passes(4);
		read();
		this.log.observe(ClusterState.outside("shop", new NodeId(C, 1), 9, List.of()));
		passes(30);
		assertThat(read()).isEmpty();
		assertThat(this.tasks).isEmpty();
		show(true, here(A), here(B), here(C));
		assertThat(read()).containsExactly("INFO Jobs and locks no longer wait, after 34 s");
	}

	@Test
	void aNodeThatHasLeftLogsNothing() {
		show(true, here(A), here(B));
		show(false, silent(A, 600), here(B));
		this.log.observe(ClusterState.outside("shop", new NodeId(C, 1), 9, List.of()));
		passes(3600);
		assertThat(read()).isEmpty();
	}

	@Test
	void differingSettingsAreLoggedWithTheMembersThatStillWantTheOldOnes() {
		GroupSettings before = settings(10, QuorumMode.SEEDS, A, B);
		GroupSettings after = settings(5, QuorumMode.WITNESS, A, B);
		show(new Group(true, List.of(here(A), here(B)), before, Map.of()));
		show(new Group(true, List.of(here(A), here(B)), before, Map.of(A, after)));
		passes(4);
		String line = "INFO 1 of 3 members is configured with clusterboot.failure-detector.observers=5, "
				+ "clusterboot.quorum.mode=witness. This takes effect once all members want the same; the old settings are "
				+ "still wanted by 10.0.0.2:7946 and 10.0.0.3:7946";
		assertThat(read()).containsExactly(line);
		passes(599);
		assertThat(read()).isEmpty();
		passes(1);
		assertThat(read()).containsExactly(line);
		show(new Group(true, List.of(here(A), here(B)), after, Map.of()));
		passes(3600);
		assertThat(read()).containsExactly(
				"INFO All members use new settings: clusterboot.failure-detector.observers=5, clusterboot.quorum.mode=witness");
	}

	@Test
	void aLineNamesUpToTwentyMembersWithOldSettings() {
		List<Member> members = IntStream.rangeClosed(1, 30)
			.mapToObj((number) -> member(new NodeAddress("10.0.0." + number, 7946)))
			.toList();
		show(new Group(true, List.of(here(A)), settings(10, QuorumMode.SEEDS, A),
				Map.of(A, settings(5, QuorumMode.SEEDS, A))), members);
		passes(4);
		assertThat(read()).singleElement().asString().endsWith(", 10.0.0.21:7946 and 9 more");
	}

	@Test
	void noTaskIsScheduledAfterTheNodeHasLeft() {
		show(new Group(false, List.of(here(A), silent(B, 600)), settings(10, QuorumMode.SEEDS, A, B),
				Map.of(A, settings(5, QuorumMode.SEEDS, A, B))));
		passes(4);
		this.log.observe(ClusterState.outside("shop", new NodeId(C, 1), 9, List.of()));
		passes(30);
		assertThat(this.tasks).isEmpty();
	}

	@Test
	void aGroupWithAllSeedNodesButNoLeaderLogsWhereToFindTheCause() {
		show(false, here(A), here(B), here(C));
		passes(4);
		assertThat(read())
			.containsExactly("INFO Not yet in the primary group: 3 of 3 seed nodes are in this group. This member "
					+ "continues to serve, without a leader. The members have not agreed on a leader yet: see blockedBy "
					+ "at /actuator/cluster");
	}

	@Test
	void changedSeedNodesAreLoggedInTheFormatOfTheProperty() {
		show(new Group(true, List.of(), settings(10, QuorumMode.SEEDS, A, B), Map.of()));
		show(new Group(true, List.of(), settings(10, QuorumMode.SEEDS, B, C), Map.of()));
		assertThat(read())
			.containsExactly("INFO All members use new settings: clusterboot.seed-nodes=10.0.0.2:7946,10.0.0.3:7946");
	}

	private static ClusterState afterExpiry(boolean keysWait) {
		return ClusterState.builder("shop", member(C).id())
			.clusterId(new ClusterId(1, 2))
			.leader(member(C).id())
			.expiredVoters(List.of(silent(B, 0), refuses(A, 0)))
			.keysWait(keysWait)
			.build();
	}

	private void show(boolean primary, Voter... voters) {
		show(new Group(primary, List.of(voters), settings(10, QuorumMode.SEEDS, A, B, C), Map.of()));
	}

	private void show(Group group) {
		show(group, List.of(member(A), member(B), member(C)));
	}

	private void show(Group group, List<Member> members) {
		NodeId self = members.get(2).id();
		this.log.observe(ClusterState.builder("shop", self)
			.clusterId(new ClusterId(1, 2))
			.view(1)
			.agreed(true)
			.members(members)
			.leader(group.primary() ? self : null)
			.oldest(self)
			.group(group)
			.build());
	}

	private List<String> read() {
		List<String> read = this.lines.list.stream()
			.map((line) -> line.getLevel() + " " + line.getFormattedMessage())
			.toList();
		this.lines.list.clear();
		return read;
	}

	private void passes(long seconds) {
		Instant end = this.clock.now.plusSeconds(seconds);
		Task next = next(end);
		while (next != null) {
			this.clock.now = next.at();
			this.tasks.remove(next);
			next.action().run();
			next = next(end);
		}
		this.clock.now = end;
	}

	private @Nullable Task next(Instant end) {
		return this.tasks.stream()
			.filter((task) -> !task.at().isAfter(end))
			.min(Comparator.comparing(Task::at))
			.orElse(null);
	}

	private static Member member(NodeAddress address) {
		return Member.builder(new NodeId(address, 1)).upNumber(1).build();
	}

	private static GroupSettings settings(int observers, QuorumMode mode, NodeAddress... seedNodes) {
		return new GroupSettings(observers, mode, List.of(seedNodes));
	}

	private static Voter here(NodeAddress address) {
		return new Voter(address, Voter.State.VOTES_HERE, null, null);
	}

	private static Voter silent(NodeAddress address, int expiresAfter) {
		return new Voter(address, Voter.State.SILENT, START, START.plusSeconds(expiresAfter));
	}

	private static Voter refuses(NodeAddress address, int expiresAfter) {
		return new Voter(address, Voter.State.REFUSES, START, START.plusSeconds(expiresAfter));
	}

	private record Task(Instant at, Runnable action) {

	}

	private static final class ManualClock extends Clock {

		private Instant now = START;

		@Override
		public Instant instant() {
			return this.now;
		}

		@Override
		public ZoneId getZone() {
			return ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(ZoneId zone) {
			throw new UnsupportedOperationException();
		}

	}

}
