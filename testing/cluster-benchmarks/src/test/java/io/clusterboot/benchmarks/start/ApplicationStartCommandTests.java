package io.clusterboot.benchmarks.start;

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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ApplicationStartCommand} that do not start an application.
 */
class ApplicationStartCommandTests {

	@Test
	void reportsMissingJars(@TempDir Path empty) {
		StringWriter err = new StringWriter();
		int exit = new CommandLine(new ApplicationStartCommand()).setErr(new PrintWriter(err))
			.execute("--jars", empty.toString());
		assertThat(exit).isNotZero();
		assertThat(err.toString()).contains("testing/cluster-benchmarks/application-start");
	}

	@Test
	void onlyTheJoiningVariantHasASeedNode() {
		assertThat(Variant.seed.arguments(7946)).contains("--clusterboot.seed-nodes=127.0.0.1:7946");
		assertThat(Variant.starter.arguments(7946)).noneMatch((argument) -> argument.contains("seed"));
		assertThat(Variant.plain.build()).isNotEqualTo(Variant.starter.build());
		assertThat(Variant.seed.build()).isEqualTo(Variant.starter.build());
	}

	@Test
	void aVariantWithASecretIsComparedWithTheSameBuildWithoutOne() {
		for (Variant variant : List.of(Variant.secret, Variant.baselineSecret)) {
			Variant without = variant.withoutSecret().orElseThrow();
			List<String> added = new ArrayList<>(variant.arguments(7946));
			added.removeAll(without.arguments(7946));
			assertThat(added).singleElement().asString().startsWith("--clusterboot.security.secret=");
			assertThat(without.build()).isEqualTo(variant.build());
		}
	}

	@Test
	void theMeanHasTheIntervalOfStudentsDistribution() {
		assertThat(ApplicationStartCommand.Mean.of(List.of(100L, 200L, 300L)))
			.isEqualTo(new ApplicationStartCommand.Mean(-48, 200, 448));
	}

	@Test
	void comparesWhatTwoBuildsAddToThePlainApplication() {
		assertThat(ApplicationStartCommand.ratioOfAdded(List.of(100L, 200L), List.of(95L, 235L), List.of(120L, 240L)))
			.isEqualTo(0.5);
	}

	@Test
	void startsTheVariantsOfABaselineFromItsOwnJar(@TempDir Path build, @TempDir Path other) throws IOException {
		Files.createFile(build.resolve("application-start-plain.jar"));
		Path own = Files.createFile(build.resolve("application-start-starter.jar"));
		Path baseline = Files.createFile(other.resolve("application-start-starter.jar"));
		assertThat(Jars.packed(build, null).variants()).containsExactly(Variant.plain, Variant.starter, Variant.secret,
				Variant.seed);
		Jars jars = Jars.packed(build, other);
		assertThat(jars.variants()).containsExactly(Variant.values());
		for (Variant variant : List.of(Variant.starter, Variant.seed)) {
			Variant counterpart = variant.baseline().orElseThrow();
			assertThat(jars.of(variant)).isEqualTo(own);
			assertThat(jars.of(counterpart)).isEqualTo(baseline);
			assertThat(counterpart.arguments(7946)).isEqualTo(variant.arguments(7946));
		}
	}

	@Test
	void rejectsABaselineWithTooFewRounds() {
		StringWriter err = new StringWriter();
		int exit = new CommandLine(new ApplicationStartCommand()).setErr(new PrintWriter(err))
			.execute("--baseline", "other", "--rounds", "2");
		assertThat(exit).isEqualTo(CommandLine.ExitCode.USAGE);
		assertThat(err.toString()).contains("at least 3 rounds");
	}

	@Test
	void readsBothReports() {
		JsonNode start = JsonMapper.shared()
			.readTree("{\"startMillis\":1,\"cpuMillis\":2,\"mainCpuMillis\":3,\"beans\":8}");
		JsonNode memoryUsage = JsonMapper.shared()
			.readTree("{\"heapKib\":4,\"classesAndCodeKib\":5,\"classes\":6,\"threads\":7}");
		ApplicationStart read = ApplicationStart.of(Variant.plain, start, memoryUsage);
		assertThat(read).isEqualTo(new ApplicationStart(Variant.plain, 1, 2, 3, 8, 4, 5, 6, 7));
		assertThat(ApplicationStart.MEASURES.values()).extracting((measure) -> measure.applyAsLong(read))
			.containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
	}

}
