package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.clusterboot.internal.stores.lease.ServerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the panels and the alerts for clusters that share a scrape job, with the query
 * engine of Prometheus.
 */
class SharedScrapeJobTests {

	private static final Pattern METER = Pattern.compile("clusterboot_\\w+");

	@Test
	void variablesChooseOneNamespaceAndOneCluster() {
		assertThat(GrafanaDashboard.read().at("/templating/list"))
			.filteredOn((variable) -> variable.path("type").asString().equals("query")
					&& !variable.path("multi").asBoolean(false))
			.map((variable) -> variable.path("name").asString() + ": " + variable.path("query").asString())
			.containsExactly("namespace: label_values(clusterboot_node{job=~\"$job\"}, namespace)",
					"cluster: label_values(clusterboot_node{job=~\"$job\", namespace=\"$namespace\"}, name)");
	}

	/**
	 * The other clusters have higher and lower values, so that each aggregation notices
	 * them. Without Kubernetes, there is no namespace.
	 */
	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "prod", "" })
	void eachPanelShowsTheSameAsIfItsClusterHadTheJobToItself(String namespace, @TempDir Path directory)
			throws IOException {
		List<Map<String, String>> series = new ArrayList<>(node("alone", namespace, "shop", "a", 10));
		series.addAll(node("shared", namespace, "shop", "a", 10));
		series.addAll(node("shared", namespace, "billing", "b", 100));
		series.addAll(node("shared", namespace, "stock", "c", 1));
		series.addAll(node("shared", "staging", "shop", "d", 100));
		series.addAll(node("shared", "test", "shop", "e", 1));
		List<String> alone = GrafanaDashboard.expressions("alone", namespace, "shop");
		List<String> shared = GrafanaDashboard.expressions("shared", namespace, "shop");
		List<Map<String, Object>> checks = new ArrayList<>();
		for (int i = 0; i < alone.size(); i++) {
			for (String difference : List.of("absent(%1$s)", "(%1$s) unless ignoring (job) (%2$s)",
					"(%2$s) unless ignoring (job) ((%1$s) == ignoring (job) (%2$s))")) {
				checks.add(Map.of("expr", difference.formatted(alone.get(i), shared.get(i)), "eval_time", "5m"));
			}
		}
		assertThat(checks).isNotEmpty();
		test(Files.writeString(directory.resolve("panels.json"),
				JsonMapper.shared()
					.writeValueAsString(Map.of("tests",
							List.of(Map.of("interval", "1m", "input_series", series, "promql_expr_test", checks))))));
	}

	@Tag("slow")
	@Test
	void anAlertNamesItsClusterAndCountsNoOther() {
		test(Path.of("src/test/resources/shared-job-alerts.yaml"));
	}

	/** Returns a series of one node for each meter that a panel uses. */
	private static List<Map<String, String>> node(String job, String namespace, String cluster, String instance,
			int step) {
		String target = "job='%s', instance='%s'".formatted(job, instance)
				+ (namespace.isEmpty() ? "" : ", namespace='" + namespace + "'");
		String rising = "0+" + step + "x5";
		List<Map<String, String>> series = new ArrayList<>();
		List<String> meters = METER.matcher(GrafanaDashboard.read().toString())
			.results()
			.map(MatchResult::group)
			.distinct()
			.toList();
		for (String meter : meters) {
			if (meter.equals("clusterboot_node")) {
				series.add(series(meter, target
						+ ", name='%s', status='UP', cluster_id='%s', leader='%2$s'".formatted(cluster, instance),
						"1x5"));
			}
			else if (meter.startsWith("clusterboot_job_")) {
				series.add(series(meter, target + ", name='" + cluster + "', job_name='report'", rising));
			}
			else if (meter.endsWith("_bucket")) {
				series.add(series(meter, target + ", le='" + step + "'", rising));
				series.add(series(meter, target + ", le='+Inf'", rising));
			}
			else {
				series.add(series(meter, target, meter.equals("clusterboot_primary") ? "1x5" : rising));
			}
		}
		return series;
	}

	private static Map<String, String> series(String meter, String labels, String values) {
		return Map.of("series", meter + "{" + labels + "}", "values", values);
	}

	private static void test(Path file) {
		assertThat(ClusterProcess.command(ServerProcess.find("promtool").toString(), "test", "rules", file.toString()))
			.contains("SUCCESS");
	}

}
