package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.system.UpgradeSteps.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares what the chart renders with what that of the release renders.
 */
class ReleasedChartIT {

	private static final List<String> VALUES = List.of("topology=deployment", "topology=statefulset,replicas=5",
			"topology=lighthouses", "replicas=1",
			"tls=false,contactPoints=api,preStopSeconds=5,monitoringNamespace=prometheus,env[0].name=A",
			"topology=lighthouses,secret.name=keys,secret.key=next,secret.acceptedKeys={secret}",
			"grpcPort=9090,networkPolicy.istioAmbient=true,networkPolicy.extraIngress[0].ports[0].port=8443",
			"networkPolicy.enabled=false,rollingUpdate.maxSurge=2,rollingUpdate.maxUnavailable=0",
			"prometheusOperator.enabled=true,prometheusOperator.labels.release=stack",
			"topology=lighthouses,timeoutFactor=2,formerTimeoutFactor=4");

	@Test
	void valuesOfTheReleaseGiveTheSameResources(@TempDir Path copy) throws IOException {
		Chart released = new Chart(Build.RELEASED.file("deploy/kubernetes/chart"));
		// "helm upgrade --reuse-values" keeps the defaults of the installed chart.
		FileSystemUtils.copyRecursively(Chart.PRESENT.directory(), copy);
		Files.copy(released.directory().resolve("values.yaml"), copy.resolve("values.yaml"),
				StandardCopyOption.REPLACE_EXISTING);
		List<String> changes = new ArrayList<>();
		for (String values : VALUES) {
			Map<String, JsonNode> before = fields(released, values);
			changes.addAll(changes(before, fields(Chart.PRESENT, values), values));
			changes.addAll(changes(before, fields(new Chart(copy), values), values + " and the released defaults"));
		}
		UpgradeSteps.read().assertListsExactly(Kind.CHART, changes);
	}

	private static List<String> changes(Map<String, JsonNode> before, Map<String, JsonNode> after, String values) {
		return Stream.concat(before.keySet().stream(), after.keySet().stream())
			.filter((path) -> !Objects.equals(before.get(path), after.get(path)))
			.map((path) -> "%s from %s to %s with %s".formatted(path, before.get(path), after.get(path), values))
			.toList();
	}

	/** Returns each value by its path, which begins with its resource. */
	private static Map<String, JsonNode> fields(Chart chart, String values) {
		Map<String, JsonNode> fields = new HashMap<>();
		chart.render("--set=" + values)
			.forEach((resource) -> collect(
					resource.required("kind").asString() + "/" + resource.requiredAt("/metadata/name").asString(),
					resource, fields));
		assertThat(fields).as("fields with %s", values).isNotEmpty();
		return fields;
	}

	private static void collect(String path, JsonNode json, Map<String, JsonNode> fields) {
		if (json.isEmpty()) {
			fields.put(path, json);
		}
		else if (json.isArray()) {
			IntStream.range(0, json.size()).forEach((i) -> collect(path + "/" + i, json.get(i), fields));
		}
		else {
			json.forEachEntry((name, value) -> collect(path + "/" + name, value, fields));
		}
	}

}
