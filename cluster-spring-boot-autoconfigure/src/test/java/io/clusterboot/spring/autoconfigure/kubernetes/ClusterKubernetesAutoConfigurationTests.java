package io.clusterboot.spring.autoconfigure.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterboot.Cluster;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Tests contact points and the witness with a simulated API server.
 */
class ClusterKubernetesAutoConfigurationTests {

	private static final NodeId ONE = new NodeId(new NodeAddress("one", 1), 1);

	private static final NodeId OTHER = new NodeId(new NodeAddress("other", 1), 1);

	private static final Duration VALIDITY = Duration.ofMillis(10_200);

	@TempDir
	private Path account;

	private HttpServer server;

	private ObjectNode spec;

	private int version;

	private long now;

	@BeforeEach
	void start() throws IOException {
		Files.writeString(this.account.resolve("token"), "valid");
		Files.writeString(this.account.resolve("namespace"), "prod");
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.createContext("/api/v1/namespaces/prod/pods", this::servePods);
		this.server.createContext("/apis/coordination.k8s.io/v1/namespaces/prod/leases", this::serveLease);
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.server.stop(0);
	}

	@Test
	void findsOnlyRunningPods() {
		assertThat(new PodContactPoints(api(), "app=shop", 7946).findContactPoints())
			.containsExactly(new NodeAddress("127.0.0.1", 7946));
	}

	@Test
	void aNodeNamesAMissingPermissionAndLeadsOnceItsTokenIsReplaced() throws IOException {
		Files.writeString(this.account.resolve("token"), "expired");
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ContactPointAutoConfiguration.class, ClusterKubernetesAutoConfiguration.class))
			.withPropertyValues("clusterboot.port=0", "clusterboot.contact-points.port=1",
					"clusterboot.quorum.mode=witness", "clusterboot.formation-timeout=100ms",
					"clusterboot.contact-points.label-selector=app=shop", "clusterboot.kubernetes.lease=true",
					"clusterboot.kubernetes.api-server=" + url(),
					"clusterboot.kubernetes.service-account-directory=" + this.account)
			.run((context) -> {
				Cluster cluster = context.getBean(Cluster.class);
				await().untilAsserted(() -> assertThat(cluster.state().blockedBy()).containsExactly(
						"pods with the labels app=shop: the Kubernetes API answers 403: pods is forbidden"));
				Files.writeString(this.account.resolve("token"), "valid");
				await().atMost(Duration.ofSeconds(30)).until(cluster::isLeader);
				assertThat(store().acquire("cluster", OTHER, VALIDITY)).isEmpty();
			});
	}

	@Test
	void aLeaseExpiresWhenItHasNotChangedForItsDuration() {
		LeaseStore other = store();
		assertThat(store().acquire("shop", ONE, VALIDITY)).hasValue(1);
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
		this.now += Duration.ofHours(1).toNanos();
		assertThat(store().acquire("shop", ONE, VALIDITY)).hasValue(1);
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
		this.now += VALIDITY.toNanos();
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
		this.now += Duration.ofSeconds(1).toNanos();
		assertThat(other.acquire("shop", OTHER, VALIDITY)).hasValue(2);
	}

	@Test
	void aReleaseFreesOnlyTheLeaseWithItsToken() {
		LeaseStore one = store();
		one.acquire("shop", ONE, VALIDITY);
		one.release("shop", 1);
		assertThat(store().acquire("shop", OTHER, VALIDITY)).hasValue(2);
		one.release("shop", 1);
		assertThat(store().acquire("shop", ONE, VALIDITY)).isEmpty();
	}

	@Test
	void aTokenFromBeforeTheDeletionOfALeaseDoesNotReleaseIt() {
		LeaseStore one = store();
		one.acquire("shop", ONE, VALIDITY);
		this.spec = null;
		this.version = 0;
		assertThat(store().acquire("shop", OTHER, VALIDITY)).hasValue(1);
		one.release("shop", 1);
		assertThat(one.acquire("shop", ONE, VALIDITY)).isEmpty();
	}

	@Test
	void aRenewalBetweenReadingAndWritingKeepsTheLease() {
		store().acquire("shop", ONE, VALIDITY);
		// the clock is read between the requests
		LeaseStore other = new KubernetesLeaseStore(api(), () -> {
			store().acquire("shop", ONE, VALIDITY);
			return this.now += Duration.ofHours(1).toNanos();
		});
		assertThat(other.acquire("shop", OTHER, VALIDITY)).isEmpty();
	}

	@Test
	void aServerThatIsAwayIsAFailureAndNotARejection() {
		LeaseStore store = store();
		stop();
		assertThatIllegalStateException().isThrownBy(() -> store.acquire("shop", ONE, VALIDITY))
			.withMessageContaining("does not answer");
	}

	private LeaseStore store() {
		return new KubernetesLeaseStore(api(), () -> this.now);
	}

	private KubernetesApi api() {
		return new KubernetesApi(url(), null, this.account.toString());
	}

	private URI url() {
		return URI.create("http://127.0.0.1:" + this.server.getAddress().getPort());
	}

	private void servePods(HttpExchange exchange) throws IOException {
		if (!exchange.getRequestHeaders().getFirst("Authorization").equals("Bearer valid")
				|| !exchange.getRequestURI().getQuery().endsWith("labelSelector=app=shop")) {
			respond(exchange, 403, Map.of("message", "pods is forbidden"));
			return;
		}
		respond(exchange, 200, Map.of("items", List.of(pod("Running", "127.0.0.1"), pod("Failed", "127.0.0.2"),
				Map.of("status", Map.of("phase", "Pending")))));
	}

	private static Object pod(String phase, String address) {
		return Map.of("status", Map.of("phase", phase, "podIP", address));
	}

	private void serveLease(HttpExchange exchange) throws IOException {
		if (!exchange.getRequestMethod().equals("GET")) {
			JsonNode change = JsonMapper.shared().readTree(exchange.getRequestBody());
			if (change.at("/metadata/resourceVersion").asInt(this.spec == null ? 0 : -1) != this.version) {
				respond(exchange, 409, Map.of());
				return;
			}
			this.version++;
			this.spec = (this.spec != null) ? this.spec.setAll((ObjectNode) change.get("spec"))
					: (ObjectNode) change.get("spec");
		}
		respond(exchange, (this.spec != null) ? 200 : 404,
				(this.spec != null)
						? Map.of("metadata", Map.of("resourceVersion", String.valueOf(this.version)), "spec", this.spec)
						: Map.of());
	}

	private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
		exchange.sendResponseHeaders(status, 0);
		JsonMapper.shared().writeValue(exchange.getResponseBody(), body);
	}

}
