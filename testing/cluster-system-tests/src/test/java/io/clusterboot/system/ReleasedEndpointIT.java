package io.clusterboot.system;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.clusterboot.system.UpgradeSteps.Kind;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes a cluster of each build through the same events, and compares what the endpoint,
 * the health indicator and the meters show. The present build may show more.
 */
@Tag("long")
class ReleasedEndpointIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final String CLUSTER = "/actuator/cluster";

	private static final Map<Build, Observation> observations = new ConcurrentHashMap<>();

	@BeforeAll
	static void observeBothBuilds(@TempDir Path directory) throws IOException {
		// One meter exists only with TLS.
		CertificateAuthority authority = new CertificateAuthority(directory);
		authority.install("node", authority.issue("node"));
		Concurrently.run(List.of(() -> observe(Build.RELEASED, directory, authority),
				() -> observe(Build.PRESENT, directory, authority)));
	}

	private static void observe(Build build, Path directory, CertificateAuthority authority) throws IOException {
		Shop shop = new Shop(Files.createDirectory(directory.resolve(build.name())));
		List<ClusterProcess> nodes = List.of(shop.node("endpoint-" + build + "-0", build),
				shop.node("endpoint-" + build + "-1", build));
		nodes.forEach((node) -> node.withSeeds(nodes.subList(0, 1)).with(authority.arguments("node")));
		try (Fleet fleet = new Fleet(nodes)) {
			fleet.startAndAgree();
			Observation observation = new Observation(fleet.node(0), fleet.node(1));
			observation.readHealthyCluster();
			observation.readJobs();
			observation.readEntitiesAndTopics();
			observation.sendCommands();
			observation.lookUp();
			observation.putAllOnStandby();
			observation.loseMember();
			observation.leave();
			observations.put(build, observation);
		}
	}

	@Test
	void endpointKeepsItsOperationsAndFields() {
		assertNoneIsLost(Kind.ENDPOINT, (observation) -> observation.endpoint);
	}

	@Test
	void healthKeepsItsDetails() {
		assertNoneIsLost(Kind.HEALTH, (observation) -> observation.health);
	}

	@Test
	void metersKeepTheirNamesTypesUnitsAndTags() {
		assertNoneIsLost(Kind.METER, (observation) -> observation.meters);
	}

	private static void assertNoneIsLost(Kind kind, Function<Observation, Set<String>> facts) {
		Set<String> lost = new TreeSet<>(facts.apply(observations.get(Build.RELEASED)));
		assertThat(lost).as("released facts of the kind %s", kind).isNotEmpty();
		lost.removeAll(facts.apply(observations.get(Build.PRESENT)));
		UpgradeSteps.read().assertListsExactly(kind, lost);
	}

	/** What the seed node of a cluster of two shows. */
	private static final class Observation {

		/** Whether these entries occur depends on the load of the machine. */
		private static final Set<String> OCCASIONAL_ENTRIES = Set.of("reachable", "weakly-up", "primary-lost");

		private final Set<String> endpoint = new TreeSet<>();

		private final Set<String> health = new TreeSet<>();

		private final Set<String> meters = new TreeSet<>();

		private final ClusterProcess seed;

		private final ClusterProcess other;

		Observation(ClusterProcess seed, ClusterProcess other) {
			this.seed = seed;
			this.other = other;
		}

		void readHealthyCluster() {
			Shop.send(this.seed, "PUT", "/notices/open", "");
			await("/notices", (notices) -> notices.has(0));
			// Some of these symbols belong to each of the two members.
			for (int i = 0; i < 30; i++) {
				await("/quotes/S" + i, JsonNode::isObject);
			}
			JsonNode cluster = await(CLUSTER,
					(json) -> json.path("locks").has(0) && json.path("singletons").size() == 4
							&& json.path("suspected").isEmpty() && new ClusterReport(json).isComplete(2)
							&& json.path("members").valueStream().allMatch((member) -> member.hasNonNull("load")));
			this.endpoint.addAll(JsonFields.of("cluster", cluster));
			read("member", CLUSTER + "/" + this.other.address());
			read("why", CLUSTER + "/" + this.other.address() + "/why");
			this.endpoint.addAll(JsonFields.of("services", await(CLUSTER + "/services",
					(json) -> json.findValuesAsString("handlersKnown").equals(List.of("true", "true")))));
			read("traffic", CLUSTER + "/traffic");
			read("history", CLUSTER + "/history");
			readHealth("UP");
		}

		void readJobs() {
			// One of the daily jobs succeeds, and the other one fails.
			for (String job : List.of("inventory", "export")) {
				this.endpoint
					.addAll(JsonFields.of("job " + job, await(CLUSTER + "/jobs/" + job, (json) -> json.has("nextRun")
							&& json.has("owner") && json.path("lastRun").has("durationMillis"))));
			}
			read("jobs", CLUSTER + "/jobs");
			for (String operation : List.of("pause", "resume", "run")) {
				post(operation, CLUSTER, "{\"operation\":\"%s\",\"singleton\":\"export\"}".formatted(operation));
				post(operation + " of no job", CLUSTER,
						"{\"operation\":\"%s\",\"singleton\":\"unknown\"}".formatted(operation));
			}
			this.endpoint
				.add("no job answers " + Shop.send(this.seed, "GET", CLUSTER + "/jobs/unknown", "").statusCode());
		}

		void readEntitiesAndTopics() {
			for (ClusterProcess node : List.of(this.seed, this.other)) {
				Shop.call(node, "PUT", "/sales/1");
				Shop.call(node, "PUT", "/prices/ACME/RETAIL");
			}
			// Some of these accounts belong to each of the two members.
			for (int i = 0; i < 20; i++) {
				String deposit = "/accounts/" + i + "/1";
				Fleet.until(() -> Shop.send(this.seed, "POST", deposit, "").statusCode() == 200, TIMEOUT,
						() -> deposit);
			}
			// Each of the two members hosts both types.
			this.endpoint.addAll(JsonFields.of("entities",
					await(CLUSTER + "/entities", (json) -> json.findValues("shards").size() == 4)));
			JsonNode topics = await(CLUSTER + "/topics",
					(json) -> json.findValues("received").stream().allMatch((received) -> received.asInt() > 0));
			this.endpoint.addAll(JsonFields.of("topics", topics));
			topics.findValuesAsString("name").forEach((name) -> this.endpoint.add("topics has the name " + name));
		}

		void sendCommands() {
			String member = CLUSTER + "/" + this.other.address();
			post("move", CLUSTER, "{\"operation\":\"move\",\"singleton\":\"report\"}");
			post("move to no member", CLUSTER, "{\"operation\":\"move\",\"singleton\":\"inventory\",\"to\":\"%s\"}"
				.formatted(Host.LOOPBACK + ":" + Ports.free()));
			post("take-over", CLUSTER, operation("take-over"));
			post("unknown command", CLUSTER, operation("unknown"));
			post("unknown command for a member", member, operation("unknown"));
			post("down with an invalid address", CLUSTER + "/invalid", operation("down"));
		}

		void lookUp() {
			Shop.call(this.seed, "POST", "/quotas/ada");
			lookUp("caches/prices", "coherent");
			lookUp("locks/till", "holds", "waits");
			lookUp("entities/Account/0", "idle");
			read("replica-report", CLUSTER + "/replica-report");
		}

		private void lookUp(String item, String... states) {
			this.endpoint.addAll(JsonFields.of(item, await(CLUSTER + "/" + item, (json) -> json.path("ok").asBoolean()
					&& json.findValuesAsString("state").containsAll(List.of(states)))));
		}

		/** Work without a host gives the list of problems an entry. */
		void putAllOnStandby() {
			List<ClusterProcess> nodes = List.of(this.seed, this.other);
			nodes.forEach((node) -> post("standby", CLUSTER + "/" + node.address(), operation("standby")));
			readPart("problems", (problems) -> problems.findValuesAsString("type").contains("only-standby"));
			nodes.forEach((node) -> post("activate", CLUSTER + "/" + node.address(), operation("activate")));
			await(CLUSTER, (json) -> json.path("problems").isEmpty()
					&& nodes.stream().noneMatch((node) -> MixedCluster.isOnStandby(new ClusterReport(json), node)));
		}

		void loseMember() {
			this.other.signal("STOP");
			// This request waits for the frozen host for longer than others.
			this.endpoint.addAll(
					JsonFields.of("entities with a frozen host", Shop.call(this.seed, "GET", CLUSTER + "/entities")));
			readPart("unreachable", (unreachable) -> unreachable.has(0));
			readPart("lastDecision", JsonNode::isObject);
			await(CLUSTER, (json) -> new ClusterReport(json).isComplete(1));
			for (String operation : List.of("drain", "leave", "down")) {
				post(operation + " of no member", CLUSTER + "/" + this.other.address(), operation(operation));
			}
		}

		void leave() {
			for (JsonNode meter : await("/meters", JsonNode::isArray)) {
				String name = meter.path("name").asString();
				this.meters.add(name + " is a " + meter.path("type").asString() + " with unit " + meter.path("unit"));
				meter.path("tags").forEach((tag) -> this.meters.add(name + " has the tag " + tag.asString()));
			}
			post("leave", CLUSTER + "/" + this.seed.address(), operation("leave"));
			Set<String> types = types(await(CLUSTER + "/history", (json) -> types(json).contains("ended")));
			types.removeAll(OCCASIONAL_ENTRIES);
			types.forEach((type) -> this.endpoint.add("history has the type " + type));
			readHealth("OUT_OF_SERVICE");
			post("take-over without a cluster", CLUSTER, operation("take-over"));
		}

		private static Set<String> types(JsonNode history) {
			return history.path("entries")
				.valueStream()
				.map((entry) -> entry.path("type").asString(""))
				.collect(Collectors.toCollection(TreeSet::new));
		}

		private void read(String name, String path) {
			this.endpoint.addAll(JsonFields.of(name, await(path, JsonNode::isObject)));
		}

		private void readPart(String field, Predicate<JsonNode> condition) {
			JsonNode cluster = await(CLUSTER, (json) -> condition.test(json.path(field)));
			this.endpoint.addAll(JsonFields.of("cluster." + field, cluster.path(field)));
		}

		private void readHealth(String status) {
			JsonNode answer = await("/actuator/health/cluster",
					(json) -> json.path("status").asString("").equals(status));
			this.health.addAll(JsonFields.of(status, answer));
		}

		private static String operation(String name) {
			return "{\"operation\":\"" + name + "\"}";
		}

		private void post(String name, String path, String body) {
			HttpResponse<String> response = Shop.send(this.seed, "POST", path, body);
			this.endpoint.add(name + " answers " + response.statusCode());
			this.endpoint.addAll(JsonFields.of(name, JsonMapper.shared().readTree(response.body())));
		}

		private JsonNode await(String path, Predicate<JsonNode> condition) {
			AtomicReference<Optional<JsonNode>> last = new AtomicReference<>(Optional.empty());
			Fleet.until(() -> {
				// The health of a node that is out of service has the status 503.
				last.set(this.seed.answer(path)
					.filter((response) -> response.statusCode() == 200 || response.statusCode() == 503)
					.map((response) -> JsonMapper.shared().readTree(response.body())));
				return last.get().filter(condition).isPresent();
			}, TIMEOUT, () -> "the expected answer to %s at %s, which returns %s".formatted(path, this.seed, last));
			return last.get().orElseThrow();
		}

	}

}
