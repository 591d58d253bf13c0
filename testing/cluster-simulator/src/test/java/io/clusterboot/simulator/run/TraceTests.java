package io.clusterboot.simulator.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the documented traces with the behaviour of the protocol.
 */
class TraceTests {

	private static final Path TRACES = Path.of("../..", "docs", "internals", "traces");

	@ParameterizedTest
	@ValueSource(strings = { "join", "leave", "failed-probe", "split" })
	void protocolMatchesTheDocumentedTrace(String name) throws IOException {
		Schedule schedule = ScheduleReader.read(Files.readString(TRACES.resolve(name + ".yaml")));
		List<String> lines = new ArrayList<>();
		Result result = Simulation.runWithTrace(schedule, 1, lines::add);
		assertThat(result.violations()).isEmpty();
		assertThat(lines).as("If the change is intended, update the file in docs/internals/traces: "
				+ "java -jar testing/cluster-simulator/target/cluster-simulator.jar run --file %1$s.yaml --trace %1$s.txt",
				name)
			.isEqualTo(Files.readAllLines(TRACES.resolve(name + ".txt")));
	}

}
