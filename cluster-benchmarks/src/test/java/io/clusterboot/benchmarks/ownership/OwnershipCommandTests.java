package io.clusterboot.benchmarks.ownership;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the command measures the systems that need no server. The tests do not check
 * the results.
 */
@Tag("long")
@Tag("turn-ownership")
class OwnershipCommandTests {

	@Test
	void measuresLocksAndComparesThem() {
		List<JsonNode> lines = run("--system", "clusterboot,hazelcast", "--leaves", "0", "--crashes", "0");
		assertThat(lines.subList(0, 9)).allSatisfy((line) -> assertThat(line.path("count").asLong()).isPositive())
			.extracting((line) -> line.path("measure").asString())
			.containsExactly("lock_1", "ask_1", "lock_16", "lock_16_held", "lock_handover", "lock_1", "lock_16",
					"lock_16_held", "lock_handover");
		assertThat(lines.subList(9, lines.size()))
			.allSatisfy((line) -> assertThat(line.path("ratio").asDouble()).isPositive())
			.extracting((line) -> line.path("against").asString())
			.containsExactly("hazelcast", "hazelcast", "ask_1");
	}

	@Test
	void measuresHowFastASingletonContinues() {
		List<JsonNode> lines = run("--system", "clusterboot", "--leaves", "1", "--crashes", "1");
		assertThat(lines.subList(5, 8)).extracting((line) -> line.path("measure").asString())
			.containsExactly("singleton_leave", "singleton_pause", "singleton_crash");
		assertThat(lines.subList(5, 8)).allSatisfy((line) -> assertThat(line.path("count").asLong()).isOne());
	}

	private static List<JsonNode> run(String... arguments) {
		StringWriter out = new StringWriter();
		List<String> all = new ArrayList<>(List.of("--seconds", "1", "--warmup", "0"));
		all.addAll(List.of(arguments));
		int exit = new CommandLine(new OwnershipCommand()).setOut(new PrintWriter(out))
			.execute(all.toArray(String[]::new));
		assertThat(exit).isZero();
		return out.toString().lines().map(JsonMapper.shared()::readTree).toList();
	}

}
