package io.clusterboot.system;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.system.Shop.Kind;
import io.clusterboot.system.Shop.Work;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Updates three nodes from the release to the present build, one after the other, and
 * rolls them back. They serve requests, run jobs and compete for a lock all the time. Two
 * of them are seed nodes, so the leader needs the witness while either one restarts.
 * {@link Customers} use their entities, cache and events, and an operator their jobs.
 * {@link MixedCluster} checks the membership and further features after each step. One
 * member has all the {@link LargeMetadata metadata} that an application may have. The
 * nodes have hosts of their own, because seed nodes on loopback have no vote next to a
 * witness.
 */
@Tag("network")
class ReleasedUpdateIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** The time for which a load balancer still sends requests to a node that stops. */
	private static final Duration BALANCER_DELAY = Duration.ofMillis(500);

	private static final int REQUESTS_PER_SECOND = 20;

	/** The time for which the work waits if a member has not understood a hand-over. */
	static final Duration TAKEOVER = Duration.ofSeconds(8).multipliedBy(ClusterProcess.PATIENT_FACTOR);

	/**
	 * A new owner makes up only for the last run that it has missed. So this is longer
	 * than a pause that the cluster tolerates, and a {@link #TAKEOVER} loses a run.
	 */
	private static final Duration PERIOD = Duration.ofSeconds(10);

	/** The cron jobs, each with the second of the period in which it is due. */
	private static final Map<Kind, Integer> CRON_JOBS = Map.of(Kind.REPORT, 0, Kind.ZONED, 2, Kind.FIRST_OF_PAIR, 4,
			Kind.SECOND_OF_PAIR, 6, Kind.NORTH_TENANT, 8, Kind.SOUTH_TENANT, 8);

	private static final Duration DELAY = Duration.ofSeconds(8);

	private static final Duration SHELF_PERIOD = Duration.ofSeconds(20);

	/** The jobs that run only once a day, and on command. */
	private static final List<String> DAILY_JOBS = List.of("inventory", "export");

	private static final List<String> FIELDS_OF_A_RUN = List.of("due", "member", "manual", "started", "durationMillis",
			"outcome", "detail", "token");

	private final Set<Build> witnessUsers = EnumSet.noneOf(Build.class);

	private Shop shop;

	private Database database;

	private List<ClusterProcess> seeds;

	private List<String> history;

	private int remindersBeforePause;

	@Test
	void workContinuesDuringAnUpdateAndARollback(@TempDir Path directory) throws Exception {
		this.shop = new Shop(directory);
		Instant begun;
		Instant ended;
		try (Network network = Network.create(3);
				PostgresServer server = PostgresServer.start(network.machine().address()).orElseThrow();
				Fleet fleet = new Fleet(nodes(network, server.url()));
				RequestLoad load = new RequestLoad(REQUESTS_PER_SECOND);
				Customers customers = new Customers(this.shop);
				Alarms ignored = new Alarms(fleet.nodes())) {
			this.database = new Database(server.url());
			fleet.startAndAgree();
			fleet.await(fleet.nodes(), TIMEOUT, "two voters", (report) -> report.json().path("voters").size() == 2);
			fleet.nodes().forEach(customers::add);
			fleet.nodes().forEach(load::add);
			load.start();
			load.warmUp(2 * REQUESTS_PER_SECOND);
			customers.start();
			awaitWork(Build.RELEASED);
			this.history = awaitHistory(fleet.node(0), (runs) -> runs.size() == DAILY_JOBS.size());
			pauseReminder(fleet.node(0));
			assertThat(this.shop.done(Kind.AUDIT)).isEmpty();
			fleet.nodes().forEach((node) -> node.with("--shop.audit=true"));
			MixedCluster mixed = new MixedCluster(fleet);
			mixed.check();
			begun = Instant.now();
			for (Build build : List.of(Build.PRESENT, Build.RELEASED)) {
				for (ClusterProcess node : fleet.nodes()) {
					replace(fleet, load, customers, node, build);
					awaitMetadata(fleet);
					LargeMetadata.awaitOf(fleet.node(0), fleet.nodes());
					sendNotices(fleet, build + "-" + fleet.nodes().indexOf(node));
					checkHistory(fleet, node);
					mixed.check();
					if (node.equals(fleet.node(0))) {
						mixed.checkStandby(node, fleet.node(2));
					}
					customers.awaitRounds();
				}
				resumeReminder(fleet.node(0));
				awaitWork(build);
				pauseReminder(fleet.node(0));
			}
			ended = Instant.now();
			customers.finish("update and rollback");
			assertThat(load.finish()).isNotEmpty().filteredOn(RequestLoad.Outcome::isFailed).as("failed").isEmpty();
		}
		assertThat(this.witnessUsers).as("builds that have held the lease").containsExactly(Build.values());
		CRON_JOBS.forEach((kind, second) -> checkCronJob(kind, second, ended));
		checkShelves(this.shop.done(Kind.SHELF), begun, ended);
		checkNoneOverlaps(this.shop.done(Kind.RECOUNT));
		checkDelayedJob(this.shop.done(Kind.DELAYED), ended);
		checkLock(this.shop.done(Kind.LOCK));
		checkSingleton(this.shop.done(Kind.AUCTION));
		// A second run means that one build has not understood the checkpoint of the
		// other.
		assertThat(this.shop.done(Kind.INVENTORY)).extracting(Work::build)
			.as("runs of the daily job")
			.containsExactly(Build.RELEASED);
		assertThat(this.shop.done(Kind.AUDIT)).extracting(Work::build)
			.as("runs of the daily job that came with the update")
			.containsExactly(Build.PRESENT);
	}

	private List<ClusterProcess> nodes(Network network, String databaseUrl) throws IOException {
		List<ClusterProcess> nodes = new ArrayList<>();
		for (int i = 0; i < network.size(); i++) {
			nodes.add(this.shop.node("update-" + i, Build.RELEASED, databaseUrl).on(network.host(i)));
		}
		MixedCluster.assignRoles(nodes);
		LargeMetadata.giveTo(nodes.get(0));
		// While the first and the last node restart, both other nodes have the same
		// build.
		this.seeds = List.of(nodes.get(0), nodes.get(2));
		nodes.forEach((node) -> node.withSeeds(this.seeds)
			.with("--clusterboot.quorum.mode=witness", "--shop.period=" + PERIOD.toSeconds(), "--shop.delay=" + DELAY));
		nodes.forEach(ReleasedUpdateIT::tolerateLoad);
		return nodes;
	}

	/** Lengthens the timeouts that a busy machine could reach. */
	static void tolerateLoad(ClusterProcess node) {
		node.patient().with("--clusterboot.cache.max-staleness=" + Customers.STALENESS_BOUND);
	}

	private void replace(Fleet fleet, RequestLoad load, Customers customers, ClusterProcess node, Build build)
			throws IOException {
		load.remove(node, BALANCER_DELAY);
		customers.stop(node);
		if (this.seeds.contains(node)) {
			awaitWitness(fleet.without(node));
		}
		this.shop.deploy(node, build);
		node.start();
		customers.add(node);
		load.add(node);
		fleet.await(fleet.nodes(), TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
	}

	private void awaitWitness(List<ClusterProcess> candidates) {
		Fleet.until(() -> {
			List<String> owners = this.database
				.query("SELECT lease_owner FROM clusterboot_lease WHERE valid_until > CURRENT_TIMESTAMP");
			List<Build> users = candidates.stream()
				.filter((node) -> owners.stream().anyMatch((owner) -> owner.startsWith(node.address())))
				.map(this.shop::buildOf)
				.toList();
			this.witnessUsers.addAll(users);
			return !users.isEmpty();
		}, TIMEOUT, () -> "one of " + candidates + " holds the lease of the witness");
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
			Shop.call(sender, "PUT", "/notices/" + notice);
			notices.add(notice);
		}
		for (ClusterProcess node : fleet.nodes()) {
			Fleet.until(() -> node.get("/notices")
				.filter((received) -> received.valueStream().map(JsonNode::asString).toList().containsAll(notices))
				.isPresent(), TIMEOUT, () -> node + " receives " + notices);
		}
	}

	/** All nodes know all runs so far. A command at the new node then adds one. */
	private void checkHistory(Fleet fleet, ClusterProcess started) {
		fleet.nodes().forEach((node) -> awaitHistory(node, (runs) -> runs.containsAll(this.history)));
		command(started, "run", "export");
		this.history = awaitHistory(started,
				(runs) -> runs.size() > this.history.size() && runs.containsAll(this.history));
	}

	/** Waits until the runs of the daily jobs have ended and meet a condition. */
	private List<String> awaitHistory(ClusterProcess node, Predicate<List<String>> condition) {
		AtomicReference<List<String>> last = new AtomicReference<>();
		Fleet.until(() -> {
			last.set(DAILY_JOBS.stream()
				.flatMap((job) -> node.get("/actuator/cluster/jobs/" + job).stream())
				.flatMap((job) -> job.path("runs").valueStream())
				.filter((run) -> run.has("durationMillis"))
				.map((run) -> FIELDS_OF_A_RUN.stream().map(run::path).toList().toString())
				.toList());
			return condition.test(last.get());
		}, TIMEOUT, () -> "%s shows the expected runs after %s: %s".formatted(node, this.history, last));
		return last.get();
	}

	private void pauseReminder(ClusterProcess node) {
		command(node, "pause", "reminder");
		this.remindersBeforePause = this.shop.done(Kind.REMINDER).size();
	}

	/** The pause has outlasted all nodes that have seen its command. */
	private void resumeReminder(ClusterProcess node) {
		// One run may have started before the pause.
		assertThat(this.shop.done(Kind.REMINDER)).as("runs of the paused job")
			.hasSizeLessThanOrEqualTo(this.remindersBeforePause + 1);
		command(node, "resume", "reminder");
		Fleet.until(() -> this.shop.done(Kind.REMINDER).size() > this.remindersBeforePause + 1, TIMEOUT,
				() -> "runs of the resumed job");
	}

	/** Repeats a command, which is refused while its job has no owner. */
	private static void command(ClusterProcess node, String operation, String job) {
		AtomicReference<HttpResponse<String>> last = new AtomicReference<>();
		Fleet.until(() -> {
			last.set(Shop.send(node, "POST", "/actuator/cluster",
					"{\"operation\":\"%s\",\"singleton\":\"%s\"}".formatted(operation, job)));
			return last.get().statusCode() == 204;
		}, TIMEOUT, () -> "%s accepts %s %s: %s".formatted(node, operation, job, last.get().body()));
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
		LongSummaryStatistics late = runs.stream()
			.mapToLong((run) -> Duration.between(run.start(), run.end()).toMillis())
			.summaryStatistics();
		System.out.printf("measured: update and rollback: %d runs of %s, up to %d ms late%n", runs.size(), kind,
				late.getMax());
		assertThat(late.getMin()).as("ms from the due time of %s to its earliest run", kind).isNotNegative();
		byDueTime.assertNoneRepeated();
		byDueTime.assertNoneLost(runs.get(0).start().minusSeconds(second), ended.minusSeconds(second).minus(PERIOD));
	}

	private static void checkShelves(List<Work> runs, Instant begun, Instant ended) {
		for (int shelf = 0; shelf < MixedCluster.SHELVES; shelf++) {
			RunsByDueTime byDueTime = new RunsByDueTime(SHELF_PERIOD);
			for (Work run : runs) {
				if (run.token() == shelf) {
					byDueTime.add(run.start(), "shelf " + shelf + " of " + run.build());
				}
			}
			byDueTime.assertNoneRepeated();
			byDueTime.assertNoneLost(begun, ended.minus(SHELF_PERIOD));
		}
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

	static void checkSingleton(List<Work> times) {
		assertThat(times).extracting(Work::build).as("owners of the singleton").contains(Build.values());
		checkNoneOverlaps(times);
	}

	private static void checkNoneOverlaps(List<Work> times) {
		IntStream.range(1, times.size())
			.forEach((i) -> assertThat(times.get(i).start()).as("start of %s after %s", times.get(i), times.get(i - 1))
				.isAfterOrEqualTo(times.get(i - 1).end()));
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
