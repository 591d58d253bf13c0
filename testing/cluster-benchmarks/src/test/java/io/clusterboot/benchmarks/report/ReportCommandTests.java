package io.clusterboot.benchmarks.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.contentOf;

/** Tests for {@link ReportCommand}. */
class ReportCommandTests {

	@TempDir
	private Path directory;

	@Test
	void theManualShowsItsRawResults() throws IOException {
		Path manual = Path.of("../..", "docs", "measurements");
		assertThat(ReportCommand.generate(manual)).containsKey(manual.resolve("membership.svg"))
			.allSatisfy((file, expected) -> assertThat(contentOf(file.toFile(), StandardCharsets.UTF_8))
				.as("%s. To update it, run: java -jar testing/cluster-benchmarks/target/benchmarks.jar report", file)
				.isEqualToNormalizingNewlines(expected));
	}

	@Test
	void replacesOnlyTheMarkedPartOfAPage() throws IOException {
		Path page = write("tables");
		assertThat(new CommandLine(new ReportCommand()).execute("--directory=" + this.directory)).isZero();
		assertThat(Files.readString(page)).startsWith("before\n<!-- results: run.jsonl tables -->\n\n### 5 members")
			.endsWith("| join, s | 1.5 |  |\n\n<!-- end of results -->\nafter\n");
	}

	@Test
	void rejectsAnUnknownPart() throws IOException {
		write("cpu");
		assertThatIOException().isThrownBy(() -> ReportCommand.generate(this.directory))
			.withMessage("The results of membership in run.jsonl have no part cpu");
	}

	private Path write(String part) throws IOException {
		Files.writeString(Files.createDirectory(this.directory.resolve("results")).resolve("run.jsonl"), """
				{"command":"membership","time":"2026-01-01T00:00:00Z","load":0,"machine":"a laptop","versions":{}}
				{"system":"pekko","nodes":5,"figure":"joinMillis","value":1500}
				""");
		return Files.writeString(this.directory.resolve("page.md"),
				"before\n<!-- results: run.jsonl " + part + " -->\nold\n<!-- end of results -->\nafter\n");
	}

}
