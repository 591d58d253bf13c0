package io.clusterboot.benchmarks.discovery;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link DiscoveryCommand}. */
class DiscoveryCommandTests {

	private static final List<JsonNode> RESULTS = Stream
		.of(new Outcome(Contender.eureka, Event.kill, 5000, 2500, 100_300L, 100_400, false),
				new Outcome(Contender.clusterboot, Event.restart, 2000, 0, null, 40_000, true),
				new Outcome(Contender.clusterboot, Event.kill, 500, 0, null, 10_000, true),
				new Outcome(Contender.clusterboot, Event.kill, 500, 9, 400L, 10_400, true),
				new Outcome(Contender.clusterboot, Event.kill, 500, 2, 120L, 10_120, true),
				new Outcome(Contender.eureka, Event.freeze, 2000, 700, 30_000L, 40_000, true),
				new Outcome(Contender.eureka, Event.freeze, 5000, 2500, 100_300L, 100_400, false))
		.map((outcome) -> JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(outcome)))
		.toList();

	private final StringWriter out = new StringWriter();

	@Test
	void marksACountWhoseFailuresHaveNotEnded() {
		assertThat(DiscoveryCommand.table(RESULTS, "failed")).isEqualTo("""
				| failed requests | Cluster Boot | Eureka, defaults |
				|---|---:|---:|
				| rolling restart | 0 |  |
				| freeze |  | at least 1,600 (700 to 2,500) |
				| kill | 2 (0 to 9) | at least 2,500 |
				""");
	}

	@Test
	void statesNoTimeForFailuresThatHaveNotEnded() {
		assertThat(DiscoveryCommand.table(RESULTS, "times")).endsWith("""
				| freeze |  | not within 100 s in 1 of 2 |
				| kill | 0.1 s (0.0 s to 0.4 s) | not within 100 s |
				""");
	}

	@Test
	void addsUpTheTrials() {
		assertThat(DiscoveryCommand.table(RESULTS, "totals"))
			.endsWith("| kill | 11 of 1,500 in 3 trials | 2,500 of 5,000 in 1 trial |\n");
	}

	@Test
	void rejectsARateThatCannotReachEachInstance() {
		assertThat(execute("--rate=1")).isEqualTo(2);
		assertThat(this.out.toString()).contains("--rate must be at least 10");
	}

	@Test
	@Tag("long")
	void takesBothSystemsThroughEachEvent(@TempDir Path directory) throws IOException {
		Path file = directory.resolve("results.jsonl");
		assertThat(execute("--system=clusterboot,tuned", "--repetitions=1", "--rate=10", "--results=" + file))
			.as("%s", this.out)
			.isZero();
		assertThat(Files.readAllLines(file).stream().skip(1))
			.map((line) -> JsonMapper.shared().readValue(line, Outcome.class))
			.hasSize(6)
			.allMatch(Outcome::recovered)
			.filteredOn((outcome) -> outcome.event() == Event.freeze)
			.allMatch((outcome) -> outcome.failed() > 0);
	}

	private int execute(String... arguments) {
		return new CommandLine(new DiscoveryCommand()).setOut(new PrintWriter(this.out))
			.setErr(new PrintWriter(this.out))
			.execute(arguments);
	}

}
