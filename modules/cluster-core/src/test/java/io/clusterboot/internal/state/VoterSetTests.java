package io.clusterboot.internal.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link VoterSet}. Each digit is the number of a voter.
 */
class VoterSetTests {

	private static final Predicate<NodeAddress> ALL = (voter) -> true;

	@ParameterizedTest(name = "{0} {1}: {2}, witness {3}: {4}")
	@CsvSource({ "SEEDS, 1, 1, false, true", "SEEDS, 1, '', false, false", "SEEDS, 123, 12, false, true",
			"SEEDS, 123, 3, true, false", "SEEDS, 12, 1, false, true", "SEEDS, 12, 2, false, false",
			"SEEDS, 21, 2, false, true", "SEEDS, 3124, 13, false, true", "SEEDS, 3124, 124, false, true",
			"SEEDS, 3124, 12, false, false", "WITNESS, 12, 12, false, true", "WITNESS, 12, 1, false, false",
			"WITNESS, 12, 2, true, true", "WITNESS, 12, '', true, false", "WITNESS, 123, 12, false, false",
			"WITNESS, 123, 3, true, true", "WITNESS, '', '', true, true", "WITNESS, '', '', false, false",
			"NONE, 123, '', false, true" })
	void aMajorityDependsOnTheModeTheVotesAndTheWitness(QuorumMode mode, String voters, String votes, boolean witness,
			boolean majority) {
		assertThat(new VoterSet(mode, addresses(voters)).isMajority(addresses(votes)::contains, ALL, witness))
			.isEqualTo(majority);
	}

	@Example
	void halfOfTheVotersAreNoMajorityIfOneOfThemWasRestarted() {
		VoterSet voters = new VoterSet(QuorumMode.SEEDS, addresses("1234"));
		Predicate<NodeAddress> restarted = Some.address(2)::equals;
		assertThat(voters.isMajority(addresses("12")::contains, restarted.negate(), false)).isFalse();
		assertThat(voters.isMajority(addresses("13")::contains, restarted.negate(), false)).isTrue();
		assertThat(voters.isMajority(addresses("123")::contains, restarted.negate(), false)).isTrue();
	}

	/** Each voter, and the witness, votes for the first group, the second one or none. */
	@Property(generation = GenerationMode.EXHAUSTIVE)
	void twoGroupsNeverBothHaveAMajority(@ForAll @IntRange(min = 1, max = 6) int size, @ForAll boolean withWitness) {
		VoterSet voters = new VoterSet(withWitness ? QuorumMode.WITNESS : QuorumMode.SEEDS, first(size));
		for (int votes = 0; votes < Math.pow(3, size + 1); votes++) {
			boolean first = isMajority(voters, votes, 1, ALL);
			boolean second = isMajority(voters, votes, 2, ALL);
			assertThat(first && second).as("votes %s of %s", Integer.toString(votes, 3), size).isFalse();
		}
	}

	/**
	 * Restarted voters that have formed another group do not know the first voter of the
	 * earlier group.
	 */
	@Property(tries = 200)
	void restartedVotersHaveNoMajorityWhileTheEarlierGroupExists(@ForAll @IntRange(min = 1, max = 6) int size,
			@ForAll boolean withWitness, @ForAll long seed) {
		QuorumMode mode = withWitness ? QuorumMode.WITNESS : QuorumMode.SEEDS;
		List<NodeAddress> order = new ArrayList<>(first(size));
		Collections.shuffle(order, new Random(seed));
		VoterSet before = new VoterSet(mode, order);
		VoterSet restarted = new VoterSet(mode, first(size));
		for (int votes = 0; votes < Math.pow(3, size + 1); votes++) {
			assertThat(isMajority(before, votes, 1, ALL) && isMajority(restarted, votes, 2, ALL.negate())).isFalse();
		}
	}

	/**
	 * While voters change, a group may have the state before, during or after the change.
	 * The leader writes the last state only after majorities of the former and the new
	 * voters have seen the one during the change.
	 */
	@Property(tries = 300)
	void duringAChangeOfVotersTwoGroupsNeverBothHaveAMajority(@ForAll long seed) {
		Random random = new Random(seed);
		GroupState before = new GroupState(1, null, voters(random), null, Some.group(1, 1).settings());
		GroupState during = before.withVoters(voters(random));
		GroupState after = during.committed();
		for (int votes = 0; votes < Math.pow(3, 6); votes++) {
			boolean first = isMajority(during, votes, 1);
			assertThat(first && isMajority(before, votes, 2)).as("%s and %s", before, during).isFalse();
			assertThat(first && isMajority(during, votes, 2)).as("%s", during).isFalse();
			assertThat(first && isMajority(after, votes, 2)).as("%s and %s", during, after).isFalse();
		}
	}

	/**
	 * One to five of five nodes, in random order and with a random mode that uses votes.
	 */
	private static VoterSet voters(Random random) {
		List<NodeAddress> voters = new ArrayList<>(first(5));
		Collections.shuffle(voters, random);
		QuorumMode mode = random.nextBoolean() ? QuorumMode.SEEDS : QuorumMode.WITNESS;
		return new VoterSet(mode, voters.subList(0, 1 + random.nextInt(5)));
	}

	private static boolean isMajority(VoterSet voters, int votes, int group, Predicate<NodeAddress> established) {
		return voters.isMajority(votes(votes, group)::contains, established, votes % 3 == group);
	}

	private static boolean isMajority(GroupState state, int votes, int group) {
		return state.isMajority(votes(votes, group)::contains, ALL, votes % 3 == group);
	}

	/**
	 * The last ternary digit is the vote of the witness, the one before that of node 1.
	 */
	private static Set<NodeAddress> votes(int votes, int group) {
		Set<NodeAddress> voters = new TreeSet<>();
		int number = 1;
		for (int rest = votes / 3; rest > 0; rest /= 3) {
			if (rest % 3 == group) {
				voters.add(Some.address(number));
			}
			number++;
		}
		return voters;
	}

	private static List<NodeAddress> first(int count) {
		return IntStream.rangeClosed(1, count).mapToObj(Some::address).toList();
	}

	private static List<NodeAddress> addresses(String digits) {
		return digits.chars().mapToObj((digit) -> Some.address(digit - '0')).toList();
	}

}
