package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.system.Shop.Kind;
import io.clusterboot.system.Shop.Work;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The part of {@link ReleasedUpdateIT} in which PostgreSQL is the witness of three
 * replicas without seed nodes, on hosts of their own. Each step replaces the leader if it
 * has the other build, so that each build succeeds the other one.
 */
final class UpdateWithoutSeedNodes {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** The default of {@code shop.period}. */
	private static final Duration PERIOD = Duration.ofSeconds(3);

	private final Shop shop;

	UpdateWithoutSeedNodes(Path directory) throws IOException {
		this.shop = new Shop(directory);
	}

	void run() throws IOException, InterruptedException {
		try (Network network = Network.create(3);
				PostgresServer server = PostgresServer.start(network.machine().address()).orElseThrow();
				Fleet fleet = new Fleet(nodes(network, server.url()))) {
			fleet.startAndAgree();
			awaitWork();
			replaceAll(fleet, Build.PRESENT);
			assertThat(new Database(server.url()).query("SELECT lease_name FROM clusterboot_lease_entry"))
				.as("rows with deputies")
				.hasSize(1);
			replaceAll(fleet, Build.RELEASED);
		}
		List<Work> holds = this.shop.done(Kind.LOCK);
		assertThat(holds).extracting(Work::build).containsSubsequence(Build.RELEASED, Build.PRESENT, Build.RELEASED);
		ReleasedUpdateIT.checkLock(holds);
		RunsByDueTime runs = new RunsByDueTime(PERIOD);
		this.shop.done(Kind.REPORT).forEach((run) -> runs.add(run.start(), run.build().name()));
		runs.assertNoneRepeated();
		assertThat(this.shop.done(Kind.INVENTORY)).as("runs of the daily job").hasSize(1);
		long longest = 0;
		for (int i = 1; i < holds.size(); i++) {
			longest = Math.max(longest, Duration.between(holds.get(i - 1).end(), holds.get(i).start()).toMillis());
		}
		Fleet.printMeasurement("update and rollback without seed nodes, longest wait for the lock",
				Duration.ofMillis(longest), Duration.ofSeconds(8));
	}

	private List<ClusterProcess> nodes(Network network, String databaseUrl) throws IOException {
		List<ClusterProcess> nodes = new ArrayList<>();
		for (int i = 0; i < network.size(); i++) {
			nodes.add(this.shop.node("seedless-" + i, Build.RELEASED, databaseUrl).on(network.host(i)));
		}
		String addresses = String.join(",", nodes.stream().map(ClusterProcess::address).toList());
		nodes.forEach((node) -> node.with("--clusterboot.quorum.mode=witness", "--shop.contact-points=" + addresses));
		return nodes;
	}

	private void replaceAll(Fleet fleet, Build build) throws IOException {
		List<ClusterProcess> remaining = new ArrayList<>(fleet.nodes());
		while (!remaining.isEmpty()) {
			String leader = remaining.get(0).report().map(ClusterReport::leader).orElse("");
			ClusterProcess node = remaining.stream()
				.filter((candidate) -> candidate.address().equals(leader))
				.findFirst()
				.orElse(remaining.get(0));
			remaining.remove(node);
			node.signal("TERM");
			assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).contains(143);
			this.shop.deploy(node, build);
			node.start();
			fleet.await(fleet.nodes(), TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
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
