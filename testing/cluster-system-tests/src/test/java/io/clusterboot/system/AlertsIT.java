package io.clusterboot.system;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.internal.stores.lease.ServerProcess;
import io.clusterboot.sample.SampleApplication;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Provokes each alert in real processes, which a real Prometheus scrapes. A minute of the
 * rules lasts four seconds.
 */
@Tag("slow")
@Tag("alone")
class AlertsIT {

	private static final Path MONITORING = Path.of("../../deploy/monitoring");

	private static final Path PROMETHEUS = Path.of("/usr/bin/prometheus");

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final int SECONDS_PER_MINUTE = 4;

	private static final String FIRED = "max_over_time(ALERTS{alertstate='firing', name!='billing', job!='billing'}[1h])";

	private static final String FIRING_FOR_JOBS = "ALERTS{alertstate='firing', name='billing', job_name!=''}";

	private final int port = Ports.free();

	private final int billingPort = Ports.free();

	private final Set<String> provoked = new HashSet<>();

	@TempDir
	private Path directory;

	private Process prometheus;

	private ConfigurableApplicationContext billing;

	@AfterEach
	void stop() throws InterruptedException {
		if (this.prometheus != null) {
			this.prometheus.destroyForcibly().waitFor();
		}
		if (this.billing != null) {
			this.billing.getBean(TroubledJobs.class).release();
			this.billing.close();
		}
	}

	@Test
	void aJobHasOneAlertWhicheverMembersReportIt() {
		ClusterProcess.command(ServerProcess.find("promtool").toString(), "test", "rules",
				"src/test/resources/job-alerts.yaml");
	}

	@Test
	@Tag("long")
	void alertsAreSilentDuringARollingUpdateAndFireWhenTheyAreProvoked() throws Exception {
		Assumptions.assumeTrue(Files.isExecutable(PROMETHEUS), "Prometheus is not installed");
		assertThat(new ProcessBuilder("promtool", "check", "rules", MONITORING + "/alerts.yaml").start().waitFor())
			.isZero();
		CertificateAuthority authority = new CertificateAuthority(this.directory);
		authority.install("node", authority.issue("node"));
		try (Fleet fleet = new Fleet(ClusterProcess.samples("alerts", 3));
				ClusterProcess stranger = ClusterProcess.sample("alerts-stranger");
				ClusterProcess loner = ClusterProcess.sample("alerts-loner")) {
			fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes()).with(authority.arguments("node")));
			fleet.startAndAgree();
			startPrometheus(Stream.concat(fleet.nodes().stream(), Stream.of(stranger, loner)));
			for (ClusterProcess node : fleet.nodes()) {
				node.signal("TERM");
				assertThat(node.awaitExit(TIMEOUT)).isPresent();
				fleet.startAndAgree();
			}
			await().atMost(TIMEOUT).until(() -> query("ALERTS").isEmpty());
			assertThat(query(FIRED)).isEmpty();
			// The sample opens its topic with the first line.
			Deployment.send(fleet.node(0), "POST", "/chat", "{\"text\":\"Hello\"}");
			await().atMost(TIMEOUT).until(() -> !query("rate(clusterboot_topic_gaps_total[1h])").isEmpty());
			// A job is overdue after a real minute, which passes during the other alerts.
			startBilling();
			for (String expression : GrafanaDashboard.expressions("shop", "", "processes")) {
				// The sample has no entities. EntityPageTests checks these names.
				assertThat(query(expression).isEmpty()).as(expression)
					.isEqualTo(expression.contains("clusterboot_entity_"));
			}

			authority.install("node", authority.issue("node", 3));
			// this node has no TLS
			stranger.withSeeds(fleet.nodes()).start();
			loner.withSeeds(List.of(loner)).start();
			awaitAlerts("ClusterCertificateExpires", "ClusterNodeOutside", "ClusterJoinsRejected", "ClusterSplit");
			stranger.close();
			loner.close();

