package io.clusterboot.simulator.random;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

import io.clusterboot.simulator.schedule.IntervalExpectation;
import io.clusterboot.simulator.schedule.NetworkFault;
import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleReader;
import io.clusterboot.simulator.schedule.ScheduleWriter;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.StateExpectation;
import io.clusterboot.simulator.schedule.TimedFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RandomSchedules}.
 */
@Tag("slow")
class RandomSchedulesTests {

	@Test
	void drawsTheSameScheduleForTheSameSeed() {
		assertThat(safety(5)).isEqualTo(safety(5)).isNotEqualTo(safety(6));
	}

	@Test
	void everyScheduleCanBeWrittenAndReadAgain() {
		for (long seed = 1; seed <= 200; seed++) {
			assertThat(ScheduleReader.read(ScheduleWriter.write(safety(seed)))).isEqualTo(safety(seed));
			assertThat(ScheduleReader.read(ScheduleWriter.write(liveness(seed)))).isEqualTo(liveness(seed));
		}
	}

	@Test
	void eachSeedUsesSomeKindsOfFaultsAndTogetherTheyUseAll() {
		Set<String> seen = new HashSet<>();
		for (long seed = 1; seed <= 100; seed++) {
			List<String> kinds = kindsOfFaults(safety(seed));
			assertThat(kinds).as("seed " + seed).hasSizeBetween(0, 15);
			seen.addAll(kinds);
		}
		assertThat(seen).containsExactlyInAnyOrder("crash", "start", "restart", "leave", "down", "pause", "slow",
				"stall", "clock-jump", "witness-away", "replay", "cut", "loss", "delay", "resets", "slow-receiver",
				"proxy", "overload");
		assertThat(LongStream.rangeClosed(1, 100).mapToObj((seed) -> kindsOfFaults(safety(seed)).size()).distinct())
			.hasSizeGreaterThan(5);
	}

	@Test
	void drawsTheNumberOfNodesUnlessItIsGiven() {
		assertThat(LongStream.rangeClosed(1, 2000).mapToObj((seed) -> safety(seed).nodes()))
			.allMatch((nodes) -> nodes >= 2 && nodes <= 20)
			.contains(2, 20);
		assertThat(RandomSchedules.safety("random", 1, 7, 60_000).nodes()).isEqualTo(7);
	}

	@Test
	void drawsSeedNodesQuorumModeAndChangesOfSettings() {
		List<Schedule> schedules = LongStream.rangeClosed(1, 300).mapToObj(RandomSchedulesTests::safety).toList();
		assertThat(schedules).extracting((schedule) -> schedule.settings().get("clusterboot.quorum.mode"))
			.contains(null, "witness", "none");
		assertThat(schedules).extracting((schedule) -> schedule.seedNodes().text().split(",").length)
			.contains(1, 2, 3, 4, 5);
		assertThat(schedules).anyMatch((schedule) -> !schedule.started().equals(Selector.ALL));
		List<NodeFault.Restart> restarts = schedules.stream()
			.flatMap((schedule) -> schedule.faults().stream())
			.map(TimedFault::fault)
			.filter(NodeFault.Restart.class::isInstance)
			.map(NodeFault.Restart.class::cast)
			.toList();
		assertThat(restarts).anyMatch((restart) -> restart.seedNodes() != null)
			.anyMatch((restart) -> restart.settings().containsKey("clusterboot.failure-detector.observers"));
	}

	@Test
	void drawsTimeoutFactorsForAllNodesForSingleOnesAndForRestarts() {
		String factor = "clusterboot.timeout-factor";
		List<Schedule> schedules = LongStream.rangeClosed(1, 100).mapToObj(RandomSchedulesTests::safety).toList();
		assertThat(schedules).extracting((schedule) -> schedule.settings().get(factor)).contains(null, "2", "3");
		assertThat(schedules).flatMap(Schedule::nodeSettings)
			.extracting((node) -> node.settings().get(factor))
			.contains("1", "2", "3");
		assertThat(schedules).flatMap(Schedule::faults)
			.anyMatch((timed) -> timed.fault() instanceof NodeFault.Restart restart
					&& restart.settings().containsKey(factor));
	}

	@Test
	void halfOfTheSchedulesHaveNoSeedNodes() {
		for (long seed = 1; seed <= 10; seed++) {
			assertThat(safety(seed).seedNodes().equals(Selector.NONE)).isEqualTo(seed % 2 == 0);
			assertThat(liveness(seed).seedNodes().equals(Selector.NONE)).isEqualTo(seed % 2 == 0);
		}
	}

	@Test
	void drawsCutsAndOutagesOfTheWitnessThatLastUpTo90Seconds() {
		List<TimedFault> faults = LongStream.rangeClosed(1, 100)
			.mapToObj((seed) -> RandomSchedules.safety("random", seed, 3, RandomSchedules.MILLIS))
			.flatMap((schedule) -> schedule.faults().stream())
			.filter((timed) -> timed.duration() > 80_000)
			.toList();
		assertThat(faults).allMatch((timed) -> timed.duration() <= 90_000)
			.extracting(TimedFault::fault)
			.contains(new NodeFault.WitnessAway(Selector.of(List.of(0, 1, 2))))
			.anyMatch((fault) -> fault instanceof NetworkFault.Cut cut && cut.refuses())
			.anyMatch((fault) -> fault instanceof NetworkFault.Cut cut && !cut.refuses());
	}

	@Test
	void livenessFaultsEndBeforeTheExpectations() {
		for (long seed = 1; seed <= 200; seed++) {
			Schedule schedule = liveness(seed);
			assertThat(schedule.faults())
				.allMatch((timed) -> endsAt(timed, schedule.millis()) <= schedule.millis() - 70_000);
			assertThat(schedule.expectations()).first()
				.satisfies(
						(expected) -> assertThat(expected.expectation()).isInstanceOf(StateExpectation.Agreed.class));
		}
	}

	@Test
	void expectsNoHealthyNodeToBeDownedWhenFewNodesAreFaulty() {
		assertThat(LongStream.rangeClosed(1, 50).mapToObj(RandomSchedulesTests::liveness))
			.anyMatch((schedule) -> schedule.expectations()
				.stream()
				.anyMatch((expected) -> expected.expectation() instanceof IntervalExpectation.NeverDowned));
	}

	private static List<String> kindsOfFaults(Schedule schedule) {
		return schedule.faults().stream().map((timed) -> timed.fault().kind()).distinct().toList();
	}

	/** Returns when the last repetition is over, in a run that ends at a time. */
	private static long endsAt(TimedFault timed, long end) {
		if (timed.fault().lasts() && timed.duration() == 0) {
			return end;
		}
		long last = timed.at();
		if (timed.every() > 0) {
			long most = Math.max(0, (end - timed.at() - 1) / timed.every());
			last += timed.every() * ((timed.times() > 0) ? Math.min(timed.times() - 1, most) : most);
		}
		return Math.min(end, last + timed.duration());
	}

	private static Schedule safety(long seed) {
		return RandomSchedules.safety("random", seed, 0, RandomSchedules.MILLIS);
	}

	private static Schedule liveness(long seed) {
		return RandomSchedules.liveness("random-liveness", seed, 0, RandomSchedules.MILLIS);
	}

}
