package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.system.Shop.Kind;
import io.clusterboot.system.Shop.Work;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The same as {@link ReleasedUpdateIT} for three replicas on hosts of their own, which
 * have only a secret and {@code clusterboot.contact-points.jdbc}. Each step replaces the
 * leader if it has the other build, so that each build succeeds the other one.
 */
@Tag("long")
@Tag("network")
class ReleasedUpdateWithoutSeedNodesIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** The default of {@code shop.period}. */
	private static final Duration PERIOD = Duration.ofSeconds(3);

	/** Below the wait for free locks at a leader that does not understand a hand-over. */
	private static final Duration LONGEST_WAIT = ReleasedUpdateIT.TAKEOVER.multipliedBy(3).dividedBy(4);

	private static final String SECRET = "0123456789abcdef0123456789abcdef";

	private Shop shop;

	@Test
	void workContinuesDuringAnUpdateAndARollback(@TempDir Path directory) throws IOException, InterruptedException {
		this.shop = new Shop(directory);
		try (Network network = Network.create(3);
				PostgresServer server = PostgresServer.start(network.machine().address()).orElseThrow();
				Fleet fleet = new Fleet(nodes(network, server.url()));
				Customers customers = new Customers(this.shop);
				Alarms ignored = new Alarms(fleet.nodes())) {
			fleet.startAndAgree();
			fleet.nodes().forEach(customers::add);
			customers.start();
			awaitWork();
			Path secret = Files.writeString(this.shop.file("secret"), SECRET);
			for (Build build : List.of(Build.PRESENT, Build.RELEASED)) {
				replaceAll(fleet, customers, build);
				assertThat(new Database(server.url()).query("SELECT lease_name FROM clusterboot_lease_entry"))
					.as("rows with deputies")
					.hasSize(1);
				new Clusterctl(build.other()).succeed("members --node %s --cluster-name processes --secret-file %s"
					.formatted(fleet.node(0).address(), secret));
			}
			customers.finish("update and rollback without seed nodes");
		}
		List<Work> holds = this.shop.done(Kind.LOCK);
		assertThat(holds).extracting(Work::build).containsSubsequence(Build.RELEASED, Build.PRESENT, Build.RELEASED);
		ReleasedUpdateIT.checkLock(holds);
		ReleasedUpdateIT.checkSingleton(this.shop.done(Kind.AUCTION));
		RunsByDueTime runs = new RunsByDueTime(PERIOD);
		this.shop.done(Kind.REPORT).forEach((run) -> runs.add(run.start(), run.build().name()));
		runs.assertNoneRepeated();
		assertThat(this.shop.done(Kind.INVENTORY)).as("runs of the daily job").hasSize(1);
		long longest = 0;
		for (int i = 1; i < holds.size(); i++) {
			longest = Math.max(longest, Duration.between(holds.get(i - 1).end(), holds.get(i).start()).toMillis());
		}
		Fleet.assertWithin("update and rollback without seed nodes, longest wait for the lock",
				Duration.ofMillis(longest), LONGEST_WAIT);
	}

	private List<ClusterProcess> nodes(Network network, String databaseUrl) throws IOException {
		List<ClusterProcess> nodes = new ArrayList<>();
		for (int i = 0; i < network.size(); i++) {
			nodes.add(this.shop.node("seedless-" + i, Build.RELEASED, databaseUrl).on(network.host(i)));
		}
		nodes.forEach((node) -> node.with("--clusterboot.contact-points.jdbc=true",
				"--clusterboot.security.secret=" + SECRET));
		nodes.forEach(ReleasedUpdateIT::tolerateLoad);
		LargeMetadata.giveTo(nodes.get(0));
		return nodes;
	}

	private void replaceAll(Fleet fleet, Customers customers, Build build) throws IOException {
		List<ClusterProcess> remaining = new ArrayList<>(fleet.nodes());
		while (!remaining.isEmpty()) {
			String leader = remaining.get(0).report().map(ClusterReport::leader).orElse("");
			ClusterProcess node = remaining.stream()
				.filter((candidate) -> candidate.address().equals(leader))
				.findFirst()
				.orElse(remaining.get(0));
			remaining.remove(node);
			customers.stop(node);
			this.shop.deploy(node, build);
			node.start();
			customers.add(node);
			fleet.await(fleet.nodes(), TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
			LargeMetadata.awaitOf(fleet.node(0), fleet.nodes());
			customers.awaitRounds();
			awaitWork();
		}
	}

	private void awaitWork() {
		Instant now = Instant.now();
		for (Kind kind : List.of(Kind.LOCK, Kind.REPORT)) {
			Fleet.until(() -> this.shop.done(kind).stream().anyMatch((work) -> work.start().isAfter(now)), TIMEOUT,
					() -> "work of the kind " + kind);
		}
	}

}
