package io.clusterboot.internal.election;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

import io.clusterboot.QuorumMode;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The tables of cases for {@link TermStart}. Node 1 is the leader at time 0. Node n has
 * the ballot 10 n, and has voted for no other term since the time -1000 n.
 */
class TermStartTests {

	private static final OptionalLong NONE = OptionalLong.empty();

	private static final TermStart.History NO_HISTORY = new TermStart.History(50, 1, NONE, NONE, false, NONE);

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			mode    | votes | seen by | majority | witness | after expiry | decision
			# the youngest vote of the oldest quorum bounds the last term
			SEEDS   | 3     | 3       | true     | false   | false        | begin, vacant since -2000
			SEEDS   | 2     | 2       | true     | false   | false        | begin, vacant since -1000
			# a majority is necessary, but not sufficient
			SEEDS   | 3     | 3       | false    | false   | false        | NO_ACKNOWLEDGEMENT
			SEEDS   | 1     | 3       | true     | false   | false        | NO_KEY_QUORUM
			SEEDS   | 3     | 1       | true     | false   | false        | NO_KEY_QUORUM
			# the witness completes a quorum, but proves nothing about the past
			WITNESS | 3     | 3       | true     | false   | false        | begin, vacant since -1000
			WITNESS | 2     | 2       | true     | false   | false        | NO_KEY_QUORUM
			WITNESS | 2     | 2       | true     | true    | false        | begin, vacant since 0
			WITNESS | 0     | 0       | true     | true    | false        | NO_KEY_QUORUM
			# settings that need no quorum prove nothing without one
			SEEDS   | 1     | 1       | true     | false   | true         | begin, vacant since 0
			SEEDS   | 1     | 1       | false    | false   | true         | NO_ACKNOWLEDGEMENT
			NONE    | 3     | 3       | true     | false   | false        | begin, vacant since 0
			""")
	void withThreeSeedNodes(QuorumMode mode, int votes, int seenBy, boolean majority, boolean witness,
			boolean keysAfterExpiry, String expected) {
		TermStart.Support support = new TermStart.Support(majority, keyVoters(mode, 1, 2, 3),
				keysAfterExpiry || mode == QuorumMode.NONE, votes(votes),
				(voter) -> voter.compareTo(Some.node(seenBy)) <= 0, witness, null);
		assertThat(describe(TermStart.decide(support, NO_HISTORY, 0))).isEqualTo(expected);
	}

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
			token | vacant | last term | its token | asked | voters at | decision                  | ballot
			# the lease proves when the last term ended, and which one it was
			8     | -5000  |           |           | false |           | begin, vacant since -5000 | 8
			8     | -5000  | -1        | 7         | false |           | begin, vacant since -5000 | 8
			8     | -5000  | 0         | 7         | false |           | LAST_TERM_HAS_JUST_BEGUN  |
			# after a deleted lease
			8     | 1      |           |           | false |           | FORMER_HOLDER_MAY_LEAD    |
			8     | 0      |           |           | false |           | begin, vacant since 0     | 8
			# a token serves one term
			8     | -5000  | -3000     | 8         | false |           | ask for a token           |
			9     | -5000  | -9000     | 8         | true  |           | begin, vacant since -5000 | 9
			8     | -5000  | -3000     | 8         | true  |           | begin, vacant since 0     |
			0     | -5000  |           |           | false |           | ask for a token           |
			0     | -5000  |           |           | true  |           | begin, vacant since 0     |
			# the lease says nothing about the terms after a take-over
			8     | -5000  |           |           | false | -4999     | begin, vacant since 0     |
			8     | -5000  |           |           | false | -5000     | begin, vacant since -5000 | 8
			""")
	void withTheWitnessAsTheOnlyVoter(long token, long vacantSince, Long lastBegunAt, Long lastToken, boolean asked,
			Long hadVotersAt, String expected, Long ballot) {
		Witness.Tenure tenure = new Witness.Tenure(token, vacantSince, 1000);
		TermStart.Decision decision = TermStart.decide(support(tenure),
				new TermStart.History(50, 1, optional(lastBegunAt), optional(lastToken), asked, optional(hadVotersAt)),
				0);
		assertThat(describe(decision)).isEqualTo(expected);
		assertThat((decision instanceof TermStart.Begin begin) ? begin.mandate(tenure).ballots() : List.<Long>of())
			.isEqualTo(optional(ballot).stream().boxed().toList());
	}

	@ParameterizedTest
	@CsvSource({ "50, 1, 50", "50, 900, 900" })
	void tokensStartAboveThoseOfTheGroupAndOfTheWitness(long groupVersion, long firstToken, long expected) {
		TermStart.Begin begin = (TermStart.Begin) TermStart.decide(support(new Witness.Tenure(8, 0, 1000)),
				new TermStart.History(groupVersion, firstToken, NONE, NONE, false, NONE), 0);
		assertThat(begin.number()).isEqualTo(expected);
	}

	@Test
	void aTermFollowsAnotherOneIfTheFirstBallotsOfAQuorumAreEachOneHigher() {
		Mandate mandate = new TermStart.Begin(50, 0, keyVoters(QuorumMode.SEEDS, 1, 2, 3), NONE).mandate(votes(1),
				votes(3));
		assertThat(mandate.ballots()).containsExactly(10L);
		assertThat(mandate.follows(List.of(19L, 29L))).isTrue();
		assertThat(mandate.follows(List.of(9L))).as("no quorum").isFalse();
		assertThat(mandate.follows(List.of(9L, 18L, 28L))).as("a term in between").isFalse();
	}

	private static TermStart.Support support(Witness.Tenure tenure) {
		return new TermStart.Support(true, keyVoters(QuorumMode.WITNESS), false, List.of(), (voter) -> true, true,
				tenure);
	}

	private static KeyVoters keyVoters(QuorumMode mode, int... seedNodes) {
		return KeyVoters.unrecorded(Some.group(mode, 1, seedNodes).settings());
	}

	private static List<Votes.KeyVote> votes(int count) {
		return IntStream.rangeClosed(1, count)
			.mapToObj((number) -> new Votes.KeyVote(Some.node(number), 2500, 10L * number, -1000L * number, 0, 1))
			.toList();
	}

	private static OptionalLong optional(Long value) {
		return (value != null) ? OptionalLong.of(value) : OptionalLong.empty();
	}

	private static String describe(TermStart.Decision decision) {
		if (decision instanceof TermStart.Begin begin) {
			return "begin, vacant since " + begin.vacantSince();
		}
		return (decision instanceof TermStart.Wait wait) ? wait.reason().name() : "ask for a token";
	}

}
