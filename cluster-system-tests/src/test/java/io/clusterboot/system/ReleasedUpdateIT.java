package io.clusterboot.system;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.system.Shop.Kind;
import io.clusterboot.system.Shop.Work;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Updates three nodes from the release to the present build, one after the other, and
 * rolls them back. They serve requests, run jobs and compete for a lock all the time. Two
 * of them are seed nodes, so the leader needs the witness while either one restarts.
 * Updated nodes also use a topic. {@link UpdateWithoutSeedNodes} runs at the same time.
 */
class ReleasedUpdateIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** The time for which a load balancer still sends requests to a node that stops. */
	private static final Duration BALANCER_DELAY = Duration.ofMillis(500);

	private static final int REQUESTS_PER_SECOND = 20;

	/**
	 * Longer than the time without a leader when a seed node stops, because a new owner
	 * makes up only for the last run that it has missed.
	 */
	private static final Duration PERIOD = Duration.ofSeconds(5);

	/** The cron jobs, each with the second of the period in which it is due. */
	private static final Map<Kind, Integer> CRON_JOBS = Map.of(Kind.REPORT, 0, Kind.UNNAMED_METHOD, 1,
			Kind.UNNAMED_CLASS, 2, Kind.NAMED_CLASS_FIRST, 3, Kind.NAMED_CLASS_SECOND, 4, Kind.NORTH_TENANT, 4,
			Kind.SOUTH_TENANT, 4);

	private static final Duration DELAY = Duration.ofSeconds(8);

	private static final Pattern WARNING_ABOUT_MESSAGES = Pattern
		.compile("(WARN|ERROR) .*(io\\.clusterboot\\.messaging +:|(?i:topic))");

	private final Map<ClusterProcess, Build> builds = new HashMap<>();

	private final Set<Build> witnessUsers = EnumSet.noneOf(Build.class);

	private Shop shop;

	private Announcements announcements;

	private Database database;

	private List<ClusterProcess> seeds;

	@Test
	void workContinuesDuringAnUpdateAndARollback(@TempDir Path directory) throws IOException {
		UpdateWithoutSeedNodes seedless = new UpdateWithoutSeedNodes(
				Files.createDirectory(directory.resolve("seedless")));
		Concurrently.run(List.of(() -> updateWithSeedNodes(directory), seedless::run));
	}

	private void updateWithSeedNodes(Path directory) throws Exception {
		this.shop = new Shop(directory);
		this.announcements = new Announcements("update", TopicAnnouncer.TOPIC);
		Instant ended;
		try (PostgresServer server = PostgresServer.start().orElseThrow();
				Fleet fleet = new Fleet(nodes(server.url()));
				RequestLoad load = new RequestLoad(REQUESTS_PER_SECOND)) {
			this.database = new Database(server.url());
			fleet.startAndAgree();
			fleet.nodes().forEach((node) -> addWhenReady(load, node));
			load.start();
			load.warmUp(2 * REQUESTS_PER_SECOND);
			awaitWork(Build.RELEASED);
			assertThat(this.shop.done(Kind.AUDIT)).isEmpty();
			fleet.nodes().forEach((node) -> node.with("--shop.audit=true"));
			for (Build build : List.of(Build.PRESENT, Build.RELEASED)) {
				for (ClusterProcess node : fleet.nodes()) {
					replace(fleet, load, node, build);
					awaitMetadata(fleet);
					awaitAnnouncements(fleet);
					sendNotices(fleet, build + "-" + fleet.nodes().indexOf(node));
					checkPause(fleet);
					checkTopic(fleet);
				}
				awaitWork(build);
			}
			ended = Instant.now();
			assertThat(load.finish()).isNotEmpty().filteredOn(RequestLoad.Outcome::isFailed).as("failed").isEmpty();
		}
		assertThat(this.witnessUsers).as("builds that have held the lease").containsExactly(Build.values());
		CRON_JOBS.forEach((kind, second) -> checkCronJob(kind, second, ended));
		checkDelayedJob(this.shop.done(Kind.DELAYED), ended);
		checkLock(this.shop.done(Kind.LOCK));
		// A second run means that one build has not understood the checkpoint of the
		// other.
		assertThat(this.shop.done(Kind.INVENTORY)).extracting(Work::build)
			.as("runs of the daily job")
			.containsExactly(Build.RELEASED);
		assertThat(this.shop.done(Kind.AUDIT)).extracting(Work::build)
			.as("runs of the daily job that came with the update")
			.containsExactly(Build.PRESENT);
	}

	private List<ClusterProcess> nodes(String databaseUrl) throws IOException {
		List<ClusterProcess> nodes = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			nodes.add(this.shop.node("update-" + i, Build.RELEASED, databaseUrl));
			this.builds.put(nodes.get(i), Build.RELEASED);
		}
		// While the first and the last node restart, both other nodes have the same
		// build.
		this.seeds = List.of(nodes.get(0), nodes.get(2));
		nodes.forEach((node) -> node.withSeeds(this.seeds)
			.with("--clusterboot.quorum.mode=witness", "--shop.period=" + PERIOD.toSeconds(), "--shop.delay=" + DELAY)
			.with(this.announcements.arguments())
			.with("--management.endpoints.web.exposure.include=health,cluster,metrics"));
		return nodes;
	}

	private void replace(Fleet fleet, RequestLoad load, ClusterProcess node, Build build) throws IOException {
		load.remove(node, BALANCER_DELAY);
		this.announcements.onStopping(node);
		node.signal("TERM");
		assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).contains(143);
		if (this.seeds.contains(node)) {
			awaitWitness(fleet.without(node));
		}
		this.shop.deploy(node, build);
		this.builds.put(node, build);
		node.start();
		addWhenReady(load, node);
		fleet.await(fleet.nodes(), TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
	}

	private static void addWhenReady(RequestLoad load, ClusterProcess node) {
		Fleet.until(node::isReady, TIMEOUT, () -> node + " is ready");
		load.add(node);
	}

	private void awaitWitness(List<ClusterProcess> candidates) {
		Fleet.until(() -> {
			List<String> owners = this.database
				.query("SELECT lease_owner FROM clusterboot_lease WHERE valid_until > CURRENT_TIMESTAMP");
			List<Build> users = candidates.stream()
				.filter((node) -> owners.stream().anyMatch((owner) -> owner.startsWith(node.address())))
				.map(this.builds::get)
				.toList();
			this.witnessUsers.addAll(users);
			return !users.isEmpty();
		}, TIMEOUT, () -> "one of " + candidates + " holds the lease of the witness");
	}

	/**
	 * The entry with the capabilities of a present node must reach the released nodes.
	 * Only they show it among the metadata.
	 */
	private void awaitAnnouncements(Fleet fleet) {
		for (ClusterProcess observer : fleet.nodes()) {
			if (this.builds.get(observer) == Build.RELEASED) {
				for (ClusterProcess member : fleet.nodes()) {
					boolean announces = this.builds.get(member) == Build.PRESENT;
					Fleet.until(
							() -> announces == metadata(observer, member).stream()
								.anyMatch((entry) -> entry.getKey().equals("clusterboot.supports")),
							TIMEOUT, () -> "%s sees whether %s announces capabilities".formatted(observer, member));
				}
			}
		}
	}

	/** Waits until all nodes see each entry that a node shows for itself. */
	private static void awaitMetadata(Fleet fleet) {
		for (ClusterProcess node : fleet.nodes()) {
			Fleet.until(() -> {
				Set<Map.Entry<String, JsonNode>> own = metadata(node, node);
				return !own.isEmpty()
						&& fleet.without(node).stream().allMatch((other) -> metadata(other, node).containsAll(own));
			}, TIMEOUT, () -> "all nodes see the metadata of %s: %s".formatted(node,
					fleet.nodes().stream().map((observer) -> metadata(observer, node)).toList()));
		}
	}

	private static Set<Map.Entry<String, JsonNode>> metadata(ClusterProcess observer, ClusterProcess member) {
		return observer.get("/actuator/cluster/" + member.address())
			.map((json) -> json.path("metadata").properties())
			.orElse(Set.of());
	}

	/** Each node sends a message without an answer, which all nodes must receive. */
	private static void sendNotices(Fleet fleet, String step) {
		List<String> notices = new ArrayList<>();
		for (ClusterProcess sender : fleet.nodes()) {
			String notice = step + "-from-" + notices.size();
			assertThat(Shop.send(sender, "PUT", "/notices/" + notice, "").statusCode()).as(notice).isEqualTo(200);
			notices.add(notice);
		}
		for (ClusterProcess node : fleet.nodes()) {
			Fleet.until(() -> node.get("/notices")
				.filter((received) -> received.valueStream().map(JsonNode::asString).toList().containsAll(notices))
				.isPresent(), TIMEOUT, () -> node + " receives " + notices);
		}
	}

	/** Updated nodes miss no message of a topic, and released nodes notice nothing. */
	private void checkTopic(Fleet fleet) {
		this.announcements.awaitDelivery(nodesOf(fleet, Build.PRESENT));
		this.announcements.assertNoGap();
		for (ClusterProcess node : nodesOf(fleet, Build.RELEASED)) {
			assertThat(node.log()).as("log of %s", node).noneMatch(WARNING_ABOUT_MESSAGES.asPredicate());
			assertThat(node.get("/actuator/metrics/clusterboot.messages.undelivered")
				.orElseThrow()
				.requiredAt("/measurements/0/value")
				.asDouble()).as("undelivered messages of %s", node).isZero();
		}
	}

	private List<ClusterProcess> nodesOf(Fleet fleet, Build build) {
		return fleet.nodes().stream().filter((node) -> this.builds.get(node) == build).toList();
	}

	/** A released member would run a paused job, so a pause needs all to be updated. */
	private void checkPause(Fleet fleet) {
		List<ClusterProcess> present = nodesOf(fleet, Build.PRESENT);
		if (present.equals(fleet.nodes())) {
			for (String operation : List.of("pause", "resume")) {
				Fleet.until(() -> command(present.get(0), operation).statusCode() == 204, TIMEOUT,
						() -> operation + " is accepted: " + command(present.get(0), operation).body());
			}
			return;
		}
		for (ClusterProcess node : present) {
			HttpResponse<String> answer = command(node, "pause");
			assertThat(answer.statusCode()).as(answer.body()).isEqualTo(409);
			assertThat(answer.body()).contains("release");
		}
	}

	private static HttpResponse<String> command(ClusterProcess node, String operation) {
		return Shop.send(node, "POST", "/actuator/cluster",
				"{\"operation\":\"%s\",\"singleton\":\"inventory\"}".formatted(operation));
	}

	/** Waits until the nodes of a build have run each cron job and held the lock. */
	private void awaitWork(Build build) {
		Instant now = Instant.now();
		Stream.concat(CRON_JOBS.keySet().stream(), Stream.of(Kind.LOCK))
			.forEach((kind) -> Fleet.until(
					() -> this.shop.done(kind)
						.stream()
						.anyMatch((work) -> work.start().isAfter(now) && work.build() == build),
					TIMEOUT, () -> build + " does work of the kind " + kind));
	}

	private void checkCronJob(Kind kind, int second, Instant ended) {
		List<Work> runs = this.shop.done(kind);
		RunsByDueTime byDueTime = new RunsByDueTime(PERIOD);
		runs.forEach((run) -> byDueTime.add(run.start().minusSeconds(second), kind + " of " + run.build()));
		long latest = runs.stream()
			.mapToLong((run) -> run.start().minusSeconds(second).toEpochMilli() % PERIOD.toMillis())
			.max()
			.orElseThrow();
		System.out.printf("measured: update and rollback: %d runs of %s, up to %d ms late%n", runs.size(), kind,
				latest);
		byDueTime.assertNoneRepeated();
		byDueTime.assertNoneLost(runs.get(0).start().minusSeconds(second), ended.minusSeconds(second).minus(PERIOD));
	}

	/** A hand-over may delay a run, but never brings it forward. */
	private static void checkDelayedJob(List<Work> runs, Instant ended) {
		Duration longest = DELAY.plus(PERIOD);
		// The record of a run has whole milliseconds.
		Duration shortest = DELAY.minusMillis(1);
		IntStream.range(1, runs.size())
			.forEach((i) -> assertThat(Duration.between(runs.get(i - 1).start(), runs.get(i).start()))
				.as("time before %s", runs.get(i))
				.isBetween(shortest, longest));
		assertThat(runs.get(runs.size() - 1).start()).as("last run with a fixed delay").isAfter(ended.minus(longest));
	}

	static void checkLock(List<Work> uses) {
		IntStream.range(1, uses.size()).forEach((i) -> {
			Work before = uses.get(i - 1);
			Work use = uses.get(i);
			assertThat(use.start()).as("start of %s after %s", use, before).isAfterOrEqualTo(before.end());
			assertThat(use.token()).as("token of %s after %s", use, before).isGreaterThan(before.token());
		});
	}

}
