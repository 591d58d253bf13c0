package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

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
 */
class ReleasedUpdateIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** The time for which a load balancer still sends requests to a node that stops. */
	private static final Duration BALANCER_DELAY = Duration.ofMillis(500);

	private static final int REQUESTS_PER_SECOND = 20;

	private static final long REPORT_PERIOD_MILLIS = 3000;

	private final Map<ClusterProcess, Build> builds = new HashMap<>();

	private final Set<Build> witnessUsers = EnumSet.noneOf(Build.class);

	private Shop shop;

	private Database database;

	private List<ClusterProcess> seeds;

	@Test
	void workContinuesDuringAnUpdateAndARollback(@TempDir Path directory) throws Exception {
		this.shop = new Shop(directory);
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
				}
				awaitWork(build);
			}
			assertThat(load.finish()).isNotEmpty().filteredOn(RequestLoad.Outcome::isFailed).as("failed").isEmpty();
		}
		assertThat(this.witnessUsers).as("builds that have held the lease").containsExactly(Build.values());
		checkReports(this.shop.done(Kind.REPORT));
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
		nodes.forEach((node) -> node.withSeeds(this.seeds).with("--clusterboot.quorum.mode=witness"));
		return nodes;
	}

	private void replace(Fleet fleet, RequestLoad load, ClusterProcess node, Build build) throws IOException {
		load.remove(node, BALANCER_DELAY);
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

	/** Waits until the nodes of a build own the jobs, and have run them for a while. */
	private void awaitWork(Build build) {
		Instant now = Instant.now();
		for (Kind kind : List.of(Kind.REPORT, Kind.LOCK)) {
			Fleet.until(() -> this.shop.done(kind)
				.stream()
				.filter((work) -> work.start().isAfter(now) && work.build() == build)
				.count() >= 2, TIMEOUT, () -> build + " does work of the kind " + kind);
		}
	}

	/**
	 * Assigns each run to the time at which it was due. A run that starts within a second
	 * after such a time counts as a late one if the time before has no run.
	 */
	private static void checkReports(List<Work> runs) {
		TreeSet<Long> slots = new TreeSet<>();
		for (Work run : runs) {
			long start = run.start().toEpochMilli();
			long slot = start / REPORT_PERIOD_MILLIS;
			boolean late = start % REPORT_PERIOD_MILLIS < 1000 && (slots.isEmpty() || slots.last() < slot - 1);
			assertThat(slots.add(late ? slot - 1 : slot)).as("%s is the only run of its time", run).isTrue();
		}
		long lost = slots.last() - slots.first() + 1 - slots.size();
		System.out.printf("measured: update and rollback: %d runs of the job, %d lost%n", runs.size(), lost);
		// A new owner makes up only for the last run that it has missed.
		assertThat(lost).as("lost runs, of which each of the six restarts may cause one").isLessThanOrEqualTo(6);
	}

	private static void checkLock(List<Work> uses) {
		IntStream.range(1, uses.size()).forEach((i) -> {
			Work before = uses.get(i - 1);
			Work use = uses.get(i);
			assertThat(use.start()).as("start of %s after %s", use, before).isAfterOrEqualTo(before.end());
			assertThat(use.token()).as("token of %s after %s", use, before).isGreaterThan(before.token());
		});
	}

}
