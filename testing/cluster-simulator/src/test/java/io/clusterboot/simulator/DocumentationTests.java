package io.clusterboot.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.scenario.Scenarios;
import io.clusterboot.simulator.schedule.ScheduleReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the examples of {@code docs/internals/simulator.md} and {@code schedules.md}.
 */
class DocumentationTests {

	private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

	@ParameterizedTest
	@MethodSource("examples")
	@Tag("slow")
	void everyExamplePasses(String yaml) {
		assertThat(Simulation.run(ScheduleReader.read(yaml), 1).violations()).isEmpty();
	}

	private static List<String> examples() throws IOException {
		return EXAMPLE.matcher(text()).results().map((match) -> match.group(1)).toList();
	}

	private static String text() throws IOException {
		Path pages = Path.of("../../docs/internals");
		return Files.readString(pages.resolve("simulator.md")) + Files.readString(pages.resolve("schedules.md"));
	}

	@Test
	void everyScenarioInACommandExists() throws IOException {
		assertThat(Pattern.compile("simulator\\.jar run ([a-z0-9-]+)")
			.matcher(text())
			.results()
			.map((match) -> match.group(1))).isNotEmpty()
			.allSatisfy((name) -> assertThat(Scenarios.find(name)).as(name).isPresent());
	}

}
