package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.clusterboot.system.History.Finding;
import io.clusterboot.system.History.Freeze;
import io.clusterboot.system.History.Kind;
import io.clusterboot.system.History.Work;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HistoryTests {

	private static final long ONE = 1;

	private static final long OTHER = 2;

	private static final Freeze ONE_IS_FROZEN = new Freeze(ONE, at(10), at(30));

	@Test
	void acceptsHoldsAndRunsThatTakeTurns() {
		assertThat(violations(hold(OTHER, 2, 5, 9), hold(ONE, 1, 0, 5), run(ONE, 1, 0, 0), run(ONE, 1, 2, 2),
				run(OTHER, 7, 4, 8)))
			.isEmpty();
	}

	@Test
	void findsAnOverlapWithEachHoldDuringALongOne() {
		assertThat(violations(hold(ONE, 1, 0, 9), hold(OTHER, 2, 1, 2), hold(OTHER, 3, 3, 4)))
			.containsExactly(Kind.OVERLAP, Kind.OVERLAP);
	}

	@Test
	void findsADoubledRunThatStartsMuchLater() {
		assertThat(violations(run(ONE, 1, 0, 0), run(ONE, 1, 2, 2), run(OTHER, 2, 0, 60)))
			.containsExactly(Kind.DOUBLED_RUN);
	}

	@Test
	void findsEachTokenBelowTheHighestOne() {
		assertThat(violations(hold(ONE, 9, 0, 1), hold(OTHER, 2, 2, 3), hold(OTHER, 3, 4, 5)))
			.containsExactly(Kind.FALLING_TOKEN, Kind.FALLING_TOKEN);
	}

	@Test
	void findsATokenThatTwoHoldsOrTwoOwnersShare() {
		assertThat(violations(hold(ONE, 1, 0, 1), hold(ONE, 1, 2, 3))).containsExactly(Kind.FALLING_TOKEN);
		assertThat(violations(run(ONE, 1, 0, 0), run(OTHER, 1, 2, 2))).containsExactly(Kind.FALLING_TOKEN);
	}

	@Test
	void acceptsThatAThawedOwnerEndsItsWorkWithALowerToken() {
		for (Work stale : List.of(hold(ONE, 1, 5, 31), hold(ONE, 1, 31, 32))) {
			History history = new History(List.of(stale, hold(OTHER, 2, 18, 40)), List.of(ONE_IS_FROZEN));
			assertThat(history.violations()).isEmpty();
			assertThat(history.ofThawedOwners()).containsExactly(stale);
		}
	}

	@Test
	void aFreezeExcusesNothingElse() {
		assertThat(withFreeze(hold(ONE, 1, 5, 33), hold(OTHER, 2, 18, 40))).as("too long")
			.containsExactly(Kind.OVERLAP);
		assertThat(withFreeze(hold(ONE, 3, 5, 31), hold(OTHER, 2, 18, 19))).as("a higher token")
			.containsExactly(Kind.OVERLAP, Kind.FALLING_TOKEN);
		assertThat(withFreeze(hold(ONE, 1, 5, 31), hold(OTHER, 2, 8, 40))).as("replaced before the freeze")
			.containsExactly(Kind.OVERLAP);
		assertThat(withFreeze(hold(OTHER, 1, 5, 31), hold(3, 2, 18, 40))).as("another process")
			.containsExactly(Kind.OVERLAP);
		assertThat(withFreeze(hold(ONE, 1, 5, 31), hold(ONE, 2, 31, 32), hold(OTHER, 3, 18, 19))).as("new work")
			.containsExactly(Kind.FALLING_TOKEN);
		assertThat(withFreeze(run(ONE, 1, 10, 30), run(OTHER, 2, 10, 18))).as("a doubled run")
			.containsExactly(Kind.DOUBLED_RUN);
	}

	@Test
	void namesTheKeysWithoutProgress() {
		List<String> keys = List.of("lock", "job");
		assertThat(new History(List.of(), List.of()).idleSince(at(0), keys)).isEqualTo(keys);
		assertThat(new History(List.of(hold(ONE, 1, 0, 9), run(ONE, 1, 6, 6)), List.of()).idleSince(at(5), keys))
			.containsExactly("lock");
	}

	@Test
	void measuresGapsUpToTheLimitsOfThePeriod() {
		History history = new History(List.of(hold(ONE, 1, 10, 20), hold(ONE, 2, 23, 30)), List.of());
		assertThat(history.longestGap("lock", at(11), at(19))).isZero();
		assertThat(history.longestGap("lock", at(11), at(29))).isEqualTo(Duration.ofSeconds(3));
		assertThat(history.longestGap("lock", at(5), at(29))).isEqualTo(Duration.ofSeconds(5));
		assertThat(history.longestGap("lock", at(11), at(37))).isEqualTo(Duration.ofSeconds(7));
	}

	@Test
	void acceptsThatRunsAndInstancesOfAPartitionShareATokenInOneProcess() {
		assertThat(violations(partition(0, ONE, 1, 0, 1), partition(0, ONE, 1, 2, 3), partition(0, OTHER, 2, 3, 4),
				partition(1, OTHER, 1, 0, 4)))
			.isEmpty();
	}

	@Test
	void findsAPartitionThatRunsTwice() {
		assertThat(violations(partition(0, ONE, 1, 0, 5), partition(0, OTHER, 2, 4, 6))).as("in two processes")
			.containsExactly(Kind.OVERLAP);
		assertThat(violations(partition(0, ONE, 1, 0, 5), partition(0, ONE, 1, 4, 6))).as("in one process")
			.containsExactly(Kind.OVERLAP);
		assertThat(violations(partition(0, ONE, 1, 0, 1), partition(0, OTHER, 2, 2, 3), partition(0, ONE, 1, 4, 5)))
			.as("in turns")
			.containsExactly(Kind.FALLING_TOKEN);
		assertThat(violations(partition(0, ONE, 1, 0, 1), partition(0, OTHER, 1, 2, 3))).as("with one token")
			.containsExactly(Kind.FALLING_TOKEN);
	}

	@Test
	void aThawedOwnerMayEndARunOfAPartitionButNotBeginAnother() {
		Work stale = partition(0, ONE, 1, 9, 31);
		Work successor = partition(0, OTHER, 2, 18, 19);
		assertThat(withFreeze(stale, successor)).isEmpty();
		assertThat(withFreeze(stale, successor, partition(0, ONE, 1, 31, 32))).containsExactly(Kind.FALLING_TOKEN);
	}

	@Test
	void measuresThePauseOfThePartitionThatWaitsLongest() {
		History history = new History(
				List.of(partition(0, ONE, 1, 0, 20), partition(1, ONE, 1, 0, 5), partition(1, OTHER, 2, 12, 20)),
				List.of());
		assertThat(history.longestGap(Partitions.keys(2), at(0), at(20))).isEqualTo(Duration.ofSeconds(7));
		assertThat(history.longestGap(Partitions.keys(3), at(0), at(20))).as("with one that never runs")
			.isEqualTo(Duration.ofSeconds(20));
	}

	@Test
	void findsPartitionsOfANewRangeThatBeginBeforeTheLastOldOneHasEnded() {
		Work early = partition(2, OTHER, 3, 8, 9);
		History history = new History(List.of(partition(0, ONE, 1, 0, 5), partition(1, ONE, 2, 0, 10), early,
				partition(0, OTHER, 4, 10, 11), hold(OTHER, 5, 0, 1), hold(ONE, 6, 2, 20)), List.of());
		assertThat(history.earlyPartitionsOf(List.of(OTHER))).containsExactly(early);
	}

	private static List<Kind> violations(Work... work) {
		return new History(List.of(work), List.of()).violations().stream().map(Finding::kind).toList();
	}

	private static List<Kind> withFreeze(Work... work) {
		return new History(List.of(work), List.of(ONE_IS_FROZEN)).violations().stream().map(Finding::kind).toList();
	}

	private static Work hold(long process, long token, int start, int end) {
		return new Work("lock", process, token, null, at(start), at(end), null);
	}

	private static Work run(long process, long token, int due, int start) {
		return new Work("job", process, token, at(due), at(start), at(start + 1), null);
	}

	private static Work partition(int id, long process, long token, int start, int end) {
		return new Work(Partitions.PREFIX + id, process, token, null, at(start), at(end), null);
	}

	private static Instant at(int second) {
		return Instant.ofEpochSecond(second);
	}

}
