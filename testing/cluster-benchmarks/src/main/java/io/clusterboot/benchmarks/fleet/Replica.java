package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A process of the application.
 *
 * @param number the number of its machine
 * @param process the process
 * @param log the file with its output
 */
record Replica(int number, Process process, Path log) {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	String address() {
		return Machines.address(this.number) + ":7946";
	}

	CompletableFuture<HttpResponse<String>> send(String method, String path) {
		return HTTP
			.sendAsync(HttpRequest.newBuilder(URI.create("http://" + Machines.address(this.number) + ":8080" + path))
				.method(method, HttpRequest.BodyPublishers.noBody())
				.timeout(TIMEOUT)
				.build(), HttpResponse.BodyHandlers.ofString());
	}

	CompletableFuture<Boolean> isReady() {
		return get("/actuator/health/readiness").thenApply(Optional::isPresent);
	}

	/** Returns the cluster as the replica sees it, or nothing if it does not answer. */
	JsonNode cluster() {
		return get("/actuator/cluster").join().map(JsonMapper.shared()::readTree).orElse(MissingNode.getInstance());
	}

	private CompletableFuture<Optional<String>> get(String path) {
		return send("GET", path).handle((response, failure) -> Optional.ofNullable(response)
			.filter((answer) -> answer.statusCode() == 200)
			.map(HttpResponse::body));
	}

	long logLines(String text) throws IOException {
		return Files.readAllLines(this.log).stream().filter((line) -> line.contains(text)).count();
	}

}
