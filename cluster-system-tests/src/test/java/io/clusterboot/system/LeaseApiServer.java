package io.clusterboot.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The part of the Kubernetes API that reads, creates and patches the Leases of one
 * namespace. It serves one client at a time, so it knows no conflicts.
 */
final class LeaseApiServer implements AutoCloseable {

	private static final JsonMapper jsonMapper = JsonMapper.shared();

	private final Map<String, ObjectNode> leases = new HashMap<>();

	private final HttpServer server;

	private int version;

	LeaseApiServer(String namespace) throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(Host.LOOPBACK.address()), 0), 0);
		this.server.createContext("/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases", this::onRequest);
		this.server.start();
	}

	String url() {
		return "http://" + Host.LOOPBACK + ":" + this.server.getAddress().getPort();
	}

	synchronized ObjectNode lease(String name) {
		assertThat(this.leases).as("Leases").containsKey(name);
		return this.leases.get(name).deepCopy();
	}

	synchronized void clear() {
		this.leases.clear();
	}

	private synchronized void onRequest(HttpExchange exchange) throws IOException {
		try (exchange) {
			String path = exchange.getRequestURI().getPath();
			ObjectNode lease = this.leases.get(path.substring(path.lastIndexOf('/') + 1));
			if (exchange.getRequestMethod().equals("POST")) {
				lease = store(jsonMapper.readValue(exchange.getRequestBody(), ObjectNode.class));
			}
			else if (lease != null && exchange.getRequestMethod().equals("PATCH")) {
				lease = store(jsonMapper.readerForUpdating(lease).readValue(exchange.getRequestBody()));
			}
			exchange.sendResponseHeaders((lease != null) ? 200 : 404, 0);
			exchange.getResponseBody().write(jsonMapper.writeValueAsBytes((lease != null) ? lease : Map.of()));
		}
	}

	private ObjectNode store(ObjectNode lease) {
		ObjectNode metadata = lease.withObject("metadata");
		metadata.put("resourceVersion", String.valueOf(++this.version));
		this.leases.put(metadata.path("name").asString(), lease);
		return lease;
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
