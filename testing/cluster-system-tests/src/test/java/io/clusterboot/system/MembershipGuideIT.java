package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Follows the four steps of the README and the guide "Watch members and route by role"
 * with three processes, and compares the answers of the endpoint with the documented
 * ones.
 */
@Tag("slow")
class MembershipGuideIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Pattern JSON = Pattern.compile("(?s)```json\n(.*?)```");

	@Test
	void killedWorkerIsLoggedAndReplaced(@TempDir Path directory) throws IOException {
		killWorker(DemoLauncher.write(directory));
	}

	@Test
	@Tag("long")
	void theModulesOfFeaturesAreNotNeeded(@TempDir Path directory) throws IOException {
		killWorker(DemoLauncher.writeWithoutFeatures(directory));
	}

	private static void killWorker(Path launcher) throws IOException {
		ClusterProcess web = member("guide-web", "web", launcher);
		ClusterProcess one = member("guide-worker-1", "worker", launcher);
		ClusterProcess other = member("guide-worker-2", "worker", launcher);
		try (Fleet fleet = new Fleet(List.of(web, one, other))) {
			fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes()));
			fleet.startAndAgree();
			ClusterProcess first = (port(one) < port(other)) ? one : other;
			ClusterProcess second = fleet.without(web, first).get(0);
			awaitLog(web, first.address() + " is now UP", second.address() + " is now UP",
					"The leader of the workers is " + first.address());
			assertThat(fields(state(web))).containsAll(documentedFields("README.md"));
			assertThat(List.of(pack(web), pack(web))).containsExactlyInAnyOrder(packedBy(first), packedBy(second));

			first.signal("KILL");
			assertThat(List.of(pack(web), pack(web))).containsOnly(packedBy(second));
			awaitLog(second, first.address() + " with the roles [worker] does not answer",
					"The leader of the workers is " + second.address(), first.address() + " is now DOWN",
					first.address() + " is now REMOVED", "A worker is gone. Workers left: 1");
			awaitLog(web, first.address() + " is now REMOVED");
			assertThat(web.log()).noneMatch((line) -> line.contains("A worker is gone"));

			ClusterProcess leader = state(web).path("leader").asString().equals(web.address()) ? web : second;
			Set<String> documented = documentedFields("docs/reference/endpoint.md");
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(fields(state(leader))).containsExactlyInAnyOrderElementsOf(documented));
		}
	}

	private static ClusterProcess member(String name, String role, Path launcher) {
		return new ClusterProcess(name, launcher, List.of("-Xmx128m")).with(
				"--spring.config.location=classpath:/com/example/demo/application.yml", "--clusterboot.roles=" + role);
	}

	private static int port(ClusterProcess node) {
		return Integer.parseInt(node.address().substring(node.address().lastIndexOf(':') + 1));
	}

	private static void awaitLog(ClusterProcess node, String... texts) {
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(String.join("\n", node.log())).contains(texts));
	}

	private static String pack(ClusterProcess node) {
		return Shop.send(node, "POST", "/parcels/tea", "").body();
	}

	private static String packedBy(ClusterProcess worker) {
		return "tea was packed by " + worker.address() + "\n";
	}

	private static JsonNode state(ClusterProcess node) {
		return Shop.call(node, "GET", "/actuator/cluster");
	}

	/** The keys of the metadata are no fields, and depend on the class path. */
	private static Set<String> fields(JsonNode json) {
		Set<String> fields = JsonFields.of("", json);
		fields.removeIf((field) -> field.contains(".metadata."));
		return fields;
	}

	/** Returns the fields of the first example in JSON on a page. */
	private static Set<String> documentedFields(String page) throws IOException {
		String json = JSON.matcher(Files.readString(Path.of("../..", page)))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1);
		return fields(JsonMapper.shared().readTree(json));
	}

}
