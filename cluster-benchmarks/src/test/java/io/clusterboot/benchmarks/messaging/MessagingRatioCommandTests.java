package io.clusterboot.benchmarks.messaging;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MessagingRatioCommand}.
 */
class MessagingRatioCommandTests {

	@Test
	void alternatesTheBuildsAndDividesWithinEachRound(@TempDir Path directory) throws IOException {
		String baseline = Files.createFile(directory.resolve("benchmarks.jar")).toString();
		List<Boolean> ranBaseline = new ArrayList<>();
		MessagingRatioCommand command = new MessagingRatioCommand((classPath, arguments) -> {
			int speed = 1 + ranBaseline.size() / 2;
			ranBaseline.add(classPath.equals(baseline));
			return "a line of the log\n{\"measure\":\"ask_1\",\"perSecond\":"
					+ speed * (classPath.equals(baseline) ? 100 : 80) + "}";
		});
		StringWriter out = new StringWriter();
		assertThat(
				new CommandLine(command).setOut(new PrintWriter(out)).execute("--baseline", baseline, "--rounds", "3"))
			.isZero();
		assertThat(ranBaseline).containsExactly(false, true, true, false, false, true);
		assertThat(JsonMapper.shared().readTree(out.toString()).at("/ratio/mean").asDouble()).isEqualTo(0.8);
	}

}
