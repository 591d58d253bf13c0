package io.clusterboot.internal.election;

import java.util.List;
import java.util.OptionalLong;

import io.clusterboot.GroupSettings;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.election.TermResumption.Decision;
import io.clusterboot.internal.election.TermResumption.Lapse;
import io.clusterboot.internal.election.TermResumption.Support;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The cases of {@link TermResumption}. The term has lapsed at 1000, under token 7. */
class TermResumptionTests {

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			the lease is valid again      | true  | 7 | CONTINUE
			the renewal is under way      | false | 7 | WAIT
			the lease was taken anew      | true  | 8 | END
			the holder has given it up    | false |   | END
			""")
	void withoutSeedNodesTheTokenIsTheProof(String name, boolean leads, Long token, Decision expected) {
		Support support = new Support(leads, KeyVoters.unrecorded(new GroupSettings(10, QuorumMode.WITNESS, List.of())),
				false, List.of(), Some.nodes(1), leads,
				(token != null) ? OptionalLong.of(token) : OptionalLong.empty());
		assertThat(TermResumption.decide(new Lapse(1000, 3500, OptionalLong.of(7)), support, 9000)).isEqualTo(expected);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			a second voter has stayed loyal      | SEEDS   | false | 5 | 1000 | 3 | 2000 | CONTINUE
			it has voted for another term        | SEEDS   | false | 6 | 1001 | 3 | 2000 | END
			its answer is missing                | SEEDS   | false |   |      | 3 | 3499 | WAIT
			its answer stays missing             | SEEDS   | false |   |      | 3 | 3500 | END
			the others are unreachable           | SEEDS   | false |   |      | 1 | 2000 | END
			a term needs no key voters           | SEEDS   | true  | 5 | 0    | 3 | 2000 | END
			only the witness completes the votes | WITNESS | false | 5 | 0    | 4 | 2000 | END
			""")
	void withSeedNodesTheBallotsAreTheProof(String name, QuorumMode mode, boolean needsNoQuorum, Long ballot,
			Long freeSince, int asked, long now, Decision expected) {
		boolean witness = mode == QuorumMode.WITNESS;
		KeyVoters voters = KeyVoters.unrecorded(new GroupSettings(10, mode,
				Some.up(witness ? 4 : 3).live().stream().map((record) -> record.id().address()).toList()));
		Votes.KeyVote own = new Votes.KeyVote(Some.node(1), 9000, 3, 0, 0, 1);
		List<Votes.KeyVote> votes = (ballot != null)
				? List.of(own, new Votes.KeyVote(Some.node(2), 9000, ballot, freeSince, 0, 1)) : List.of(own);
		Support support = new Support(ballot != null, voters, needsNoQuorum, votes,
				Some.up(asked).live().stream().map((record) -> record.id()).toList(), witness, OptionalLong.empty());
		assertThat(TermResumption.decide(new Lapse(1000, 3500, OptionalLong.empty()), support, now))
			.isEqualTo(expected);
	}

}
