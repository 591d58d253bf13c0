package io.clusterboot.internal.downing;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.DowningSettings;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link StabilityClock}.
 */
class StabilityClockTests {

	private static final DowningSettings TEN_SECONDS = DowningSettings.builder()
		.stableAfter(Duration.ofSeconds(10))
		.build();

	private static final int SIZE = 5;

	private final StabilityClock clock = new StabilityClock(TEN_SECONDS, LongUnaryOperator.identity());

	@Test
	void thereIsNoDecisionWithoutUnreachableMembers() {
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(Long.MAX_VALUE);
		observe(0);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void theDecisionIsDueWhenMembersHaveBeenUnreachableForStableAfter() {
		observe(1000, 1, 2);
		observe(5000, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(11_000);
	}

	@Test
	void anotherUnreachableMemberRestartsTheClock() {
		observe(0, 1);
		observe(4000, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(14_000);
	}

	@Test
	void aMemberThatReturnsDoesNotRestartTheClock() {
		observe(0, 1, 2);
		observe(4000, 1);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(10_000);
		observe(5000);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void aMemberThatIsUnreachableAgainRestartsTheClock() {
		observe(0, 1);
		observe(3000);
		observe(6000, 1);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(16_000);
	}

	@Test
	void aFlappingMemberDoesNotRestartTheClock() {
		observe(0, 1);
		for (int fall = 1; fall <= 3; fall++) {
			observe(2000 * fall, 1, 2);
			observe(2000 * fall + 1000, 1);
		}
		observe(8000, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(10_000);
	}

	@Test
	void aMemberThatWasUnreachableTwiceIsNotFlapping() {
		observe(0, 1);
		observe(2000, 1, 2);
		observe(3000, 1);
		observe(4000, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(14_000);
	}

	@Test
	void flappingIsForgottenAfterTwoMinutes() {
		observe(0, 2);
		observe(1000);
		observe(60_000, 2);
		observe(61_000);
		observe(120_001, 1);
		observe(120_001, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(130_001);
	}

	@Test
	void theLongestUnreachableMemberDecidesIfAllMembersFlap() {
		for (int fall = 0; fall < 3; fall++) {
			observe(2000 * fall, 1, 2);
			observe(2000 * fall + 1000);
		}
		observe(10_000, 1);
		observe(15_000, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(20_000);
	}

	@Test
	void theDecisionIsDueSoonerIfAllUnreachableMembersCrashed() {
		this.clock.observe(Map.of(Some.node(1), Evidence.CRASHED, Some.node(2), Evidence.CRASHED), 1000);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(3000);
	}

	@Test
	void theDecisionIsNotDueSoonerIfOneUnreachableMemberIsOnlySilent() {
		this.clock.observe(Map.of(Some.node(1), Evidence.CRASHED, Some.node(2), Evidence.UNREACHABLE), 1000);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(11_000);
		this.clock.observe(Map.of(Some.node(1), Evidence.CRASHED), 4000);
		assertThat(this.clock.decisionAt(SIZE, 0)).isEqualTo(3000);
	}

	@Test
	void theClockStartsWhenTheGroupBecomesPrimary() {
		observe(1000, 1, 2);
		assertThat(this.clock.decisionAt(SIZE, 5000)).isEqualTo(15_000);
		assertThat(this.clock.decisionAt(SIZE, 500)).isEqualTo(11_000);
		assertThat(this.clock.decisionAt(SIZE, Long.MAX_VALUE)).as("the group is not primary")
			.isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void sinceIsTheTimeOfTheFirstUnreachableMember() {
		assertThat(this.clock.since()).isEqualTo(Long.MAX_VALUE);
		observe(1000, 1);
		observe(5000, 1, 2);
		assertThat(this.clock.since()).isEqualTo(1000);
	}

	@ParameterizedTest(name = "{1} s at {0} members")
	@CsvSource({ "1, 7.0", "5, 7.0", "10, 10.0", "30, 14.78", "100, 20.0", "300, 24.77", "1000, 30.0", "10000, 30.0" })
	void theDefaultDelayDependsOnTheClusterSize(int members, double seconds) {
		StabilityClock bySize = new StabilityClock(DowningSettings.DEFAULT, LongUnaryOperator.identity());
		bySize.observe(Map.of(Some.node(1), Evidence.UNREACHABLE), 0);
		assertThat(bySize.decisionAt(members, 0) / 1000.0).isCloseTo(seconds, within(0.02));
	}

	@Property(tries = 300)
	void theDefaultDelayNeverDecreasesWithTheClusterSize(@ForAll @IntRange(min = 1, max = 20_000) int one,
			@ForAll @IntRange(min = 1, max = 20_000) int other) {
		assertThat(StabilityClock.bySize(Math.max(one, other)))
			.isGreaterThanOrEqualTo(StabilityClock.bySize(Math.min(one, other)))
			.isBetween(7000L, 30_000L);
	}

	private void observe(long now, int... unreachable) {
		observe(this.clock, now, unreachable);
	}

	private static void observe(StabilityClock clock, long now, int... unreachable) {
		Map<NodeId, Evidence> evidence = new TreeMap<>();
		for (int number : unreachable) {
			evidence.put(Some.node(number), Evidence.UNREACHABLE);
		}
		clock.observe(evidence, now);
	}

}
