package io.clusterboot.internal.state;

import java.util.List;

import io.clusterboot.GroupSettings;
import io.clusterboot.QuorumMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GroupState}.
 */
@Domain(Deltas.class)
@Domain(DomainContext.Global.class)
class GroupStateTests {

	private static final GroupState STATE = Some.group(1, 1, 2, 3);

	@Example
	void eachChangeIncreasesTheVersion() {
		GroupSettings settings = new GroupSettings(5, QuorumMode.WITNESS, STATE.settings().seedNodes());
		VoterSet voters = new VoterSet(QuorumMode.WITNESS, List.of(Some.address(2)));
		for (GroupState next : List.of(STATE.withoutLeader(), STATE.withLeader(Some.node(2), 0),
				STATE.withSettings(settings), STATE.withVoters(voters), STATE.withVoters(voters).committed(),
				STATE.withoutExpired(voters))) {
			assertThat(next.version()).isGreaterThan(STATE.version());
			assertThat(next.replaces(STATE)).isTrue();
			assertThat(STATE.replaces(next)).isFalse();
		}
	}

	@Example
	void theFencingTokensOfANewLeaderAreHigherThanAllFormerOnes() {
		GroupState second = STATE.withLeader(Some.node(2), 5);
		assertThat(second.version()).isGreaterThanOrEqualTo(STATE.version() + (1 << 20));
		// a cluster that was stopped as a whole starts with a low version
		assertThat(STATE.withLeader(Some.node(2), 1_800_000_000_000L).version()).isEqualTo(1_800_000_000_000_000L);
		assertThat(second.withLeader(Some.node(3), 5).version()).isGreaterThan(second.version() + 1000);
	}

	@Example
	void theFormerVotersCountUntilTheChangeIsCommitted() {
		VoterSet voters = new VoterSet(QuorumMode.SEEDS, List.of(Some.address(4)));
		GroupState changing = STATE.withVoters(voters);
		assertThat(changing.formerVoters()).isEqualTo(STATE.voters());
		assertThat(changing.isMajority(Some.address(4)::equals, (voter) -> true, false)).isFalse();
		assertThat(changing.committed().isMajority(Some.address(4)::equals, (voter) -> true, false)).isTrue();
	}

	@Example
	void afterAnExpiryTheRemainingVotersDecideAloneAndThereIsNoLeader() {
		VoterSet left = new VoterSet(QuorumMode.SEEDS, List.of(Some.address(3)));
		GroupState state = STATE.withVoters(new VoterSet(QuorumMode.SEEDS, List.of(Some.address(2))))
			.withoutExpired(left);
		assertThat(state.leader()).isNull();
		assertThat(state.formerVoters()).isNull();
		assertThat(state.isMajority(Some.address(3)::equals, (voter) -> true, false)).isTrue();
	}

	@Example
	void ofTwoStatesOfOneVersionTheOneWithALeaderIsKept() {
		GroupState without = new GroupState(STATE.version(), null, STATE.voters(), null, STATE.settings());
		assertThat(STATE.replaces(without)).isTrue();
		assertThat(without.replaces(STATE)).isFalse();
	}

	@Property(tries = 500)
	void ofTwoStatesExactlyOneReplacesTheOther(@ForAll GroupState one, @ForAll GroupState other) {
		assertThat(one.replaces(one)).isFalse();
		assertThat(one.replaces(other) ^ other.replaces(one)).isEqualTo(!one.equals(other));
	}

	@Property(tries = 500)
	void replacementIsTransitive(@ForAll GroupState one, @ForAll GroupState two, @ForAll GroupState three) {
		if (one.replaces(two) && two.replaces(three)) {
			assertThat(one.replaces(three)).isTrue();
		}
	}

	@Property(tries = 500)
	void mergingIsIdempotentCommutativeAndAssociative(@ForAll GroupState one, @ForAll GroupState two,
			@ForAll GroupState three) {
		assertThat(merged(one, one)).isEqualTo(merged(one));
		assertThat(merged(one, two)).isEqualTo(merged(two, one));
		assertThat(merged(one, two, three)).isEqualTo(merged(three, two, one)).isEqualTo(merged(two, three, one));
	}

	@Property(tries = 500)
	void differingStatesHaveDifferentHashes(@ForAll GroupState one, @ForAll GroupState other) {
		MemberTable members = Some.up(2);
		assertThat(members.withGroup(one).isConsistent()).isTrue();
		assertThat(one.hash().equals(other.hash())).isEqualTo(one.equals(other));
	}

	private static GroupState merged(GroupState... states) {
		MemberTable members = Some.up(1);
		for (GroupState state : states) {
			members = members.withGroup(state);
		}
		return members.group();
	}

}
