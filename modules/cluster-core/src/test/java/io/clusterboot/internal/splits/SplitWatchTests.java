package io.clusterboot.internal.splits;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.Group;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Voter;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.joining.SignsOfLife;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import io.clusterboot.internal.time.Lateness;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SplitWatch}.
 */
class SplitWatchTests {

	private static final NodeAddress NODE = new NodeAddress("127.0.0.1", 1);

	private static final NodeId SELF = new NodeId(NODE, 1);

	private static final NodeAddress OTHER = new NodeAddress("10.0.0.2", 1);

	private final AtomicLong clock = new AtomicLong();

	private final Lateness lateness = new Lateness();

	private ClusterState state = ClusterState.outside("shop", SELF, 0, List.of());

	private final SplitWatch watch = new SplitWatch(List.of(), () -> this.state, this.clock::get, Runnable::run,
			new Timing(ClusterSettings.builder().build(), this.lateness));

	@Test
	void aProcessThatIsLateRaisesNoAlarmForItsTimeoutsAndNamesItselfAsTheCause() {
		this.watch.start(true);
		for (int renewal = 0; renewal < 3; renewal++) {
			this.clock.addAndGet(10_000);
			this.lateness.add(2000, this.clock.get());
			renewRowAndTimeOut();
			assertThat(this.watch.problems()).isEmpty();
		}
		this.lateness.add(0, this.clock.addAndGet(20_000));
		renewRowAndTimeOut();
		assertThat(this.watch.problems()).singleElement().asString().contains("check the firewall");
		this.lateness.add(2000, this.clock.get());
		assertThat(this.watch.problems()).singleElement()
			.asString()
			.contains("2000 ms late")
			.doesNotContain("firewall");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aLostMemberThatIsMuteIsASplitUnlessThisProcessIsLate(boolean late) {
		this.watch.start(true);
		isAloneWith(Member.builder(new NodeId(OTHER, 1)).build());
		assertThat(this.watch.isWhole()).isTrue();
		leadWithVoters(OTHER);
		this.watch.onLookup(List.of(OTHER), null, 0, true);
		this.lateness.add(late ? 2000 : 0, this.clock.addAndGet(10_000));
		this.watch.onFailure(OTHER, new Input.CallFailed(1, Disconnect.MUTE, "mute"));
		assertThat(this.watch.problems()).hasSize(late ? 0 : 1).allMatch((split) -> split.message().contains("proxy"));
	}

	@Test
	void aNodeWithAnotherSecretIsNotCalledASplit() {
		this.watch.start(true);
		leadWithVoters(OTHER);
		for (int round = 0; round < 10; round++) {
			this.watch.onLookup(List.of(OTHER), null, this.clock.addAndGet(3000), true);
			this.watch.onFailure(OTHER, new Input.CallFailed(1, Disconnect.OTHER_SECRET, "the secret differs"));
		}
		assertThat(this.watch.problems()).singleElement()
			.extracting((problem) -> problem.message())
			.asString()
			.startsWith("A node with another secret is running: 10.0.0.2:1 is not accepted (the secret differs)")
			.contains("clusterboot.security.secret")
			.doesNotContain("split", "firewall");
	}

	/** The calls to a frozen process fail in the order of the first row. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			127.0.0.1 | SLOW MUTE UNREACHABLE UNREACHABLE | false
			127.0.0.1 | SLOW UNREACHABLE                  | true
			10.0.0.2  | SLOW MUTE UNREACHABLE UNREACHABLE | true
			""")
	void aFrozenSeedNodeOnThisMachineIsNoSplit(String host, String failures, boolean split) {
		NodeAddress seed = new NodeAddress(host, 7948);
		this.watch.start(true);
		isAloneWith(Member.builder(new NodeId(seed, 1)).build());
		assertThat(this.watch.isWhole()).isTrue();
		leadWithVoters(seed);
		boolean reported = false;
		for (int round = 0; round < 15; round++) {
			for (String failure : failures.split(" ", -1)) {
				this.watch.onLookup(List.of(seed), null, this.clock.addAndGet(3000), true);
				this.watch.onFailure(seed, new Input.CallFailed(1, Disconnect.valueOf(failure), "no answer"));
				reported |= !this.watch.problems().isEmpty();
			}
		}
		assertThat(reported).isEqualTo(split);
		assertThat(this.watch.isWhole()).as("caches rely on its evictions").isFalse();
	}

	@Test
	void aNodeIsNotReadyWhileItWaitsForALeaseWhoseHolderIsLate() {
		this.watch.start(true);
		for (int second = 0; second < 20; second++) {
			this.clock.set(1000L * second);
			this.watch.onLease(new Reading("r" + Math.min(second, 1), OTHER + "#1", 1, 1, List.of(),
					Duration.ofSeconds(3 - second), Duration.ofMinutes(1), 0, false));
			SignsOfLife signs = this.watch.onLookup(List.of(), List.of(), this.clock.get(), true);
			assertThat(this.watch.notReadyBecause().isEmpty()).as("ready at %d s", second)
				.isEqualTo(signs.leaseHolders().isEmpty())
				.isEqualTo(second > 10);
		}
	}

	@Test
	void aNodeIsNotReadyWhileItJoinsASlowMember() {
		this.watch.start(true);
		this.watch.onLookup(List.of(OTHER), null, 0, true);
		NodeId member = new NodeId(OTHER, 1);
		this.watch.onAnswer(OTHER,
				new Response.Clustered(new GroupSummary(new ClusterId(1, 1), true, true, 2, member), member, false));
		assertThat(this.watch.notReadyBecause()).isPresent();
		this.clock.set(60_000);
		this.watch.onFailure(OTHER, new Input.CallFailed(1, Disconnect.SLOW, "slow"));
		assertThat(this.watch.notReadyBecause()).isPresent();
		this.watch.onFailure(OTHER, new Input.CallFailed(2, Disconnect.MUTE, "mute"));
		assertThat(this.watch.notReadyBecause()).isPresent();
		this.watch.onFailure(OTHER, new Input.CallFailed(3, Disconnect.REFUSED, "refused"));
		assertThat(this.watch.notReadyBecause()).as("the member has crashed").isEmpty();
	}

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			first lookup ends | complete | ready
			0                 | true     | 0
			25                | true     | 25
			0                 | false    | 10
			5                 | false    | 10
			25                | false    | 25
			99                | true     | 60
			""")
	void readinessWaitsLongerForASlowLookupThanForOneThatFails(int endsAt, boolean complete, int readyAt) {
		this.watch.start(true);
		for (int second = 0; second <= readyAt; second++) {
			this.clock.set(1000L * second);
			if (second >= endsAt) {
				this.watch.onLookup(List.of(), null, this.clock.get(), complete);
			}
			assertThat(this.watch.notReadyBecause().isEmpty()).as("ready at %d s", second).isEqualTo(second == readyAt);
		}
	}

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			dropped at | lost at | counts until
			25         | 20      | 25
			# a source also drops members that run, so it states nothing about a later loss
			18         | 20      | 320
			5          | 20      | 320
			""")
	void aCrashedMemberCountsUntilItsSourceDropsIt(int droppedAt, int lostAt, int countsUntil) {
		this.watch.start(true);
		isAloneWith(Member.builder(new NodeId(OTHER, 1)).build());
		for (int second = 0; second <= countsUntil; second++) {
			this.clock.set(1000L * second);
			if (second == lostAt) {
				leadWithVoters();
			}
			this.watch.onLookup((second < droppedAt) ? List.of(NODE, OTHER) : List.of(NODE), null, this.clock.get(),
					true);
			assertThat(this.watch.isWhole()).as("whole at %d s", second)
				.isEqualTo(second < lostAt || second == countsUntil);
		}
		assertThat(this.watch.losses()).as("its last evictions may be missing").isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aLostMemberThatWasNeverCalledIsASplitOnlyIfLookupsFail(boolean complete) {
		this.watch.start(true);
		isAloneWith(Member.builder(new NodeId(OTHER, 1)).build());
		assertThat(this.watch.isWhole()).isTrue();
		leadWithVoters();
		for (int lookup = 0; lookup < 5; lookup++) {
			this.watch.onLookup(List.of(OTHER), null, this.clock.addAndGet(5000), complete);
		}
		assertThat(this.watch.problems()).hasSize(complete ? 0 : 1);
	}

	@Test
	void aNodeIsAloneUnlessAnotherOneMayTakeItsWork() {
		this.watch.start(true);
		assertThat(this.watch.isAlone()).as("not a member").isFalse();
		Member.Builder other = Member.builder(new NodeId(OTHER, 1));
		assertThat(isAloneWith(other.build())).isFalse();
		assertThat(isAloneWith(other.metadata(Map.of(Member.STANDBY_KEY, "true")).build())).isTrue();
		assertThat(isAloneWith(other.metadata(Map.of()).roles("lighthouse").build())).isTrue();
		this.watch.onLookup(List.of(), List.of(new Entry("a", new NodeAddress("10.0.0.3", 1), 1, Duration.ZERO, true)),
				0, true);
		assertThat(this.watch.isAlone()).as("a node may run outside").isFalse();
	}

	@Test
	void aNodeRanEarlierWhileItRenewsARowThatThisNodeHasReadFirst() {
		this.watch.start(true);
		Entry first = new Entry("a", OTHER, 0, Duration.ZERO, true);
		assertThat(this.watch.onLookup(List.of(), null, 0, false).earlier()).isEmpty();
		assertThat(this.watch.onLookup(List.of(), List.of(first), 0, true).earlier()).containsExactly(OTHER);
		Entry stale = new Entry("a", OTHER, 0, Duration.ofSeconds(13), true);
		assertThat(this.watch.onLookup(List.of(), List.of(stale), 0, true).earlier()).isEmpty();
		Entry successor = new Entry("b", OTHER, 0, Duration.ZERO, true);
		assertThat(this.watch.onLookup(List.of(), List.of(successor, first), 0, true).earlier()).containsExactly(OTHER);
		assertThat(this.watch.onLookup(List.of(), List.of(successor), 0, true).earlier()).isEmpty();
	}

	/** The node runs from time 0. A lookup finds it at 1000, unless it has joined. */
	@ParameterizedTest
	@ValueSource(longs = { 900, 1500, 2500 })
	void aNewMemberCountsAsOutsideUntilTheMessagesFromBeforeItsJoinHaveArrived(long joinedAt) {
		leadWithVoters();
		this.watch.detectWithin(Duration.ofSeconds(3));
		Duration usual = this.watch.outsiderAge();
		if (joinedAt > 1000) {
			this.clock.set(1000);
			this.watch.onLookup(List.of(), List.of(new Entry("a", OTHER, 0, Duration.ofSeconds(1), true)), 1000, true);
		}
		this.clock.set(joinedAt);
		this.state = this.state.toBuilder()
			.view(this.state.view() + 1)
			.members(List.of(Member.builder(SELF).build(), Member.builder(new NodeId(OTHER, 1)).build()))
			.build();
		assertThat(this.watch.isWhole()).isTrue();
		long now = this.clock.addAndGet(2500);
		assertThat(this.watch.outsiderAge(() -> Duration.ofMillis(2501), (member) -> true))
			.isGreaterThan(Duration.ofMillis(now));
		assertThat(this.watch.outsiderAge(() -> Duration.ofMillis(2499), (member) -> true)).isEqualTo(usual);
		assertThat(this.watch.outsiderAge(() -> Duration.ofMillis(2501), (member) -> false)).as("without topics")
			.isEqualTo(usual);
		assertThat(this.watch.losses()).isZero();
	}

	private void leadWithVoters(NodeAddress... seeds) {
		List<Voter> voters = Stream.of(seeds)
			.map((seed) -> new Voter(seed, Voter.State.VOTES_HERE, null, null))
			.toList();
		this.state = ClusterState.builder("shop", SELF)
			.clusterId(new ClusterId(1, 1))
			.members(List.of(Member.builder(SELF).build()))
			.group(new Group(true, voters, null, Map.of()))
			.build();
		this.watch.start(true);
	}

	private boolean isAloneWith(Member other) {
		this.state = ClusterState.builder("shop", SELF)
			.clusterId(new ClusterId(1, 1))
			.members(List.of(Member.builder(SELF).build(), other))
			.build();
		return this.watch.isAlone();
	}

	private void renewRowAndTimeOut() {
		this.watch.onLookup(List.of(), List.of(new Entry("a", OTHER, this.clock.get(), Duration.ZERO, true)),
				this.clock.get(), true);
		this.watch.onFailure(OTHER, new Input.CallFailed(1, Disconnect.UNREACHABLE, "timed out"));
	}

	@Test
	void lateWritesCountAsLossesUntilOnceAfterTheTimeOfTheLastNotice() {
		assertThat(losesWithin(5000)).isFalse();
		assertThat(this.watch.onLateWrite(NODE)).isTrue();
		assertThat(losesWithin(20_000)).isTrue();
		assertThat(this.watch.onLateWrite(NODE)).isFalse();
		assertThat(losesWithin(29_999)).isTrue();
		assertThat(losesWithin(5000)).isTrue();
		assertThat(losesWithin(5000)).isFalse();
		assertThat(this.watch.onLateWrite(NODE)).isTrue();
	}

	private boolean losesWithin(long millis) {
		long before = this.watch.losses();
		this.clock.addAndGet(millis);
		return this.watch.losses() > before;
	}

}
