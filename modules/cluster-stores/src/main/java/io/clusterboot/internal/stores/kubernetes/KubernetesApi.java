package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonParser;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.boot.json.JsonWriter;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** Calls the Kubernetes API with the service account of the pod. */
public final class KubernetesApi {

	static final int NOT_FOUND = 404;

	static final int CONFLICT = 409;

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final URI server;

	private final boolean inCluster;

	private final @Nullable String namespace;

	private final String serviceAccountDirectory;

	private final Duration timeout;

	private final JsonParser parser = JsonParserFactory.getJsonParser();

	private @Nullable HttpClient client;

	/** The authorities that the client trusts, as PEM. */
	private String authorities = "";

	/**
	 * Creates a client.
	 * @param server the URL of the API server
	 * @param inCluster whether that is the address within the cluster, which a proxy for
	 * the internet does not reach
	 * @param namespace the namespace; null for that of the service account
	 * @param serviceAccountDirectory the directory with the files of the service account
	 */
	public KubernetesApi(URI server, boolean inCluster, @Nullable String namespace, String serviceAccountDirectory) {
		this(server, inCluster, namespace, serviceAccountDirectory, TIMEOUT);
	}

	KubernetesApi(URI server, boolean inCluster, @Nullable String namespace, String serviceAccountDirectory,
			Duration timeout) {
		this.timeout = timeout;
		this.server = server;
		this.inCluster = inCluster;
		this.namespace = namespace;
		this.serviceAccountDirectory = serviceAccountDirectory;
	}

	/**
	 * Sends a request.
	 * @param path the path, in which {@code {namespace}} stands for the namespace
	 * @param body the content; for PATCH, a JSON merge patch
	 * @param expectedFailures the statuses that are not errors
	 * @return the content of the response; null after an expected failure
	 * @throws IllegalStateException if the request fails in another way
	 */
	@Nullable Map<String, Object> send(String method, String path, @Nullable Map<String, ?> body, int... expectedFailures) {
		String namespace = (this.namespace != null) ? this.namespace : read("namespace");
		HttpRequest request = HttpRequest.newBuilder(this.server.resolve(path.replace("{namespace}", namespace)))
			.method(method,
					(body != null) ? BodyPublishers.ofString(JsonWriter.standard().writeToString(body))
							: BodyPublishers.noBody())
			.header("Authorization", "Bearer " + read("token"))
			.header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
			.build();
		HttpResponse<String> response = exchange(request);
		if (IntStream.of(expectedFailures).anyMatch((status) -> status == response.statusCode())) {
			return null;
		}
		if (response.statusCode() >= 300) {
			String reason = response.body().startsWith("{")
					? ": " + this.parser.parseMap(response.body()).get("message") : "";
			throw new IllegalStateException("the Kubernetes API answers " + response.statusCode() + reason);
		}
		return this.parser.parseMap(response.body());
	}

	/** The timeout of a request would not include its body. */
	private HttpResponse<String> exchange(HttpRequest request) {
		Future<HttpResponse<String>> response = client().sendAsync(request, BodyHandlers.ofString());
		try {
			return response.get(this.timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new IllegalStateException("the Kubernetes API at " + this.server + " does not answer: "
					+ Objects.requireNonNullElse(ex.getCause(), ex), ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("the request to the Kubernetes API was interrupted", ex);
		}
		finally {
			response.cancel(true);
		}
	}

	private synchronized HttpClient client() {
		String authorities = "https".equals(this.server.getScheme()) ? read("ca.crt") : "";
		if (this.client == null || !authorities.equals(this.authorities)) {
			// HTTP/2 would keep a connection to an API server that is gone
			HttpClient.Builder builder = HttpClient.newBuilder()
				.version(HttpClient.Version.HTTP_1_1)
				.connectTimeout(this.timeout);
			if (this.inCluster) {
				builder.proxy(HttpClient.Builder.NO_PROXY);
			}
			if (!authorities.isEmpty()) {
				builder.sslContext(
						SslBundle.of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificates(authorities)))
							.createSslContext());
			}
			this.client = builder.build();
			this.authorities = authorities;
		}
		return this.client;
	}

	/** Reads a file for each request, because Kubernetes rotates its content. */
	private String read(String name) {
		Path file = Path.of(this.serviceAccountDirectory, name);
		try {
			return Files.readString(file).strip();
		}
		catch (IOException ex) {
			throw new IllegalStateException("cannot read " + file + " (the pod needs automountServiceAccountToken)",
					ex);
		}
	}

	/**
	 * Returns a field of a section of an object, such as its spec; null if it is absent.
	 */
	static @Nullable Object field(Object object, String section, String name) {
		return (object instanceof Map<?, ?> sections && sections.get(section) instanceof Map<?, ?> fields)
				? fields.get(name) : null;
	}

}