			List<ClusterProcess> majority = fleet.without(fleet.node(0));
			ClusterProcess.signal("STOP", majority);
			awaitAlerts("ClusterWithoutLeader");
			ClusterProcess.signal("CONT", majority);
			awaitAlerts("ClusterNodeStalls");
			fleet.awaitCluster(fleet.nodes(), TIMEOUT);
			fleet.node(2).close();
			awaitAlerts("ClusterMembersUnreachable");
		}
		awaitJobAlert("ClusterJobFailed", TroubledJobs.FAILING);
		awaitJobAlert("ClusterJobWithoutMember", "import");
		awaitJobAlert("ClusterJobOverdue", "stuck");
		// On loopback no keys wait, no firewall blocks one direction, and no listener of
		// the sample blocks. The tests with promtool provoke these.
		onProvoked("ClusterTopicBehind");
		onProvoked("ClusterEntityCallsRejected");
		onProvoked("ClusterEntityFailing");
		onProvoked("ClusterKeysWait");
		onProvoked("ClusterMembersUncallable");
		onProvoked("ClusterNodeDegraded");
		onProvoked("ClusterWorkSlow");
		onProvoked("ClusterMetersMissing");
		assertThat(Pattern.compile("alert: (\\w+)")
			.matcher(Files.readString(MONITORING.resolve("alerts.yaml")))
			.results()
			.map((alert) -> alert.group(1))).hasSameElementsAs(this.provoked);
	}

	private void awaitAlerts(String... names) {
		for (String name : names) {
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(query(FIRED).findValuesAsString("alertname")).contains(name));
			onProvoked(name);
		}
	}

	private void awaitJobAlert(String name, String job) {
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(query(FIRING_FOR_JOBS).findValues("metric"))
				.filteredOn((alert) -> alert.path("alertname").asString().equals(name))
				.map((alert) -> alert.path("job_name").asString())
				.containsExactly(job));
		onProvoked(name);
	}

	private void onProvoked(String name) {
		assertThat(Path.of("../../docs/reference/troubleshooting.md")).content().contains("### " + name);
		this.provoked.add(name);
	}

	/** Starts a cluster of one member in this process. */
	private void startBilling() {
		this.billing = SpringApplication.run(SampleApplication.class, "--" + TroubledJobs.PROPERTY,
				"--troubled.failing=*/10 * * * * *", "--troubled.stuck=* * * * * *",
				"--spring.task.scheduling.pool.size=4", "--clusterboot.name=billing", "--clusterboot.port=0",
				"--clusterboot.seed-nodes=", "--server.port=" + this.billingPort);
	}

	private void startPrometheus(Stream<ClusterProcess> nodes) throws IOException {
		Files.writeString(this.directory.resolve("alerts.yaml"),
				Pattern.compile("(\\d+)m\\b")
					.matcher(Files.readString(MONITORING.resolve("alerts.yaml")))
					.replaceAll((minutes) -> Integer.parseInt(minutes.group(1)) * SECONDS_PER_MINUTE + "s"));
		Files.writeString(this.directory.resolve("prometheus.yml"),
				"""
						global: { scrape_interval: 1s, evaluation_interval: 1s }
						rule_files: [ alerts.yaml ]
						scrape_configs:
						  - { job_name: shop, metrics_path: /actuator/prometheus, static_configs: [ { targets: %s } ] }
						  - { job_name: billing, metrics_path: /actuator/prometheus, static_configs: [ { targets: [ '127.0.0.1:%d' ] } ] }
						"""
					.formatted(nodes.map((node) -> "'" + URI.create(node.url()).getAuthority() + "'").toList(),
							this.billingPort));
		this.prometheus = new ProcessBuilder(PROMETHEUS.toString(), "--config.file=prometheus.yml",
				"--storage.tsdb.path=data", "--web.listen-address=127.0.0.1:" + this.port)
			.directory(this.directory.toFile())
			.redirectError(Path.of("target/processes/prometheus.log").toFile())
			.start();
		await().atMost(TIMEOUT)
			.ignoreExceptions()
			.until(() -> query("clusterboot_probes_seconds_count > 0").size() == 3);
	}

	private JsonNode query(String expression) throws IOException {
		URI uri = URI.create("http://127.0.0.1:" + this.port + "/api/v1/query?query="
				+ URLEncoder.encode(expression, StandardCharsets.UTF_8));
		return JsonMapper.shared().readTree(uri.toURL().openStream()).requiredAt("/data/result");
	}

}
