package io.clusterboot.internal.election;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.Voter.State;
import io.clusterboot.internal.node.SomeMember;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.VoterSet;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MissingVoters}. Nodes 1 and 2 are the group of node 1; node 3 is a
 * voter that is missing.
 */
class MissingVotersTests {

	private static final NodeAddress MISSING = Some.address(3);

	private static final long REFUSALS = 30_000;

	private static final long SILENCE = 600_000;

	private SomeMember member;

	private MissingVoters voters;

	@Test
	void aSilentVoterKeepsItsVoteForTenMinutes() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.voters.update(1000);
		assertThat(this.voters.all()).containsExactly(MISSING);
		assertThat(this.voters.withoutExpired(1000, 999 + SILENCE)).isNull();
		assertThat(this.voters.withoutExpired(1000, 1000 + SILENCE)).isEqualTo(voters(1, 2));
	}

	@Test
	void aVoterThatRefusesConnectionsKeepsItsVoteForThirtySeconds() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.voters.update(1000);
		this.voters.onQueryResult(MISSING, State.REFUSES, 2000);
		this.voters.onQueryResult(MISSING, State.REFUSES, 20_000);
		assertThat(this.voters.withoutExpired(1000, 1999 + REFUSALS)).isNull();
		assertThat(this.voters.withoutExpired(1000, 2000 + REFUSALS)).isEqualTo(voters(1, 2));
		this.voters.onQueryResult(MISSING, State.SILENT, 21_000);
		assertThat(this.voters.withoutExpired(1000, 2000 + REFUSALS)).as("the voter did not refuse all the time")
			.isNull();
	}

	@Test
	void votesStartToExpireWhenTheGroupLosesItsMajority() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.voters.update(0);
		this.voters.onQueryResult(MISSING, State.REFUSES, 0);
		assertThat(this.voters.withoutExpired(100_000, 99_999 + REFUSALS)).isNull();
		assertThat(this.voters.withoutExpired(100_000, 100_000 + REFUSALS)).isEqualTo(voters(1, 2));
	}

	@Test
	void onLoopbackTheVoteOfAVoterThatRefusesConnectionsExpiresAtOnce() {
		NodeAddress loopback = new NodeAddress("127.0.0.1", 7946);
		GroupState group = Some.group(1, 1);
		start(QuorumSettings.DEFAULT, new GroupState(1, group.leader(),
				new VoterSet(QuorumMode.SEEDS, List.of(Some.address(1), loopback)), null, group.settings()));
		this.voters.update(1000);
		assertThat(this.voters.withoutExpired(1000, 1000)).as("the voter is silent").isNull();
		this.voters.onQueryResult(loopback, State.REFUSES, 1500);
		assertThat(this.voters.withoutExpired(1000, 1500)).isEqualTo(voters(1));
	}

	@Test
	void aVoterThatAnswersKeepsItsVote() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.voters.update(0);
		this.voters.onQueryResult(MISSING, State.VOTES_ELSEWHERE, 1000);
		assertThat(this.voters.withoutExpired(0, Duration.ofDays(30).toMillis())).isNull();
	}

	@Test
	void withoutExpireAfterOnlyVotersThatRefuseConnectionsLoseTheirVotes() {
		start(QuorumSettings.builder().expireAfter(null).crashExpireAfter(Duration.ofSeconds(5)).build(),
				Some.group(1, 1, 2, 3));
		this.voters.update(0);
		assertThat(this.voters.withoutExpired(0, Duration.ofDays(30).toMillis())).isNull();
		this.voters.onQueryResult(MISSING, State.REFUSES, 1000);
		assertThat(this.voters.withoutExpired(0, 6000)).isEqualTo(voters(1, 2));
	}

	@Test
	void withAWitnessVotesExpireOnlyIfAllVotersAreMissing() {
		start(QuorumSettings.DEFAULT, Some.group(QuorumMode.WITNESS, 1, 1, 2, 3));
		this.voters.update(0);
		this.voters.onQueryResult(MISSING, State.REFUSES, 0);
		assertThat(this.voters.withoutExpired(0, SILENCE)).isNull();
		assertThat(this.voters.snapshot(0)).allMatch((voter) -> voter.expiresAt() == null);
		start(QuorumSettings.DEFAULT, Some.group(QuorumMode.WITNESS, 1, 3, 4));
		this.voters.update(0);
		this.voters.onQueryResult(MISSING, State.REFUSES, 0);
		assertThat(this.voters.withoutExpired(0, SILENCE - 1)).isNull();
		assertThat(this.voters.withoutExpired(0, SILENCE)).isEqualTo(new VoterSet(QuorumMode.WITNESS, List.of()));
		assertThat(this.voters.snapshot(0)).noneMatch((voter) -> voter.expiresAt() == null);
	}

	@Test
	void theVotesOfMissingFormerVotersExpireToo() {
		start(QuorumSettings.DEFAULT, Some.group(1, 4, 3, 1).withVoters(voters(1, 2)));
		this.voters.update(0);
		assertThat(this.voters.all()).containsExactly(MISSING, Some.address(4));
		this.voters.onQueryResult(MISSING, State.REFUSES, 0);
		this.voters.onQueryResult(Some.address(4), State.SILENT, 0);
		assertThat(this.voters.withoutExpired(0, REFUSALS)).as("node 4 may vote for another group").isNull();
		this.voters.onQueryResult(Some.address(4), State.REFUSES, 1000);
		assertThat(this.voters.withoutExpired(0, 1000 + REFUSALS)).isEqualTo(voters(1, 2));
	}

	@Test
	void missingVotersDoNotPreventTheAdditionOfAWitness() {
		GroupState witnessed = Some.group(QuorumMode.WITNESS, 1, 1, 2, 3);
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3).withVoters(witnessed.voters()));
		this.member.unreachable(Some.nodes(2));
		this.voters.update(0);
		this.voters.onQueryResult(Some.address(2), State.REFUSES, 0);
		this.voters.onQueryResult(MISSING, State.REFUSES, 0);
		assertThat(this.voters.withoutExpired(0, REFUSALS - 1)).isNull();
		assertThat(this.voters.withoutExpired(0, REFUSALS)).isEqualTo(witnessed.voters());
	}

	@Test
	void aVoterThatReturnsIsNoLongerMissing() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.voters.update(0);
		assertThat(this.voters.takeChange()).isTrue();
		assertThat(this.voters.takeChange()).isFalse();
		this.member.update(Some.up(3).live());
		this.voters.update(1000);
		assertThat(this.voters.all()).isEmpty();
		assertThat(this.voters.takeChange()).isTrue();
		this.voters.onQueryResult(MISSING, State.REFUSES, 1001);
		assertThat(this.voters.all()).as("a late answer").isEmpty();
		this.member.unreachable(Some.nodes(3));
		this.voters.update(2000);
		assertThat(this.voters.withoutExpired(0, 1999 + SILENCE)).as("the expiry starts again").isNull();
	}

	@Test
	void presentVotersExcludeMissingAndUnreachableVoters() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.member.unreachable(Some.nodes(2));
		assertThat(this.voters.presentVoters()).isEqualTo(voters(1));
	}

	@Test
	void theSnapshotShowsMissingVotersAndWhenTheirVotesExpire() {
		start(QuorumSettings.DEFAULT, Some.group(1, 1, 2, 3));
		this.voters.update(1000);
		this.voters.onQueryResult(MISSING, State.REFUSES, 2000);
		Voter first = new Voter(Some.address(1), State.VOTES_HERE, null, null);
		Voter second = new Voter(Some.address(2), State.VOTES_HERE, null, null);
		assertThat(this.voters.snapshot(Long.MAX_VALUE)).as("the group is primary")
			.containsExactly(first, second, new Voter(MISSING, State.REFUSES, Instant.ofEpochMilli(2000), null));
		assertThat(this.voters.snapshot(5000)).containsExactly(first, second,
				new Voter(MISSING, State.REFUSES, Instant.ofEpochMilli(2000), Instant.ofEpochMilli(5000 + REFUSALS)));
	}

	private void start(QuorumSettings quorum, GroupState group) {
		this.member = new SomeMember(1, ClusterSettings.builder().quorum(quorum).build(), new ArrayList<Output>()::add);
		this.member.update(Some.up(2).live());
		this.member.update(group);
		this.voters = new MissingVoters(this.member.membership());
	}

	private static VoterSet voters(int... numbers) {
		return Some.group(1, numbers).voters();
	}

}
