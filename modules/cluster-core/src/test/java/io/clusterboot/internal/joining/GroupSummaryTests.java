package io.clusterboot.internal.joining;

import io.clusterboot.ClusterId;
import io.clusterboot.internal.state.Some;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GroupSummary}.
 */
class GroupSummaryTests {

	@Example
	void aPrimaryGroupContinuesEvenIfItIsSmaller() {
		assertThat(summary(9, false, true, 100, 1).yieldsTo(summary(5, true, false, 1, 2))).isTrue();
	}

	@Example
	void anEstablishedGroupIsPreferredToALargerNewOne() {
		assertThat(summary(1, false, false, 100, 1).yieldsTo(summary(5, false, true, 2, 2))).isTrue();
	}

	@Example
	void groupsAreComparedBySizeThenClusterIdThenLowestMember() {
		assertThat(summary(1, false, true, 2, 1).yieldsTo(summary(5, false, true, 3, 2))).isTrue();
		assertThat(summary(5, false, true, 3, 1).yieldsTo(summary(1, false, true, 3, 2))).isTrue();
		assertThat(summary(5, false, true, 3, 2).yieldsTo(summary(5, false, true, 3, 1))).isTrue();
	}

	@Example
	void noGroupYieldsToAJoiningMember() {
		assertThat(summary(5, true, true, 2, 2).yieldsTo(summary(1, true, true, 9, 1).sentByJoining(Some.node(9))))
			.isFalse();
	}

	@Property(tries = 1000)
	void exactlyOneOfTwoGroupsYields(@ForAll("summaries") GroupSummary one, @ForAll("summaries") GroupSummary other) {
		assertThat(one.yieldsTo(one)).isFalse();
		assertThat(one.yieldsTo(other) ^ other.yieldsTo(one)).isEqualTo(!one.equals(other));
	}

	@Property(tries = 1000)
	void yieldingIsTransitive(@ForAll("summaries") GroupSummary one, @ForAll("summaries") GroupSummary two,
			@ForAll("summaries") GroupSummary three) {
		if (one.yieldsTo(two) && two.yieldsTo(three)) {
			assertThat(one.yieldsTo(three)).isTrue();
		}
	}

	@Provide
	Arbitrary<GroupSummary> summaries() {
		return Combinators
			.combine(Arbitraries.integers().between(1, 2), Arbitraries.of(true, false), Arbitraries.of(true, false),
					Arbitraries.integers().between(1, 2), Arbitraries.integers().between(1, 2))
			.as(GroupSummaryTests::summary);
	}

	private static GroupSummary summary(int cluster, boolean primary, boolean established, int size, int lowest) {
		return new GroupSummary(new ClusterId(1, cluster), primary, established, size, Some.node(lowest));
	}

}
