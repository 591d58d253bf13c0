package io.clusterboot.system;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts staging from a dump of production, with the configuration of production and a
 * route to it. Both databases are on one server.
 */
@Tag("network")
@Tag("long")
class CopiedDatabaseIT {

	@Test
	void stagingFormsAClusterOfItsOwn(@TempDir Path directory) throws Exception {
		try (Deployment deployment = new Deployment("copied", Topology.DATABASE, 3)) {
			Fleet fleet = deployment.fleet();
			ClusterProcess production = fleet.node(0);
			ClusterProcess staging = fleet.node(1);
			ClusterProcess update = fleet.node(2);
			Database original = new Database(deployment.provideDatabase());
			Bank bank = new Bank(deployment.toString(), fleet.nodes(), original.url(), 20, 100);
			// Staging waits for the copied lease.
			fleet.nodes().forEach((node) -> node.with("--replica.locks=false", "--clusterboot.quorum.long-lease=10s"));
			deployment.start(List.of(production));
			bank.open(List.of(production));

			Database copy = original.copy("staging", directory.resolve("dump.sql"));
			assertThat(copy.query("SELECT n::text FROM clusterboot_node n")).singleElement()
				.asString()
				.contains(production.address());
			staging.withProperty("replica.database", copy.url());
			deployment.start(List.of(staging));
			assertApart(production, staging);
			awaitReason(staging, production);
			awaitReason(production, staging);
			deployment.awaitWorkAt(List.of(staging), Workload.REPORT, Instant.EPOCH, Deployment.TIMEOUT);
			bank.depositFrom(List.of(staging));

			// In one cluster, staging would now be the oldest member, and lead.
			deployment.start(List.of(update));
			bank.terminate(production, List.of(update));
			fleet.awaitCluster(List.of(update), Deployment.TIMEOUT);
			bank.awaitService(List.of(update, staging));
			assertApart(update, staging);

			bank.stopDeposits(List.of(update, staging));
			bank.assertNoneFailedSince(Instant.EPOCH);
			assertStored(bank, List.of(production, update), original);
			assertStored(bank, List.of(staging), copy);
			assertThat(fleet.nodes()).as("replicas that report a split")
				.noneMatch((node) -> node.hasLogged(Alarms.SPLIT));
		}
	}

	private static void assertApart(ClusterProcess production, ClusterProcess staging) {
		assertThat(production.report().orElseThrow().member(staging.address())).as("staging as a member of production")
			.isEmpty();
		assertThat(staging.report().orElseThrow().size()).as("members of staging").isOne();
		assertThat(List.of(production, staging)).allMatch(ClusterProcess::isReady);
	}

	private static void awaitReason(ClusterProcess node, ClusterProcess other) {
		Fleet.until(() -> node.hasLogged(Alarms.OTHER_DATABASE, other.address()), Splits.NOTICE,
				() -> node + " says why it stays apart from " + other);
	}

	private static void assertStored(Bank bank, List<ClusterProcess> callers, Database database) {
		assertThat(bank.journal().deposits()).filteredOn((deposit) -> deposit.isFrom(callers))
			.map(Deposit::id)
			.as("deposits of %s", callers)
			.isNotEmpty()
			.isSubsetOf(database.query("SELECT id FROM deposit"));
	}

}
