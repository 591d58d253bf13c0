package io.clusterboot.internal.node;

import java.util.Arrays;
import java.util.List;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter.State;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.VoterSet;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Leadership}. Nodes 1 to 3 vote, and node 4 joins.
 */
class LeadershipTests {

	private static final ClusterSettings SETTINGS = ClusterSettings.builder()
		.name("shop")
		.seedNodes(List.of(Some.address(1), Some.address(2), Some.address(3)))
		.build();

	/** How long a new group waits for members of an earlier one, in ms. */
	private static final long LISTEN = 1500;

	@Test
	void aLeaderActsAsSoonAsItHasTheVotesAndAllHaveSeenTheState() {
		VotedMember member = established().votedBy(2, 3);
		assertThat(member.act(0)).isFalse();
		assertThat(member.status(4)).isEqualTo(MemberStatus.JOINING);
		member.seenByAll();
		assertThat(member.act(1)).isTrue();
		assertThat(member.status(4)).isEqualTo(MemberStatus.UP);
		assertThat(member.leadership.leads()).isTrue();
	}

	@Test
	void theLeaderOfANewGroupKnowsThatItIsTheFirst() {
		VotedMember member = formedAfterListeningFor(60_000, SETTINGS);
		for (int now = 0; now < 3; now++) {
			member.seenByAll();
			member.act(now);
		}
		assertThat(member.keys.term().past().first()).isTrue();
	}

	@Test
	void aNewGroupThatTakesOverIsNotTheFirstAsTheMissingVotersMayHaveLed() {
		GroupState led = Some.group(1, 1, 2, 3);
		VotedMember member = new VotedMember(SETTINGS, new GroupState(1, null, led.voters(), null, led.settings()),
				Some.member(1, MemberStatus.JOINING))
			.votedBy();
		member.settle(0);
		member.leadership.takeOver();
		member.settle(LISTEN);
		member.settle(LISTEN + 1);
		assertThat(member.leadership.leads()).isTrue();
		assertThat(member.leadership.isFirst()).isFalse();
	}

	@Test
	void aTermBeginsWhenAMajorityHasSeenItAndEndsWithTheVotes() {
		VotedMember member = established().votedBy(2);
		member.act(0);
		assertThat(member.keys.term()).isNull();
		member.settle(2);
		assertThat(member.keys.term()).extracting(KeyTerm::since, KeyTerm::until, KeyTerm::renewedAt)
			.containsExactly(2L, 2502L, 2L);
		member.act(1000);
		assertThat(member.keys.term()).extracting(KeyTerm::since, KeyTerm::until, KeyTerm::renewedAt)
			.containsExactly(2L, 3500L, 1000L);
		member.ballot += 2;
		member.act(3600);
		assertThat(member.keys.term().hasEnded()).as("votes that another term has had do not continue it").isTrue();
	}

	@Test
	void aLeaderWithoutAMajorityOfTheVotesDoesNotAct() {
		VotedMember member = established();
		member.settle(0);
		assertThat(member.group().leader()).as("the group state names no leader").isNull();
		assertThat(member.leadership.leads()).isFalse();
		assertThat(member.leadership.agreement().blockedBy())
			.contains("this group does not have a majority of the votes");
		assertThat(member.status(4)).isEqualTo(MemberStatus.JOINING);
	}

	@Test
	void onlyVotesAndNoLatenessMakeAGroupPrimaryAgain() {
		VotedMember member = new VotedMember(SETTINGS, Some.group(3, 1, 2, 3), Some.member(1, MemberStatus.UP),
				Some.member(2, MemberStatus.UP));
		member.settle(0);
		member.settle(5000);
		assertThat(member.leadership.notPrimarySince()).isEqualTo(5000);
		member.membership.timing.lateness().add(1500, 6000);
		member.settle(6000);
		assertThat(member.leadership.notPrimarySince()).isEqualTo(5000);
		member.votedBy(2).settle(7000);
		assertThat(member.leadership.primarySince()).isEqualTo(7000);
	}

