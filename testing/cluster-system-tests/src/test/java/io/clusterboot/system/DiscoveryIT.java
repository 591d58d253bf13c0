package io.clusterboot.system;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs {@code discovery-applications} as processes. Spring Cloud Gateway, OpenFeign, an
 * HTTP interface client and Spring Boot Admin find the service {@code stock} by the name
 * of its application. There are no roles and no retries, and the load balancers have
 * their default cache.
 */
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
class DiscoveryIT {

	private static final Path APPLICATIONS = Path.of("discovery-applications").toAbsolutePath();

	private static final String REGISTRY = "/actuator/serviceregistry";

	private static final String OLD = "1.0";

	private static final String NEW = "1.1";

	private final int managementPort = Ports.free();

	private final ClusterProcess gateway = create("gateway", "gateway");

	private final ClusterProcess orders = create("orders", "orders")
		.with("--management.server.address=" + Host.LOOPBACK, "--management.server.port=" + this.managementPort);

	private final ClusterProcess first = create("stock-first", "stock");

	private final ClusterProcess second = create("stock-second", "stock");

	private final Fleet fleet = new Fleet(List.of(this.gateway, this.orders, this.first, this.second));

	private static ClusterProcess create(String name, String application) {
		return new ClusterProcess("discovery-" + name, jar(application), List.of("-Xmx256m"));
	}

	private static Path jar(String application) {
		return APPLICATIONS.resolve("%1$s-application/target/%1$s-application.jar".formatted(application));
	}

	@BeforeAll
	void startApplications() {
		assumeTrue(Files.exists(jar("gateway")), "Only the profile slow builds " + APPLICATIONS);
		this.fleet.nodes().forEach((node) -> node.withSeeds(List.of(this.gateway)));
		start(this.gateway);
		deploy(this.first, OLD);
		awaitReady(this.gateway);
		await(this.gateway, "routes to the service", () -> answers(this.gateway, "/stock/instance", 200));
		start(this.orders);
		await(this.orders, "has made its first call", () -> this.orders.hasLogged("The call during the start"));
	}

	@AfterAll
	void killAll() {
		this.fleet.close();
	}

	@Test
	@Order(1)
	void aFeignCallDuringTheStartOfTheClientFindsTheService() {
		assertThat(this.orders.log())
			.anyMatch((line) -> line.endsWith("The call during the start has reached " + instance(this.first, OLD)));
	}

	/**
	 * One new instance starts next to the old one, and another replaces the old one at
	 * its address. Like a platform, the test looks only at the readiness probe.
	 */
	@Test
	@Order(2)
	void aRollingUpdateOfAServiceThatWarmsUpFailsNoRequest() {
		try (StockLoad load = new StockLoad(this.gateway, this.orders)) {
			load.awaitAnswersFrom(instance(this.first, OLD));
			deploy(this.second, NEW);
			stop(this.first);
			deploy(this.first, NEW);
			load.awaitAnswersFrom(instance(this.first, NEW), instance(this.second, NEW));
			load.finish();
		}
	}

	@Test
	@Order(3)
	void theRegistryEndpointTakesAnInstanceOutOfServiceAndBack() {
		String remaining = Shop.send(this.first, "GET", "/instance", "").body();
		if (!this.second.isAlive()) {
			deploy(this.second, NEW);
		}
		try (StockLoad load = new StockLoad(this.gateway, this.orders)) {
			load.awaitAnswersFrom(remaining, instance(this.second, NEW));
			assertStatus(this.second, "UP");
			setStatus(this.second, "OUT_OF_SERVICE");
			load.awaitAnswersFrom(remaining);
			assertStatus(this.second, "OUT_OF_SERVICE");
			setStatus(this.second, "UP");
			load.awaitAnswersFrom(remaining, instance(this.second, NEW));
			assertStatus(this.second, "UP");
			load.finish();
		}
	}

	@Test
	@Order(4)
	void bootAdminShowsEachInstanceAsUpAndOnlyUnderItsApplication() {
		List<String> expected = new ArrayList<>(List.of("gateway UP " + this.gateway.url() + "/actuator",
				"orders UP http://%s:%d/internal/manage".formatted(Host.LOOPBACK, this.managementPort)));
		Stream.of(this.first, this.second)
			.filter(ClusterProcess::isAlive)
			.forEach((stock) -> expected.add("stock UP " + stock.url() + "/actuator"));
		Awaitility.await()
			.atMost(Patience.LIMIT)
			.untilAsserted(() -> assertThat(shownByBootAdmin()).containsExactlyInAnyOrderElementsOf(expected));
	}

	private List<String> shownByBootAdmin() {
		return Shop.call(this.gateway, "GET", "/instances")
			.valueStream()
			.map((instance) -> String.join(" ", instance.at("/registration/name").asString(),
					instance.at("/statusInfo/status").asString(),
					instance.at("/registration/managementUrl").asString()))
			.toList();
	}

	/**
	 * Starts an instance of the service, sees it warm up, and waits until it is ready.
	 */
	private static void deploy(ClusterProcess stock, String version) {
		start(stock.withProperty("spring.application.version", version));
		await(stock, "warms up", () -> answers(stock, "/instance", 500));
		awaitReady(stock);
	}

	private static void start(ClusterProcess node) {
		System.out.printf("%s %s starts%n", Instant.now(), node);
		node.start();
	}

	private static void stop(ClusterProcess node) {
		System.out.printf("%s %s stops%n", Instant.now(), node);
		node.signal("TERM");
		assertThat(node.awaitExit(Patience.LIMIT)).as("exit code of %s", node).contains(143);
	}

	private static void awaitReady(ClusterProcess node) {
		await(node, "is ready", node::isReady);
	}

	private static void await(ClusterProcess node, String what, BooleanSupplier condition) {
		Fleet.untilAnswered(() -> {
			assertThat(node.isAlive()).as("%s runs until it %s", node, what).isTrue();
			return condition.getAsBoolean();
		}, Deployment.TIMEOUT, () -> node + " " + what);
	}

	private static boolean answers(ClusterProcess node, String path, int status) {
		return node.answer(path).filter((response) -> response.statusCode() == status).isPresent();
	}

	/** Returns what an instance of the service answers. */
	private static String instance(ClusterProcess stock, String version) {
		return URI.create(stock.url()).getPort() + "/" + version;
	}

	private static void setStatus(ClusterProcess node, String status) {
		Deployment.send(node, "POST", REGISTRY, "{\"status\":\"%s\"}".formatted(status));
	}

	private static void assertStatus(ClusterProcess node, String status) {
		assertThat(Shop.call(node, "GET", REGISTRY).path("status").asString()).as("status of %s", node)
			.isEqualTo(status);
	}

}
