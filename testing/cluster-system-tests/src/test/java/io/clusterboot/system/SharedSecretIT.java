package io.clusterboot.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the packaged lighthouse, sample and clusterctl in the middle of a rotation of the
 * secret, which each of them gets in another way.
 */
@Tag("long")
class SharedSecretIT {

	private static final String OLD = "h1dden-0123456789abcdef0123456789";

	private static final String NEW = "h1dden-9876543210fedcba9876543210";

	private static final String SECRET = "CLUSTERBOOT_SECURITY_SECRET";

	private static final String ACCEPTED = "CLUSTERBOOT_SECURITY_ACCEPTED_SECRETS";

	@Test
	void allProgramsTrustEachOtherWithoutAWarning(@TempDir Path directory) throws Exception {
		Path file = Files.writeString(directory.resolve("clusterboot.security.secret"), NEW + "\r\n");
		ClusterProcess lighthouse = ClusterProcess.lighthouse("secret-lighthouse")
			.withEnvironment(Map.of(SECRET, OLD, ACCEPTED, NEW));
		ClusterProcess sample = ClusterProcess.sample("secret-sample")
			.with("--spring.config.import=configtree:" + directory + "/")
			.withEnvironment(Map.of("CLUSTERBOOT_SECURITY_ACCEPTEDSECRETS_0", OLD));
		try (Fleet fleet = new Fleet(List.of(sample, lighthouse))) {
			fleet.nodes().forEach((node) -> node.withSeeds(List.of(lighthouse)));
			fleet.startAndAgree(1);
			String name = sample.get("/actuator/cluster").orElseThrow().path("name").asString();
			assertThat(members(0, sample, Map.of(), "--secret-file=" + file, "--cluster-name=" + name))
				.contains(lighthouse.address());
			assertThat(members(0, lighthouse, Map.of(SECRET, NEW, ACCEPTED, OLD, "CLUSTERBOOT_NAME", name)))
				.contains(sample.address());
			fleet.nodes().forEach((node) -> assertThat(node.log()).noneMatch((line) -> line.contains("Rejected a")));
			assertThat(members(3, sample, Map.of(SECRET, NEW), "--cluster-name=other"))
				.contains("the secret or the cluster name differs");
			fleet.nodes().forEach((node) -> assertThat(node.log()).noneMatch((line) -> line.contains("h1dden")));
		}
	}

	private static String members(int exitCode, ClusterProcess node, Map<String, String> variables, String... options)
			throws IOException, InterruptedException {
		ProcessBuilder command = new ProcessBuilder("../../tools/clusterctl/clusterctl", "members", "--node",
				node.address());
		command.command().addAll(List.of(options));
		command.environment().put("XDG_CACHE_HOME", "target");
		command.environment().putAll(variables);
		Process process = command.redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
		assertThat(output).doesNotContain("h1dden");
		return output;
	}

}
