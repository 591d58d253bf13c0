package io.clusterboot.benchmarks.workers;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Runs the command briefly. */
class WorkersCommandTests {

	private final StringWriter out = new StringWriter();

	@TempDir
	private Path directory;

	@Test
	@Tag("long")
	void takesEachMeasure() throws IOException {
		Path file = this.directory.resolve("results.jsonl");
		assertThat(execute("--ids=1000", "--seconds=1", "--connections=5,16", "--rows=5", "--results=" + file,
				"--java-option=-XX:TieredStopAtLevel=1"))
			.as("%s", this.out)
			.isZero();
		List<JsonNode> results = Files.readAllLines(file).stream().skip(1).map(JsonMapper.shared()::readTree).toList();
		assertThat(WorkersCommand.table(results, "idle")).contains("\n| 1,000 |");
		assertThat(WorkersCommand.table(results, "outbox")).contains("\n| 5 |", "\n| no limit |")
			.containsAnyOf("6 / 5 / 5", "5 / 6 / 5", "5 / 5 / 6");
	}

	@Test
	void findsARowThatIsRepeated() throws IOException {
		Broker broker = new Broker(this.directory);
		broker.append(3, 0);
		broker.append(3, 1);
		broker.checkOrder(3);
		broker.append(3, 1);
		assertThatIllegalStateException().isThrownBy(() -> broker.checkOrder(3))
			.withMessage("Partition 3 has row 1 in place of 2");
	}

	@Test
	void rejectsAReplicaWithoutConnections() {
		assertThat(execute("--connections=0")).isEqualTo(2);
		assertThat(this.out.toString()).contains("--connections must be positive");
	}

	private int execute(String... arguments) {
		return new CommandLine(new WorkersCommand()).setOut(new PrintWriter(this.out))
			.setErr(new PrintWriter(this.out))
			.execute(arguments);
	}

}
