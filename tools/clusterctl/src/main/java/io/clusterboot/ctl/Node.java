package io.clusterboot.ctl;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * Calls the cluster endpoint of a node, at its web server or at its cluster port.
 *
 * @param name the node as the operator has named it
 * @param url its URL
 * @param web whether it is a web server
 * @param client the client for it
 * @param user name and password, separated by a colon; null for none
 */
record Node(String name, HttpUrl url, boolean web, OkHttpClient client, @Nullable String user) {

	/** A gRPC message starts with a flag for compression and its length. */
	private static final int PREFIX_BYTES = 5;

	/**
	 * Calls an operation.
	 * @param path the path below that of the endpoint
	 * @param command the command; null to read
	 */
	JsonObject call(String path, @Nullable JsonObject command) {
		Answer answer = exchange(path, command);
		return check(answer.status(), answer.body(), command != null);
	}

	/** Reads a path that the endpoint may not have; empty if it answers 404. */
	Optional<JsonObject> find(String path) {
		Answer answer = exchange(path, null);
		return (answer.status() == 404) ? Optional.empty() : Optional.of(check(answer.status(), answer.body(), false));
	}

	private Answer exchange(String path, @Nullable JsonObject command) {
		try {
			return this.web ? callWebServer(path, command) : callClusterPort(path, command);
		}
		catch (IOException ex) {
			boolean connected = !(ex instanceof ConnectException || ex instanceof UnknownHostException);
			throw noAnswer("does not answer: " + Objects.requireNonNullElse(ex.getMessage(), ex)
					+ ((connected && !this.web)
							? ". A web server needs http://, and a cluster port with TLS needs its secret and --cluster-name, or --cacert, --cert and --key"
							: ""));
		}
		finally {
			// a node closes connections that do not become links, with a warning
			this.client.connectionPool().evictAll();
		}
	}

	private Answer callWebServer(String path, @Nullable JsonObject command) throws IOException {
		HttpUrl.Builder url = this.url.newBuilder();
		if (this.url.encodedPath().equals("/")) {
			url.addPathSegments("actuator/cluster");
		}
		if (!path.isEmpty()) {
			url.addEncodedPathSegments(URLEncoder.encode(path, StandardCharsets.UTF_8).replace("%2F", "/"));
		}
		Request.Builder request = new Request.Builder().url(url.build()).header("Accept", "application/json");
		if (this.user != null) {
			request.header("Authorization",
					"Basic " + Base64.getEncoder().encodeToString(this.user.getBytes(StandardCharsets.UTF_8)));
		}
		if (command != null) {
			request.post(RequestBody.create(command.toString(), MediaType.get("application/json")));
		}
		try (Response response = this.client.newCall(request.build()).execute()) {
			return new Answer(response.code(), parse(response.body().string()));
		}
	}

	/**
	 * Makes a unary gRPC call. The gRPC library would take longer to start than the whole
	 * command.
	 */
	private Answer callClusterPort(String path, @Nullable JsonObject command) throws IOException {
		JsonObject invocation = new JsonObject();
		invocation.addProperty("path", path);
		if (command != null) {
			invocation.add("command", command);
		}
		byte[] json = invocation.toString().getBytes(StandardCharsets.UTF_8);
		byte[] message = ByteBuffer.allocate(PREFIX_BYTES + json.length)
			.put((byte) 0)
			.putInt(json.length)
			.put(json)
			.array();
		Request request = new Request.Builder().url(this.url + "io.clusterboot.v1.Cluster/Manage")
			.header("TE", "trailers")
			.post(RequestBody.create(message, MediaType.get("application/grpc")))
			.build();
		try (Response response = this.client.newCall(request).execute()) {
			byte[] bytes = response.body().bytes();
			JsonObject answer = (bytes.length > PREFIX_BYTES)
					? parse(new String(bytes, PREFIX_BYTES, bytes.length - PREFIX_BYTES, StandardCharsets.UTF_8))
					: null;
			if (answer == null || !answer.has("status")) {
				throw noAnswer("rejects the request: "
						+ response.header("grpc-message", response.trailers().get("grpc-message")));
			}
			return new Answer(answer.get("status").getAsInt(), answer.getAsJsonObject("body"));
		}
	}

	/** Returns null for any other content, such as the error page of a proxy. */
	private static @Nullable JsonObject parse(String text) {
		try {
			return (JsonParser.parseString(text) instanceof JsonObject object) ? object : null;
		}
		catch (JsonParseException ex) {
			return null;
		}
	}

	private JsonObject check(int status, @Nullable JsonObject body, boolean command) {
		if (status == 204) {
			return new JsonObject();
		}
		if (status == 200 && body != null) {
			return body;
		}
		if (status == 401 || status == 403) {
			throw noAnswer("denies access (" + status + "). Check --user"
					+ (command ? ", and that the endpoint needs no CSRF token" : ""));
		}
		if (status == 405) {
			throw new CommandException(CommandException.FAILED,
					this.name + " allows no commands. Set management.endpoint.cluster.access=unrestricted"
							+ (this.web ? "" : " and clusterboot.security.allow-commands=true"));
		}
		if (body != null && body.has("message")) {
			throw new CommandException(CommandException.FAILED, Report.text(body, "message"));
		}
		throw noAnswer("answers " + status
				+ ". Check the URL, and that management.endpoints.web.exposure.include contains cluster");
	}

	private CommandException noAnswer(String predicate) {
		return new CommandException(CommandException.NO_ANSWER, this.name + " " + predicate);
	}

	private record Answer(int status, @Nullable JsonObject body) {
	}

}