	@Test
	void inAGroupThatIsNotPrimaryNewcomersBecomeWeaklyUpAndNoMemberIsRemoved() {
		VotedMember member = new VotedMember(SETTINGS, Some.group(1, 1, 2, 3), Some.member(1, MemberStatus.UP),
				Some.member(4, MemberStatus.JOINING), Some.member(5, MemberStatus.DOWN),
				Some.member(6, MemberStatus.LEAVING));
		member.settle(0);
		member.settle(LISTEN - 1);
		assertThat(member.status(4)).isEqualTo(MemberStatus.JOINING);
		member.settle(LISTEN);
		member.settle(300_000);
		assertThat(member.status(4)).isEqualTo(MemberStatus.WEAKLY_UP);
		assertThat(member.status(5)).isEqualTo(MemberStatus.DOWN);
		assertThat(member.status(6)).isEqualTo(MemberStatus.LEAVING);
		assertThat(member.leadership.primarySince()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void newcomersOfThePrimaryGroupBecomeWeaklyUpIfThereIsNoAgreement() {
		VotedMember member = established().votedBy(2, 3);
		long after = SETTINGS.weaklyUpAfter().toMillis();
		member.act(0);
		for (long now = 500; now < after; now += 500) {
			assertThat(member.act(now)).isFalse();
		}
		assertThat(member.act(after + 1000)).isTrue();
		assertThat(member.status(4)).isEqualTo(MemberStatus.WEAKLY_UP);
	}

	@Test
	void membersOfANewGroupWithAllVotersBecomeUpBeforeItHasALeader() {
		VotedMember member = formed(1, 2, 3);
		member.settle(0);
		assertThat(member.status(1)).isEqualTo(MemberStatus.UP);
		assertThat(member.status(3)).isEqualTo(MemberStatus.UP);
		member.settle(LISTEN);
		assertThat(member.group().leader()).as("the other voters have not voted yet").isNull();
		member.votedBy(2, 3).settle(LISTEN + 100);
		assertThat(member.group().leader()).isEqualTo(Some.node(1));
		assertThat(member.leadership.leads()).isTrue();
	}

	@Test
	void aNewGroupWithoutAllVotersWaitsForMembersOfAnEarlierGroup() {
		VotedMember member = formed(1, 2).votedBy(2);
		member.settle(0);
		member.settle(LISTEN - 1);
		assertThat(member.status(1)).isEqualTo(MemberStatus.JOINING);
		assertThat(member.leadership.deadline()).isLessThanOrEqualTo(LISTEN);
		member.settle(LISTEN);
		assertThat(member.status(1)).isEqualTo(MemberStatus.UP);
	}

	@Test
	void theTimeThatASeedNodeListenedBeforeItJoinedCountsTowardsTheWait() {
		VotedMember member = formedAfterListeningFor(LISTEN - 500, SETTINGS);
		member.settle(0);
		member.settle(499);
		assertThat(member.status(1)).isEqualTo(MemberStatus.JOINING);
		member.settle(500);
		assertThat(member.status(1)).isEqualTo(MemberStatus.UP);
		VotedMember late = formedAfterListeningFor(5000, SETTINGS);
		late.settle(0);
		assertThat(late.status(1)).as("the member has listened for long enough").isEqualTo(MemberStatus.UP);
	}

	@Test
	void aNodeThatIsNoSeedNodeWaitsTheWholeTimeAfterItsJoin() {
		ClusterSettings settings = ClusterSettings.builder()
			.name("shop")
			.seedNodes(List.of(Some.address(2), Some.address(3)))
			.build();
		VotedMember member = formedAfterListeningFor(5000, settings);
		member.settle(0);
		member.settle(LISTEN - 1);
		assertThat(member.status(1)).isEqualTo(MemberStatus.JOINING);
		member.settle(LISTEN);
		assertThat(member.status(1)).isEqualTo(MemberStatus.UP);
	}

	@Test
	void aNewGroupWithExactlyHalfOfTheVotersIsNotPrimary() {
		VotedMember member = new VotedMember(SETTINGS, Some.group(1, 1, 2).withoutLeader(),
				Some.member(1, MemberStatus.JOINING));
		member.settle(0);
		member.settle(LISTEN);
		assertThat(member.status(1)).isEqualTo(MemberStatus.WEAKLY_UP);
		assertThat(member.group().leader()).isNull();
	}

	@Test
	void anEstablishedGroupWithHalfOfTheVotersHasALeaderIfItHasTheFirstVoter() {
		for (int first : new int[] { 1, 2 }) {
			VotedMember member = new VotedMember(SETTINGS, voters(first, 3 - first), Some.member(1, MemberStatus.UP),
					Some.member(2, MemberStatus.UP), Some.member(4, MemberStatus.JOINING));
			member.unreachable(2);
			member.settle(0);
			assertThat(member.leadership.leads()).isEqualTo(first == 1);
			assertThat(member.status(4)).isEqualTo((first == 1) ? MemberStatus.UP : MemberStatus.JOINING);
		}
	}

	@Test
	void theRemainingVotersDecideAloneAfterTheVotesOfMissingOnesExpire() {
		VotedMember member = established().votedBy();
		member.unreachable(2, 3);
		member.settle(0);
		assertThat(member.leadership.notPrimarySince()).isZero();
		member.missingVoters.onQueryResult(Some.address(2), State.REFUSES, 1000);
		member.missingVoters.onQueryResult(Some.address(3), State.REFUSES, 1000);
		member.settle(30_999);
		assertThat(member.leadership.leads()).isFalse();
		member.settle(31_999);
		assertThat(member.group().voters().addresses()).containsExactly(Some.address(1));
		assertThat(member.leadership.leads()).isTrue();
		assertThat(member.leadership.primarySince()).isEqualTo(31_999);
		assertThat(member.status(4)).isEqualTo(MemberStatus.UP);
	}

	@Test
	void aGroupWithoutAnyVoterTakesOverOnceAllVotesHaveExpired() {
		VotedMember member = new VotedMember(SETTINGS, Some.group(2, 2, 3),
				Some.up(3).live().toArray(MemberRecord[]::new));
		member.unreachable(2, 3);
		member.settle(0);
		member.missingVoters.onQueryResult(Some.address(2), State.REFUSES, 0);
		member.settle(40_000);
		assertThat(member.leadership.leads()).as("node 3 is only silent").isFalse();
		member.settle(601_000);
		assertThat(member.leadership.leads()).isTrue();
		assertThat(member.group().voters().addresses()).contains(Some.address(1));
	}

	@Test
	void aTakeOverByAnOperatorHasEffectAtOnce() {
		VotedMember member = established().votedBy();
		member.unreachable(2, 3);
		member.settle(0);
		member.leadership.takeOver();
		member.settle(1);
		assertThat(member.leadership.leads()).isTrue();
		GroupState group = member.group();
		member.leadership.takeOver();
		assertThat(member.group()).as("nothing to take over").isSameAs(group);
	}

	@Test
	void anOperatorCanTakeOverWithoutAnyVoterOrWitness() {
		GroupState led = Some.group(2, 2, 3);
		VoterSet witnessed = new VoterSet(QuorumMode.WITNESS, led.voters().addresses());
		VotedMember member = new VotedMember(SETTINGS, new GroupState(2, Some.node(2), witnessed, null, led.settings()),
				Some.up(3).live().toArray(MemberRecord[]::new));
		member.unreachable(2, 3);
		member.settle(0);
		assertThat(member.leadership.leads()).isFalse();
		member.leadership.takeOver();
		member.settle(1);
		assertThat(member.leadership.leads()).isTrue();
	}

	@Test
	void aSeedNodeThatIsBackVotesAgainBeforeThereIsALeader() {
		GroupState led = Some.group(2, 2, 3);
		VoterSet witnessAlone = new VoterSet(QuorumMode.WITNESS, List.of());
		VotedMember member = new VotedMember(SETTINGS, new GroupState(2, null, witnessAlone, null, led.settings()),
				Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.WEAKLY_UP));
		member.settle(0);
		assertThat(member.leadership.leads()).isFalse();
		assertThat(member.group().voters().addresses()).containsExactly(Some.address(2));
		assertThat(member.group().formerVoters()).as("the witness is needed, too").isEqualTo(witnessAlone);
	}

	@Test
	void aCandidateWithoutVotesIsNoLongerInThePrimaryGroupAfterFiveSeconds() {
		VotedMember member = new VotedMember(SETTINGS, Some.group(2, 2, 3, 4),
				Some.up(4).live().toArray(MemberRecord[]::new))
			.votedBy();
		member.unreachable(2);
		member.settle(0);
		assertThat(member.leadership.notPrimarySince()).isEqualTo(Long.MAX_VALUE);
		member.settle(4999);
		assertThat(member.leadership.notPrimarySince()).isEqualTo(Long.MAX_VALUE);
		member.settle(5000);
		assertThat(member.leadership.notPrimarySince()).isEqualTo(5000);
	}

	@Test
	void aMemberThatIsNotTheCandidateDoesNotAct() {
		VotedMember member = new VotedMember(SETTINGS, Some.group(2, 1, 2, 3), Some.member(1, MemberStatus.UP),
				Some.member(2, MemberStatus.UP), Some.member(3, MemberStatus.UP), Some.member(4, MemberStatus.JOINING))
			.votedBy(2, 3);
		member.settle(0);
		assertThat(member.status(4)).isEqualTo(MemberStatus.JOINING);
		assertThat(member.leadership.leads()).isFalse();
		assertThat(member.leadership.primarySince()).as("the group is primary").isZero();
		assertThat(member.leadership.agreement().holds()).isTrue();
	}

	/** Node 1 leads. */
	private static VotedMember established() {
		return new VotedMember(SETTINGS, Some.group(1, 1, 2, 3), Some.member(1, MemberStatus.UP),
				Some.member(2, MemberStatus.UP), Some.member(3, MemberStatus.UP), Some.member(4, MemberStatus.JOINING));
	}

	/** Node 1 has just formed a group, and others have joined it. */
	private static VotedMember formed(int... members) {
		GroupState led = Some.group(1, 1, 2, 3);
		return new VotedMember(SETTINGS, new GroupState(1, null, led.voters(), null, led.settings()),
				Arrays.stream(members)
					.mapToObj((number) -> Some.member(number, MemberStatus.JOINING))
					.toArray(MemberRecord[]::new));
	}

	/** Nodes 1 and 2 of three voters have just formed a group. */
	private static VotedMember formedAfterListeningFor(long millis, ClusterSettings settings) {
		GroupState led = Some.group(1, 1, 2, 3);
		return new VotedMember(-millis, settings, new GroupState(1, null, led.voters(), null, led.settings()),
				Some.member(1, MemberStatus.JOINING), Some.member(2, MemberStatus.JOINING))
			.votedBy(2);
	}

	private static GroupState voters(int... order) {
		List<NodeAddress> addresses = Arrays.stream(order).mapToObj(Some::address).toList();
		return new GroupState(1, Some.node(1), new VoterSet(QuorumMode.SEEDS, addresses), null,
				Some.group(1, order).settings());
	}

}
