package io.clusterboot.system;

import java.nio.file.Path;
import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The dashboard in {@code deploy/monitoring}.
 */
final class GrafanaDashboard {

	private GrafanaDashboard() {
	}

	static JsonNode read() {
		return JsonMapper.shared().readTree(Path.of("../../deploy/monitoring/grafana-dashboard.json"));
	}

	/** Returns the queries of all panels, with the values of the variables. */
	static List<String> expressions(String job, String namespace, String cluster) {
		return read().findValuesAsString("expr")
			.stream()
			.map((expression) -> expression.replace("$job", job)
				.replace("$namespace", namespace)
				.replace("$cluster", cluster)
				.replace("$__rate_interval", "1h"))
			.toList();
	}

}
