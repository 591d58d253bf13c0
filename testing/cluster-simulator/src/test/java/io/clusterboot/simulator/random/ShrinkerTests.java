package io.clusterboot.simulator.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.NodeSettings;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.Spread;
import io.clusterboot.simulator.schedule.TimedFault;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Shrinker}.
 */
class ShrinkerTests {

	private static final TimedFault CAUSE = TimedFault.once(new NodeFault.Pause(new Selector("[1, 8]")), 90_000,
			40_000);

	private static final TimedFault SECOND_CAUSE = TimedFault.once(new NodeFault.Crash(new Selector("2"), Spread.NONE),
			30_000, 0);

	@Test
	void removesNodesFromAScheduleWithoutSeedNodes() {
		Schedule seedless = Schedule.withoutFaults("seedless", 8, 60_000).withSeedNodes(Selector.NONE);
		assertThat(new Shrinker((schedule) -> schedule.nodes() >= 2, 100).shrink(seedless, 1000).nodes()).isEqualTo(2);
	}

	@Test
	void findsTheFaultThatCausesTheFailure() {
		Schedule smallest = new Shrinker((schedule) -> pauses(schedule, 5000), 400).shrink(schedule(CAUSE), 95_000);
		assertThat(smallest.faults()).singleElement().satisfies((timed) -> {
			assertThat(timed.fault()).isEqualTo(new NodeFault.Pause(new Selector("1")));
			assertThat(timed.duration()).isEqualTo(5000);
		});
		assertThat(smallest.nodes()).isEqualTo(2);
		assertThat(smallest.millis()).isEqualTo(95_001);
	}

	@Test
	void keepsTheSettingsOfRemainingNodes() {
		NodeSettings some = new NodeSettings(Selector.of(List.of(1, 8)), null, Map.of("clusterboot.roles", "core"));
		Schedule schedule = schedule(CAUSE).withNodeSettings(List.of(some));
		Schedule smallest = new Shrinker((candidate) -> pauses(candidate, 5000), 400).shrink(schedule, 95_000);
		assertThat(smallest.nodes()).isEqualTo(2);
		assertThat(smallest.nodeSettings())
			.containsExactly(new NodeSettings(new Selector("1"), null, Map.of("clusterboot.roles", "core")));
	}

	@Test
	void keepsTwoFaultsThatCauseTheFailureTogether() {
		Predicate<Schedule> both = (schedule) -> pauses(schedule, 1) && schedule.faults().contains(SECOND_CAUSE);
		Schedule smallest = new Shrinker(both, 400).shrink(schedule(SECOND_CAUSE, CAUSE), 95_000);
		assertThat(smallest.faults()).extracting((timed) -> timed.fault().kind())
			.containsExactlyInAnyOrder("crash", "pause");
	}

	@Test
	void removesAllFaultsWhenTheFailureNeedsNone() {
		assertThat(new Shrinker((schedule) -> true, 400).shrink(schedule(CAUSE), 95_000).faults()).isEmpty();
	}

	@Test
	void returnsTheSameScheduleWhenItCannotBeReduced() {
		Schedule schedule = schedule(CAUSE);
		assertThat(new Shrinker(schedule::equals, 400).shrink(schedule, 599_999)).isEqualTo(schedule);
	}

	@Test
	void isDeterministicAndRespectsTheLimitOfTries() {
		AtomicInteger tries = new AtomicInteger();
		Predicate<Schedule> counting = (schedule) -> {
			tries.incrementAndGet();
			return pauses(schedule, 5000);
		};
		Schedule first = new Shrinker(counting, 20).shrink(schedule(CAUSE), 95_000);
		assertThat(tries).hasValueLessThanOrEqualTo(20);
		assertThat(new Shrinker(counting, 20).shrink(schedule(CAUSE), 95_000)).isEqualTo(first);
	}

	private static boolean pauses(Schedule schedule, long atLeast) {
		return schedule.faults()
			.stream()
			.anyMatch((timed) -> timed.fault().kind().equals("pause")
					&& timed.fault().nodes().below(2).equals(new Selector("1")) && timed.duration() >= atLeast);
	}

	/** Returns a schedule with these faults and forty irrelevant ones. */
	private static Schedule schedule(TimedFault... relevant) {
		List<TimedFault> faults = new ArrayList<>(List.of(relevant));
		for (int i = 0; i < 40; i++) {
			faults.add(TimedFault.once(new NodeFault.Slow(new Selector("[" + (i % 5) + ", 7]"), 5), 5000L * i, 3000));
		}
		return Schedule.withoutFaults("planted", 12, 600_000).withFaults(faults);
	}

}
