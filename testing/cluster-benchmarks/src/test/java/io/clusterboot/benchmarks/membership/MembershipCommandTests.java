package io.clusterboot.benchmarks.membership;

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
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the command briefly. */
class MembershipCommandTests {

	private final StringWriter out = new StringWriter();

	@TempDir
	private Path directory;

	@Test
	@Tag("long")
	@Tag("network")
	void formsAClusterOfEachSystem() throws IOException {
		Results results = measure("--measure=form");
		for (Contender system : List.of(Contender.clusterboot, Contender.pekko, Contender.scalecube)) {
			assertMeasured(results, system, Figure.firstFormMillis, Figure.formMillis);
		}
	}

	@Test
	@Tag("long")
	@Tag("network")
	void losesMembersAndReadsIdleProcesses() throws IOException {
		Results results = measure("--system=clusterboot", "--measure=crash,leave,idle");
		assertMeasured(results, Contender.clusterboot, Figure.crashReportedMillis, Figure.crashRemovedMillis,
				Figure.leaveReportedMillis, Figure.leaveRemovedMillis, Figure.idleCpuMillis, Figure.idleJvmMillis,
				Figure.idleBytes);
		assertThat(this.out.toString()).contains("### 3 members", "| crash: reported, s |");
	}

	@Test
	void rejectsAClusterThatCannotOutvoteALostMember() {
		assertThat(execute(Stream.of("--nodes=2"))).isEqualTo(2);
		assertThat(this.out.toString()).contains("--nodes must be at least 3");
	}

	private void assertMeasured(Results results, Contender system, Figure... figures) {
		for (Figure figure : figures) {
			assertThat(results.summary(system, 3, figure)).as("%s of %s in %s", figure, system, this.out)
				.get()
				.matches((summary) -> summary.median() > 0 && !summary.timedOut());
		}
	}

	private Results measure(String... arguments) throws IOException {
		assumeTrue(System.getProperty("os.name").equals("Linux") && System.getProperty("user.name").equals("root"),
				"Network namespaces need Linux and root");
		Path file = this.directory.resolve("results.jsonl");
		Stream<String> briefly = Stream.of("--nodes=3", "--repeat-seconds=0", "--settle-seconds=0",
				"--warmup-seconds=0", "--windows=1", "--window-seconds=2", "--java-option=-XX:TieredStopAtLevel=1",
				"--results=" + file);
		assertThat(execute(Stream.concat(briefly, Stream.of(arguments)))).as("%s", this.out).isZero();
		List<JsonNode> lines = Files.readAllLines(file).stream().map(JsonMapper.shared()::readTree).toList();
		assertThat(lines.get(0).required("command").asString()).startsWith("membership --nodes=3 ")
			.doesNotContain("--results");
		return Results.parse(lines.subList(1, lines.size()));
	}

	private int execute(Stream<String> arguments) {
		return new CommandLine(new MembershipCommand()).setOut(new PrintWriter(this.out))
			.setErr(new PrintWriter(this.out))
			.execute(arguments.toArray(String[]::new));
	}

}
