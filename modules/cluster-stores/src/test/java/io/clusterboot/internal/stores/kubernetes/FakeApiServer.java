package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterboot.testsupport.Patience;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A simulated Kubernetes API server with three pods and any Leases in the namespace prod.
 * It accepts the token "valid".
 */
public final class FakeApiServer implements AutoCloseable {

	private final HttpServer server;

	private final Map<String, ObjectNode> leases = new HashMap<>();

	private int version;

	private int leaseRequests;

	/** Starts the server, and writes the files of a service account. */
	public FakeApiServer(Path account) throws IOException {
		Files.writeString(account.resolve("token"), "valid");
		Files.writeString(account.resolve("namespace"), "prod");
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/api/v1/namespaces/prod/pods", this::servePods);
		this.server.createContext("/apis/coordination.k8s.io/v1/namespaces/prod/leases", this::serveLease);
		this.server.start();
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

	public URI url() {
		return URI.create("http://127.0.0.1:" + this.server.getAddress().getPort());
	}

	/** Returns a client whose timeout suffices on a busy machine. */
	public KubernetesApi patientClient(boolean inCluster, Path account) {
		return new KubernetesApi(url(), inCluster, null, account.toString(), Patience.LIMIT);
	}

	public synchronized ObjectNode lease(String name) {
		return Objects.requireNonNull(this.leases.get(name), name).deepCopy();
	}

	/** Stores a Lease as it is. */
	public synchronized void restore(ObjectNode lease) {
		lease.withObject("metadata").put("resourceVersion", String.valueOf(++this.version));
		this.leases.put(lease.at("/metadata/name").asString(), lease);
	}

	synchronized int leaseRequests() {
		return this.leaseRequests;
	}

	public synchronized void deleteLeases() {
		this.leases.clear();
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

	private synchronized void serveLease(HttpExchange exchange) throws IOException {
		this.leaseRequests++;
		String method = exchange.getRequestMethod();
		if (method.equals("DELETE")) {
			deleteLeases();
			respond(exchange, 200, Map.of());
			return;
		}
		JsonNode change = JsonMapper.shared().readTree(exchange.getRequestBody());
		String name = change.at("/metadata/name").asString(exchange.getRequestURI().getPath().replaceAll(".*/", ""));
		ObjectNode lease = this.leases.get(name);
		if (lease == null && !method.equals("POST")) {
			respond(exchange, 404, Map.of());
		}
		else if (method.equals("GET")) {
			respond(exchange, 200, lease);
		}
		else if (lease != null && (method.equals("POST") || isOutdated(change, lease))) {
			respond(exchange, 409, Map.of());
		}
		else {
			lease = (lease != null) ? JsonMapper.shared().readerForUpdating(lease).readValue(change.toString())
					: (ObjectNode) change;
			lease.withObject("metadata").put("resourceVersion", String.valueOf(++this.version));
			this.leases.put(name, lease);
			respond(exchange, 200, lease);
		}
	}

	private static boolean isOutdated(JsonNode change, JsonNode lease) {
		JsonNode expected = change.at("/metadata/resourceVersion");
		return !expected.isMissingNode() && !expected.equals(lease.at("/metadata/resourceVersion"));
	}

	private static void respond(HttpExchange exchange, int status, Object body) throws IOException {
		// On a connection that is used again, each answer would wait for a delayed ACK.
		exchange.getResponseHeaders().set("Connection", "close");
		exchange.sendResponseHeaders(status, 0);
		JsonMapper.shared().writeValue(exchange.getResponseBody(), body);
	}

}
