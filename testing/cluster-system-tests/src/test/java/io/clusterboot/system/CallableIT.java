package io.clusterboot.system;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a reachable member can be called, or that the caller reports why not.
 */
@Tag("long")
@Tag("network")
class CallableIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final String NAME = "shop-1.shop.test";

	private static final int PORT = 7946;

	private static final String WARNING = "although that member is reachable";

	@TempDir
	private Path directory;

	private ReplicaJar jar;

	private Path journal;

	@BeforeEach
	void prepare() throws IOException {
		Firewall.assumeInstalled();
		this.jar = ReplicaJar.prepare();
		this.journal = Files.createFile(this.directory.resolve("journal"));
	}

	@Test
	void aReplacedMemberIsCalledAtOnceWhileItsNameLeadsToItsOldAddress() throws IOException {
		try (Network network = Network.create(4);
				CachingNameServer names = new CachingNameServer(network.host(3), this.directory, NAME,
						network.host(1))) {
			Host old = network.host(1);
			Host seed = network.host(0);
			ClusterProcess caller = replica("stale-caller", names.usedBy(seed), seed.address(), List.of(seed));
			ClusterProcess member = replica("stale-member", names.usedBy(old), NAME, List.of(seed)).named(NAME)
				.with("--clusterboot.roles=" + CallController.ROLE,
						"--clusterboot.metadata.grpc-port=" + CallController.GRPC_PORT);
			ClusterProcess heir = replica("stale-heir", names.usedBy(old), old.address(), List.of(seed));
			try (Fleet fleet = new Fleet(List.of(caller, member, heir))) {
				caller.start();
				fleet.awaitCluster(List.of(caller), TIMEOUT);
				Fleet.until(() -> call(caller, "/lock").equals("free"), TIMEOUT, () -> "the first leader grants locks");
				restartAndCall(member, caller, "is current");
				names.moveTo(network.host(2));
				member.close();
				member.on(names.usedBy(network.host(2)));
				restartAndCall(member, caller, "refuses");
				Fault drop = Firewall.add(old, "drop");
				restartAndCall(member, caller, "drops packets");
				drop.end();
				heir.start();
				fleet.awaitCluster(fleet.nodes(), TIMEOUT);
				restartAndCall(member, caller, "belongs to another member");
				assertThat(names.lookUp(seed)).contains(old.address()).doesNotContain(network.host(2).address());
				assertThat(caller.log()).noneMatch((line) -> line.contains(WARNING));
			}
		}
	}

	private static void restartAndCall(ClusterProcess member, ClusterProcess caller, String oldAddress) {
		String path = "/actuator/cluster/" + member.address();
		String former = caller.get(path).map((known) -> known.path("incarnation").asString()).orElse("");
		if (member.isAlive()) {
			member.signal("KILL");
			assertThat(member.awaitExit(TIMEOUT)).isPresent();
		}
		member.start();
		Fleet.until(() -> caller.get(path)
			.filter((known) -> known.path("status").asString().equals("UP")
					&& !known.path("incarnation").asString().equals(former))
			.isPresent(), TIMEOUT, () -> member + " is UP again");
		long start = System.nanoTime();
		assertThat(call(caller, "/ask?member=" + member.address())).as(oldAddress).isEqualTo(member.address());
		assertThat(call(caller, "/role")).as(oldAddress).isEqualTo(member.address());
		Fleet.assertWithin("the first ask and gRPC call if the address of the name " + oldAddress,
				Duration.ofNanos(System.nanoTime() - start), Defaults.CALL_TIMEOUT.minusSeconds(1));
		assertThat(call(member, "/lock")).as(oldAddress).isEqualTo("free");
	}

	@Test
	void aLeaderThatCannotBeDialledIsReportedButALostMachineIsNot() {
		try (Network network = Network.create(3)) {
			List<Host> hosts = IntStream.range(0, 3).mapToObj(network::host).toList();
			List<ClusterProcess> nodes = IntStream.range(0, 3)
				.mapToObj((i) -> replica("one-way-" + i, hosts.get(i), hosts.get(i).address(), hosts))
				.toList();
			try (Fleet fleet = new Fleet(nodes)) {
				ClusterProcess leader = fleet.node(0).start();
				ClusterProcess other = fleet.node(1).start();
				ClusterProcess caller = fleet.node(2);
				fleet.awaitCluster(List.of(leader, other), TIMEOUT);
				Fault oneWay = Firewall.add(leader.host(),
						"ip saddr " + caller.host() + " tcp dport " + PORT + " drop");
				fleet.startAndAgree();
				assertThat(caller.report().orElseThrow().leader()).isEqualTo(leader.address());
				fleet.await(List.of(caller), TIMEOUT, "a report", (report) -> !uncallable(report).isEmpty());
				assertIsReported(caller, leader.address());

				oneWay.end();
				Fleet.until(() -> lines(caller, "can connect to " + leader.address() + " again") == 1, TIMEOUT,
						() -> "the end of the report");
				assertThat(uncallable(caller.report().orElseThrow())).isEmpty();
				assertThat(call(caller, "/lock")).isEqualTo("free");

				Firewall.DROP.isolate(other, fleet.without(other));
				other.signal("KILL");
				assertThat(call(caller, "/ask?member=" + other.address())).contains("UndeliveredException");
				fleet.await(fleet.without(other), TIMEOUT, "the removal", (report) -> report.isComplete(2));
				assertThat(nodes).map((node) -> lines(node, WARNING)).containsExactly(0L, 0L, 1L);
			}
		}
	}

	private static void assertIsReported(ClusterProcess caller, String leader) {
		ClusterReport report = caller.report().orElseThrow();
		assertThat(report.isComplete(3)).as("all are UP and reachable").isTrue();
		assertThat(uncallable(report).findValuesAsString("member")).containsExactly(leader);
		assertThat(uncallable(report).path(0).path("cause").asString()).contains("timed out");
		assertThat(call(caller, "/ask?member=" + leader)).contains(leader, "connection timed out");
		assertThat(call(caller, "/lock")).contains("cannot connect to the leader " + leader, "connection timed out");
		assertThat(call(caller, "/actuator/cluster/" + leader + "/why")).contains(WARNING);
		JsonNode health = caller.get("/actuator/health/cluster").orElseThrow();
		assertThat(health.path("status").asString()).isEqualTo(Alarms.DEGRADED);
		assertThat(health.at("/details/uncallable/0").asString()).isEqualTo(leader);
		assertThat(call(caller, "/actuator/prometheus")).contains("clusterboot_uncallable 1.0");
	}

	private static JsonNode uncallable(ClusterReport report) {
		return report.json().required("uncallable");
	}

	private static long lines(ClusterProcess node, String text) {
		return node.log().stream().filter((line) -> line.contains(text)).count();
	}

	private static String call(ClusterProcess node, String path) {
		HttpResponse<String> response = Shop.send(node, "GET", path, "");
		assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(200);
		return response.body();
	}

	/** Creates a replica that listens on all its addresses, as one of the chart does. */
	private ClusterProcess replica(String name, Host host, String advertised, List<Host> seeds) {
		return this.jar.create(name, this.journal)
			.on(host)
			.withoutClusterArguments(PORT)
			.with("--spring.main.sources=" + CallController.class.getName(), "--clusterboot.host=" + advertised,
					"--clusterboot.bind-host=0.0.0.0", "--clusterboot.security.insecure=true",
					"--clusterboot.seed-nodes=" + String.join(",", seeds.stream().map(Host::address).toList()),
					"--management.endpoints.web.exposure.include=health,cluster,prometheus");
	}

}
