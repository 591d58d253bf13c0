package io.clusterboot.benchmarks.messaging;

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
 * Tests for {@link MessagingRatioCommand}.
 */
@Tag("long")
@Tag("turn-messaging")
class MessagingRatioCommandTests {

	@Test
	void printsARatioForEachMeasure() {
		StringWriter out = new StringWriter();
		int exit = new CommandLine(new MessagingRatioCommand()).setOut(new PrintWriter(out))
			.execute("--baseline", System.getProperty("java.class.path"), "--rounds", "3", "--millis", "50", "--warmup",
					"1");
		assertThat(exit).isZero();
		List<JsonNode> lines = out.toString().lines().map(JsonMapper.shared()::readTree).toList();
		assertThat(lines).extracting((line) -> line.path("measure").asString()).isEqualTo(BuildRates.MEASURES);
		assertThat(lines).allSatisfy((line) -> assertThat(line.at("/ratio/mean").asDouble()).isPositive());
	}

}
