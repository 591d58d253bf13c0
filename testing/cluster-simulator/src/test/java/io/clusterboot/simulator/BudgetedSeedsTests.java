package io.clusterboot.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.scenario.Scenario;
import io.clusterboot.simulator.scenario.Scenarios;
import io.clusterboot.simulator.schedule.Schedule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs random schedules and splits on all processors. To run more or other seeds, set
 * {@code -Dsimulator.scale=100 -Dsimulator.first-seed=1000000}. The message of a failure
 * contains the command that reproduces it.
 */
class BudgetedSeedsTests {

	/** The factor for the number of seeds. */
	private static final int SCALE = Integer.getInteger("simulator.scale", 1);

	private static final long FIRST = Long.getLong("simulator.first-seed", 1);

	private static final long MINUTE = 60_000;

	/** Every hundredth seed, from the first, runs twice to verify determinism. */
	private static final int REPEAT_INTERVAL = 100;

	@Test
	@Tag("slow")
	void invariantsHoldAndClustersRecoverWithRandomFaults() throws Exception {
		assertThat(failures(randomFaults().flatMap((runs) -> runs.stream().limit(eighthOf(runs))).toList())).isEmpty();
	}

	@Test
	@Tag("long")
	void invariantsHoldAndClustersRecoverWithTheRemainingSeeds() throws Exception {
		assertThat(failures(randomFaults().flatMap((runs) -> runs.stream().skip(eighthOf(runs))).toList())).isEmpty();
	}

	@Test
	@Tag("slow")
	void nodesThatRestartTogetherFormOneCluster() throws Exception {
		List<Run> runs = new ArrayList<>(runs("all-restart", 20, 3, 0));
		runs.addAll(runs("all-restart", 20, 10, 0));
		assertThat(failures(runs)).isEmpty();
	}

	@Test
	@Tag("slow")
	void onlyOneSideOfASplitActs() throws Exception {
		List<Run> runs = new ArrayList<>(runs("split-60-40", 5, 10, 0));
		runs.addAll(runs("split-50-50", 5, 10, 0));
		runs.addAll(runs("split-three-ways", 5, 10, 0));
		assertThat(failures(runs)).isEmpty();
	}

	@Test
	@Tag("long")
	void membersThatStallAreUnreachableNoMoreOftenThanIfEachNeighbourSentHeartbeats() {
		Scenario scenario = Scenarios.find("starvation").orElseThrow();
		List<Result> results = LongStream.rangeClosed(1, 20)
			.parallel()
			.mapToObj((seed) -> Simulation.run(scenario.schedule(seed, 20, 0), seed))
			.toList();

		assertThat(results).flatMap(Result::violations).isEmpty();
		assertThat(results.stream().mapToLong(Result::falsePositives).sum()).isLessThanOrEqualTo(86);
	}

	/** The longest runs come first, to keep all processors busy. */
	private static Stream<List<Run>> randomFaults() {
		return Stream.of(runs("crash-ten", 1, 1000, 0), runs("random", 20, 100, MINUTE / 2),
				runs("random", 208, 0, 10 * MINUTE), runs("random-liveness", 136, 0, 10 * MINUTE),
				runs("random-seedless", 72, 4, 10 * MINUTE), runs("random-succession", 100, 0, 5 * MINUTE),
				runs("random-overload", 24, 0, 3 * MINUTE));
	}

	/** Rounds up, so that no scenario is left out. */
	private static int eighthOf(List<Run> runs) {
		return (runs.size() + 7) / 8;
	}

	private static List<Run> runs(String name, int count, int nodes, long millis) {
		Scenario scenario = Scenarios.find(name).orElseThrow();
		return LongStream.range(FIRST, FIRST + (long) count * SCALE)
			.mapToObj((seed) -> new Run(scenario, seed, nodes, millis))
			.toList();
	}

	private static List<String> failures(List<Run> runs) throws Exception {
		assertThat(runs).as("runs with simulator.scale=%d", SCALE).isNotEmpty();
		List<String> failures = new ArrayList<>();
		ExecutorService processors = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
		try {
			for (Future<List<String>> violations : processors.invokeAll(runs)) {
				failures.addAll(violations.get());
			}
		}
		finally {
			processors.shutdownNow();
		}
		return failures;
	}

	/**
	 * One seed.
	 *
	 * @param scenario the scenario
	 * @param seed the seed
	 * @param nodes the number of nodes; 0 for the default
	 * @param millis the length in virtual ms; 0 for the default
	 */
	private record Run(Scenario scenario, long seed, int nodes, long millis) implements Callable<List<String>> {

		@Override
		public List<String> call() {
			Schedule schedule = this.scenario.schedule(this.seed, this.nodes, this.millis);
			Result result = Simulation.run(schedule, this.seed);
			List<String> failures = new ArrayList<>();
			result.violations().forEach((violation) -> failures.add(violation + ": " + command()));
			if (this.nodes == 0 && (this.seed - FIRST) % REPEAT_INTERVAL == 0
					&& !Simulation.run(schedule, this.seed).hash().equals(result.hash())) {
				failures.add("not deterministic: " + command());
			}
			return failures;
		}

		private String command() {
			return "java -jar testing/cluster-simulator/target/cluster-simulator.jar run " + this.scenario.name()
					+ " --seed " + this.seed + ((this.nodes > 0) ? " --nodes " + this.nodes : "")
					+ ((this.millis > 0) ? " --minutes " + this.millis / (double) MINUTE : "");
		}

	}

}
