package io.clusterboot.system;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

import io.clusterboot.internal.stores.lease.ServerProcess;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Helm chart. Its use skips the test if Helm is not installed.
 *
 * @param directory its directory
 */
record Chart(Path directory) {

	static final Chart PRESENT = new Chart(Path.of("../../deploy/kubernetes/chart"));

	/**
	 * Returns the resources of the release {@code shop} in the namespace {@code prod}.
	 */
	List<JsonNode> render(String... options) {
		List<String> command = new ArrayList<>(List.of(ServerProcess.find("helm").toString(), "template", "shop",
				this.directory.toString(), "--namespace=prod", "--kube-version=1.30.0"));
		command.addAll(List.of(options));
		String manifests = ClusterProcess.command(command.toArray(String[]::new));
		return StreamSupport.stream(new Yaml().loadAll(manifests).spliterator(), false)
			.<JsonNode>map(JsonMapper.shared()::valueToTree)
			.toList();
	}

}
