package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A simulated Kubernetes API server with three pods and one Lease in the namespace prod.
 * It accepts the token "valid".
 */
public final class FakeApiServer implements AutoCloseable {

	private final HttpServer server;

	private ObjectNode spec;

	private int version;

	/** Starts the server, and writes the files of a service account. */
	public FakeApiServer(Path account) throws IOException {
		Files.writeString(account.resolve("token"), "valid");
		Files.writeString(account.resolve("namespace"), "prod");
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/api/v1/namespaces/prod/pods", this::servePods);
		this.server.createContext("/apis/coordination.k8s.io/v1/namespaces/prod/leases", this::serveLease);
		this.server.start();
	}

	void deleteLease() {
		this.spec = null;
		this.version = 0;
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

	public URI url() {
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
