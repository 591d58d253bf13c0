package io.clusterboot.system;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the executable jars of the sample, the lighthouse and clusterctl work
 * together.
 */
@Tag("slow")
class SmokeIT {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void theSampleJoinsALighthouseAndDoesItsWork() {
		ClusterProcess lighthouse = Application.LIGHTHOUSE.packed("smoke-lighthouse");
		ClusterProcess sample = Application.SAMPLE.packed("smoke-sample");
		try (Fleet fleet = new Fleet(List.of(lighthouse, sample))) {
			fleet.nodes().forEach((node) -> node.withSeeds(List.of(lighthouse)));
			JobRuns runs = JobRuns.every(Duration.ofSeconds(1), fleet);
			fleet.startAndAgree();

			Fleet.until(() -> sample.get("/quotes/ACME")
				.filter((quote) -> quote.path("servedBy").asString().equals(sample.address()))
				.isPresent(), TIMEOUT, () -> "a quote of " + sample);
			Fleet.until(() -> sample.answer("/actuator/cluster/dashboard")
				.map(HttpResponse::body)
				.filter((page) -> page.contains("id=\"nodes\""))
				.isPresent(), TIMEOUT, () -> "the dashboard of " + sample);
			assertThat(runs.awaitAfter(Instant.EPOCH)).isEqualTo(sample);
			assertThat(clusterctl(sample, "members")).contains(lighthouse.address(), sample.address());
		}
	}

	private static String clusterctl(ClusterProcess node, String command) {
		return ClusterProcess.command(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-jar",
				"../../tools/clusterctl/target/clusterctl.jar", "--node", node.url(), command);
	}

}
