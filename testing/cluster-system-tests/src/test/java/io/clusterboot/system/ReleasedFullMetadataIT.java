package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.clusterboot.system.Shop.Kind;
import io.clusterboot.system.Shop.Work;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member of the release has so much metadata that it announces no capability. It runs
 * under load next to members of the release, and then as the leader and as a follower of
 * members of this build. Last, this build replaces it, with the metadata that it allows.
 */
class ReleasedFullMetadataIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/**
	 * With the flags of topics and rate limits, the member joins with 4,044 bytes. That
	 * leaves room only for the types of entities and for the HTTP port.
	 */
	private static final LargeMetadata FULL = new LargeMetadata(3975);

	/** The default of {@code shop.period}. */
	private static final Duration PERIOD = Duration.ofSeconds(3);

	/** Long enough for a member that has stopped probing to be considered unreachable. */
	private static final int RUNS_PER_STEP = 5;

	private Shop shop;

	@Test
	void memberThatAnnouncesNothingWorksWithThisBuild(@TempDir Path directory) throws Exception {
		this.shop = new Shop(directory);
		try (Fleet fleet = new Fleet(nodes()); Customers customers = new Customers(this.shop)) {
			ClusterProcess full = fleet.node(0);
			fleet.startAndAgree();
			fleet.nodes().forEach(customers::add);
			customers.start();
			assertThat(full.hasLogged("leaves no room to announce its capabilities")).as("its warning").isTrue();
			work(fleet, customers, FULL);

			for (ClusterProcess node : fleet.without(full)) {
				replace(fleet, customers, node, Build.PRESENT);
			}
			awaitLeader(fleet, "the full member leads", full.address()::equals);
			work(fleet, customers, FULL);

			replace(fleet, customers, full, Build.RELEASED);
			awaitLeader(fleet, "this build leads", (leader) -> !leader.isEmpty() && !leader.equals(full.address()));
			work(fleet, customers, FULL);

			LargeMetadata.LIMIT.giveTo(full);
			replace(fleet, customers, full, Build.PRESENT);
			work(fleet, customers, LargeMetadata.LIMIT);
			customers.finish("a member of the release with full metadata");
			fleet.nodes().forEach(ReleasedFullMetadataIT::assertNoMemberWasUnreachable);
			// The last owner of the singleton records its time when it stops.
			ClusterProcess.signal("TERM", fleet.nodes());
			fleet.nodes().forEach((node) -> assertThat(node.awaitExit(TIMEOUT)).as("exit of %s", node).isPresent());
		}
		ReleasedUpdateIT.checkLock(this.shop.done(Kind.LOCK));
		ReleasedUpdateIT.checkSingleton(this.shop.done(Kind.AUCTION));
		RunsByDueTime runs = new RunsByDueTime(PERIOD);
		this.shop.cronRuns(Kind.REPORT).forEach((run) -> runs.add(run.start(), run.build().name()));
		runs.assertNoneRepeated();
		assertThat(this.shop.done(Kind.REPORT)).extracting(Work::build).contains(Build.values());
		assertThat(this.shop.done(Kind.INVENTORY)).as("runs of the daily job").hasSize(1);
	}

	private List<ClusterProcess> nodes() throws IOException {
		List<ClusterProcess> nodes = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			nodes.add(this.shop.node("full-" + i, Build.RELEASED));
		}
		nodes.forEach((node) -> node.withSeeds(nodes));
		FULL.giveTo(nodes.get(0));
		return nodes;
	}

	private void replace(Fleet fleet, Customers customers, ClusterProcess node, Build build) throws IOException {
		assertNoMemberWasUnreachable(node);
		customers.stop(node);
		this.shop.deploy(node, build);
		node.start();
		customers.add(node);
		fleet.await(fleet.nodes(), TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
	}

	private static void awaitLeader(Fleet fleet, String what, Predicate<String> leader) {
		fleet.await(fleet.nodes(), TIMEOUT, what, (report) -> leader.test(report.leader()));
	}

	/** Waits until the job has run some times, and each build has held the lock. */
	private void work(Fleet fleet, Customers customers, LargeMetadata metadata) {
		Instant now = Instant.now();
		metadata.awaitOf(fleet.node(0), this.shop.buildOf(fleet.node(0)), fleet.nodes());
		Fleet.until(() -> since(now, Kind.REPORT).size() >= RUNS_PER_STEP, TIMEOUT, () -> "runs of the job");
		List<Build> builds = fleet.nodes().stream().map(this.shop::buildOf).toList();
		Fleet.until(() -> since(now, Kind.LOCK).containsAll(builds), TIMEOUT, () -> builds + " hold the lock");
		customers.awaitRounds();
	}

	private List<Build> since(Instant time, Kind kind) {
		return this.shop.done(kind).stream().filter((work) -> work.start().isAfter(time)).map(Work::build).toList();
	}

	private static void assertNoMemberWasUnreachable(ClusterProcess node) {
		JsonNode entries = Shop.call(node, "GET", "/actuator/cluster/history").required("entries");
		assertThat(entries.findValuesAsString("type")).as("history of %s: %s", node, entries)
			.contains("up")
			.doesNotContain("unreachable");
	}

}
