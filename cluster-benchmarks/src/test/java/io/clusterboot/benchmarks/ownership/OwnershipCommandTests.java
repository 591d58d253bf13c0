package io.clusterboot.benchmarks.ownership;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the command measures the systems that need no server. The tests do not check
 * the results.
 */
@Tag("slow")
class OwnershipCommandTests {

	@ParameterizedTest
	@ValueSource(strings = { "clusterboot", "hazelcast" })
	void measuresLocks(String system) {
		List<JsonNode> lines = run("--system", system, "--leaves", "0", "--crashes", "0");
		assertThat(lines).extracting((line) -> line.path("measure").asString())
			.containsExactly("lock_1", "lock_16", "lock_handover");
		assertThat(lines).allSatisfy((line) -> assertThat(line.path("count").asLong()).isPositive());
	}

	@Test
	void measuresHowFastASingletonContinues() {
		List<JsonNode> lines = run("--system", "clusterboot", "--leaves", "1", "--crashes", "1");
		assertThat(lines.subList(3, 6)).extracting((line) -> line.path("measure").asString())
			.containsExactly("singleton_leave", "singleton_pause", "singleton_crash");
		assertThat(lines.subList(3, 6)).allSatisfy((line) -> assertThat(line.path("count").asLong()).isOne());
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
