package io.clusterboot.benchmarks.ownership;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the command measures the topology that needs no server.
 */
@Tag("long")
@Tag("turn-ownership")
class TakeoverCommandTests {

	@Test
	void measuresTheFailureOfAFollowerAndOfTheLeader() {
		StringWriter out = new StringWriter();
		int exit = new CommandLine(new TakeoverCommand()).setOut(new PrintWriter(out))
			.execute("--topology", "seeds", "--faults", "kill", "--rounds", "1");
		assertThat(exit).isZero();
		List<JsonNode> lines = out.toString().lines().map(JsonMapper.shared()::readTree).toList();
		assertThat(lines).extracting((line) -> line.path("owner").asString()).containsExactly("follower", "leader");
		assertThat(lines).allSatisfy((line) -> assertThat(line.path("millis").asLong()).isPositive());
	}

}
