package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.BenchmarksMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class FleetCommandTests {

	@Test
	void writesColumnForEachCommandAndBuildWithoutThreads() {
		List<JsonNode> lines = Stream
			.of(run("fleet idle"), figure("idle", "this build", "time", "12.5"),
					figure("idle", "this build", "thread main", "1.0"), figure("crowd", "this build", "failed", "0.0"),
					figure("idle", "this build", "runs", "300.0"), figure("idle", "baseline", "time", "40.0"),
					run("fleet idle --append"), figure("idle", "this build", "time", "13.0"),
					run("fleet idle --seconds=5 --append"), figure("idle", "this build", "time", "20.0"))
			.toList();
		assertThat(FleetCommand.table(lines, "idle")).isEqualTo("""
				| | `fleet idle` | `fleet idle`, baseline | `fleet idle --seconds=5` |
				|---|---:|---:|---:|
				| time | 12.5, 13 | 40 | 20 |
				| runs | 300 |  |  |
				""");
	}

	@Test
	void refusesTooFewReplicas() {
		StringWriter err = new StringWriter();
		assertThat(new CommandLine(new FleetCommand()).setErr(new PrintWriter(err)).execute("scale", "--replicas=3"))
			.isEqualTo(2);
		assertThat(err.toString()).contains("--replicas must be between 4 and 248");
	}

	@Test
	@Tag("long")
	void growsLosesMembersAndShrinks(@TempDir Path directory) throws IOException {
		Path file = directory.resolve("results.jsonl");
		assertThat(new CommandLine(BenchmarksMain.class).execute("fleet", "scale", "--replicas=7", "--seconds=2",
				"--results=" + file))
			.isZero();
		List<JsonNode> lines = Files.readAllLines(file).stream().map(JsonMapper.shared()::readTree).toList();
		assertThat(FleetCommand.table(lines, "scale")).contains("| doubled runs | 0 |",
				"| shrinking: failed requests | 0 |");
	}

	private static JsonNode run(String command) {
		return JsonMapper.shared().createObjectNode().put("command", command);
	}

	private static JsonNode figure(String situation, String build, String name, String value) {
		return JsonMapper.shared()
			.readTree("{\"situation\":\"%s\",\"build\":\"%s\",\"name\":\"%s\",\"value\":%s}".formatted(situation, build,
					name, value));
	}

}
