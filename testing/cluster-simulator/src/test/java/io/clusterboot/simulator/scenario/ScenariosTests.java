package io.clusterboot.simulator.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.schedule.Schedule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Scenarios}. Each scenario must pass with its smallest number of nodes.
 */
class ScenariosTests {

	/** The length of long scenarios in this test, in virtual minutes. */
	private static final Map<String, Integer> SHORTER = Map.of("churn", 10);

	/** One scenario for each kind of event. All of them together take too long. */
	private static final List<String> BASIC = List.of("formation", "leave", "leader-crash", "pause-15s", "split-60-40",
			"two-replicas-witness", "owners-crash");

	@ParameterizedTest
	@FieldSource("BASIC")
	@Tag("slow")
	void basicScenarioPassesWithTheSmallestNumberOfNodes(String name) {
		assertPasses(name);
	}

	@ParameterizedTest
	@MethodSource("otherNames")
	@Tag("slow")
	void otherScenarioPassesWithTheSmallestNumberOfNodes(String name) {
		assertPasses(name);
	}

	@Test
	void theLimitForATakeoverAllowsForASlowAnswerOfTheWitness() {
		long seed = 880_001;
		Schedule schedule = Scenarios.find("owners-with-witness").orElseThrow().schedule(seed, 2, 0);
		assertThat(Simulation.run(schedule, seed).violations()).isEmpty();
	}

	private static void assertPasses(String name) {
		Scenario scenario = Scenarios.find(name).orElseThrow();
		int nodes = Stream.concat(Stream.of(scenario.nodes()), scenario.sizes().stream())
			.min(Integer::compare)
			.orElse(0);
		Schedule schedule = scenario.schedule(1, nodes, SHORTER.getOrDefault(name, 0) * 60_000L);
		Result result = Simulation.run(schedule, 1);
		assertThat(result.violations()).as("%s with %s nodes, seed 1", name, nodes).isEmpty();
	}

	private static List<String> otherNames() {
		return names().stream().filter((name) -> !BASIC.contains(name)).toList();
	}

	private static List<String> names() {
		return Scenarios.all().stream().map(Scenario::name).toList();
	}

	@Test
	void listsEveryScenarioFile() throws IOException {
		try (Stream<Path> files = Files.list(Path.of("src/main/resources/scenarios"))) {
			List<String> written = files.map((file) -> file.getFileName().toString().replace(".yaml", "")).toList();
			assertThat(names()).containsAll(written)
				.contains("random", "random-liveness", "random-seedless", "random-succession", "random-overload")
				.doesNotHaveDuplicates();
			assertThat(names()).hasSize(written.size() + 5);
		}
	}

	@Test
	void everyScenarioHasADescriptionInOneLine() {
		assertThat(Scenarios.all()).allSatisfy((scenario) -> {
			assertThat(scenario.description()).isNotBlank().hasSizeLessThan(120).doesNotContain("\n");
			scenario.sizes().forEach((size) -> assertThat(scenario.schedule(1, size, 0).nodes()).isEqualTo(size));
		});
	}

	@Test
	void findsNoScenarioWithAnUnknownName() {
		assertThat(Scenarios.find("no-such-thing")).isEmpty();
	}

}
