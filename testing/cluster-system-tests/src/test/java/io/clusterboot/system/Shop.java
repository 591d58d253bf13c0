package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes of {@code testing/cluster-system-tests/released-application}, each with the
 * libraries of one {@link Build}, and the journal of their work.
 */
final class Shop {

	private static final HttpClient client = HttpClient.newHttpClient();

	private final Path directory;

	private final Path journal;

	private final Map<ClusterProcess, Build> builds = new ConcurrentHashMap<>();

	Shop(Path directory) throws IOException {
		this.directory = directory;
		this.journal = Files.createFile(directory.resolve("journal"));
		Files.createFile(file("sales"));
	}

	/** Returns a file that all nodes share. */
	Path file(String name) {
		return this.directory.resolve(name);
	}

	Build buildOf(ClusterProcess node) {
		return this.builds.get(node);
	}

	/** Creates a node without a database. The name is used for its log. */
	ClusterProcess node(String name, Build build) throws IOException {
		return withoutDatabase(create(name, build));
	}

	/** Lets a node work for this shop without a database. */
	ClusterProcess withoutDatabase(ClusterProcess node) {
		return node.with("--shop.directory=" + this.directory,
				"--spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration");
	}

	/** Creates a node with a PostgreSQL database. */
	ClusterProcess node(String name, Build build, String databaseUrl) throws IOException {
		return create(name, build).with("--shop.directory=" + this.directory, "--spring.datasource.url=" + databaseUrl,
				"--spring.datasource.username=postgres");
	}

	private ClusterProcess create(String name, Build build) throws IOException {
		ClusterProcess node = ShopLauncher.node("shop-" + name);
		deploy(node, build);
		return node;
	}

	/** Sets the build for the next starts of a node that does not run. */
	void deploy(ClusterProcess node, Build build) throws IOException {
		this.builds.put(node, build);
		ShopLauncher.link(node, build);
	}

	/** Sends a request without a body, which must succeed, and returns the answer. */
	static JsonNode call(ClusterProcess node, String method, String path) {
		HttpResponse<String> response = send(node, method, path, "");
		assertThat(response.statusCode()).as("%s %s at %s: %s", method, path, node, response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

	/** Sends a request with a JSON body, which may be empty. */
	static HttpResponse<String> send(ClusterProcess node, String method, String path, String body) {
		HttpRequest request = HttpRequest.newBuilder(URI.create(node.url() + path))
			.timeout(Duration.ofSeconds(30))
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(body))
			.build();
		return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
	}

	/** Returns the work of one kind that all nodes have done, by its start. */
	List<Work> done(Kind kind) {
		try {
			String text = Files.readString(this.journal);
			// A node may be in the middle of the last line.
			return text.substring(0, text.lastIndexOf('\n') + 1)
				.lines()
				.map((line) -> line.split(" "))
				.filter((fields) -> Kind.valueOf(fields[0]) == kind)
				.map((fields) -> new Work(Instant.parse(fields[1]), Instant.parse(fields[2]), Long.parseLong(fields[3]),
						fields[4]))
				.sorted(Comparator.comparing(Work::start))
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** The kinds of work of the application. */
	enum Kind {

		/** A job that is due every three seconds, or each {@code shop.period}. */
		REPORT,

		/** A cron job with a time zone, on nodes with {@code shop.period}. */
		ZONED,

		/** The two cron jobs of one singleton, on the same nodes. */
		FIRST_OF_PAIR, SECOND_OF_PAIR,

		/** The cron jobs of two beans of one class, on the same nodes. */
		NORTH_TENANT, SOUTH_TENANT,

		/** A job with the fixed delay {@code shop.delay}, on the same nodes. */
		DELAYED,

		/** A job that is due each second, on the same nodes. */
		REMINDER,

		/** A run or a direct call of a frequent job, on the same nodes. */
		RECOUNT,

		/** A cron run of one of twelve entities, which is due every 20 s. */
		SHELF,

		/** A job that runs at its first start, and then once a day. */
		INVENTORY,

		/** The same, on nodes with {@code shop.audit}. */
		AUDIT,

		/** A time during which a node has run the singleton, once it has stopped it. */
		AUCTION,

		/** A time during which a node has held the lock that all nodes ask for. */
		LOCK

	}

	/**
	 * A piece of work.
	 *
	 * @param start when it started; for a cron run, when it was due
	 * @param end when it ended
	 * @param token the fencing token of the lock, the id of a shelf, or else 0
	 * @param api the URL of the jar from which the node has loaded the API of Cluster
	 * Boot
	 */
	record Work(Instant start, Instant end, long token, String api) {

		Build build() {
			return Build.of(this.api);
		}

	}

}
