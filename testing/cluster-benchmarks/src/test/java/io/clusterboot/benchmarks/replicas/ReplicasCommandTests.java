package io.clusterboot.benchmarks.replicas;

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

/** Runs the command briefly, with the systems that need no server. */
class ReplicasCommandTests {

	private final StringWriter out = new StringWriter();

	@Test
	@Tag("long")
	void takesEachMeasureOfThisBuild() {
		assertThat(execute("--system=clusterboot")).as("%s", this.out).isZero();
		for (Measure measure : Measure.values()) {
			assertThat(this.out.toString()).contains("round 2, " + measure + ": {clusterboot=",
					"| `" + measure + "` |");
		}
	}

	@Test
	@Tag("long")
	void comparesEntitiesWithHazelcast() {
		assertThat(execute("--system=clusterboot,hazelcast", "--measure=entity,entities", "--bare")).as("%s", this.out)
			.isZero();
		assertThat(this.out.toString()).contains("| measure | Cluster Boot | Hazelcast | ratio |",
				"| entity call, µs |");
	}

	@Test
	@Tag("long")
	void recordsTheTurnsOfPekkoAndOfAPlainCache(@TempDir Path directory) throws IOException {
		Path file = directory.resolve("results.jsonl");
		assertThat(execute("--system=pekko,caffeine", "--measure=call,messages,hit", "--results=" + file))
			.as("%s", this.out)
			.isZero();
		List<JsonNode> turns = Files.readAllLines(file).stream().skip(1).map(JsonMapper.shared()::readTree).toList();
		assertThat(turns).hasSize(9);
		String table = ReplicasCommand.table(turns, "cpu");
		assertThat(table).contains("| Pekko | plain cache |", "| `call` |", "| `messages` |", "| `hit` |");
		assertThat(this.out.toString()).contains(table);
	}

	@Test
	@Tag("long")
	void comparesLargeCallsAndStreamsWithGrpc() {
		assertThat(execute("--system=clusterboot,grpc", "--measure=call900k,stream")).as("%s", this.out).isZero();
		assertThat(this.out.toString()).contains("| measure | Cluster Boot | gRPC | ratio |",
				"| call with 900 KB, µs |", "| stream of 100,000 elements, µs |");
	}

	@Test
	void rejectsTheSystemBaselineWithoutItsCheckout() {
		assertThat(execute("--system=baseline")).isEqualTo(2);
		assertThat(this.out.toString()).contains("--baseline and the system baseline need each other");
	}

	private int execute(String... arguments) {
		Stream<String> briefly = Stream.of("--warmup-rounds=1", "--rounds=3", "--millis=1",
				"--java-option=-XX:TieredStopAtLevel=1");
		return new CommandLine(new ReplicasCommand()).setOut(new PrintWriter(this.out))
			.setErr(new PrintWriter(this.out))
			.execute(Stream.concat(briefly, Stream.of(arguments)).toArray(String[]::new));
	}

}
