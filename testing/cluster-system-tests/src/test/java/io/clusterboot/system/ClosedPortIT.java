package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs replicas that share a database and cannot reach each other. All of them change and
 * read a {@link Catalog} throughout. {@link HistoryIT} closes a port under all features.
 */
@Tag("network")
@Tag("long")
class ClosedPortIT {

	/** The row of a node that has crashed expires, and the next lookup shows that. */
	private static final Duration CRASH_IS_KNOWN = Duration.ofSeconds(40);

	/** Longer than it takes until a node that is alone forms a group and is weakly up. */
	private static final Duration UNREADY = Duration.ofSeconds(15);

	private Deployment deployment;

	private CatalogJournal catalog;

	private ClusterProcess leader;

	private ClusterProcess newcomer;

	private ClusterProcess stranger;

	@Test
	void eachSideReportsASplitAndKeepsTheBoundOfItsCaches() throws Exception {
		try (Deployment replicas = new Deployment("closed", Topology.DATABASE, 3)) {
			this.deployment = replicas;
			this.leader = replicas.nodes().get(0);
			this.newcomer = replicas.nodes().get(1);
			this.stranger = replicas.nodes()
				.get(2)
				.withProperty("clusterboot.security.secret", UUID.randomUUID().toString());
			this.catalog = new CatalogJournal(replicas.toString());
			this.catalog.prepare(new Database(replicas.provideDatabase()), replicas.nodes());
			// After the crash of the leader, the other side waits for its lease.
			replicas.nodes()
				.forEach((node) -> node.with("--replica.locks=false", "--clusterboot.quorum.long-lease=10s"));
			replicas.start(List.of(this.leader));
			this.catalog.awaitHits(List.of(this.leader));
			startWithAClosedPort();
			startWithAWrongSecret();
			closeThePortLater();
			crashTheLeader();
			this.catalog.print(replicas.toString());
			assertThat(replicas.history().violations()).isEmpty();
		}
	}

	private void startWithAClosedPort() {
		List<ClusterProcess> both = List.of(this.leader, this.newcomer);
		Fault closed = Firewall.DROP.isolate(this.newcomer, List.of(this.leader));
		startOutside(Alarms.SPLIT, this.newcomer, this.leader);
		closed.end();
		Deployment.awaitReady(this.newcomer);
		this.deployment.fleet().awaitCluster(both, Deployment.TIMEOUT);
		Splits.awaitEnd(both);
		this.catalog.awaitHits(both);
		new Clusterctl(Build.PRESENT).succeed("status --node " + this.leader.url());
	}

	private void startWithAWrongSecret() {
		startOutside(Alarms.OTHER_SECRET, this.stranger, this.leader, this.newcomer);
		this.stranger.signal("TERM");
		assertThat(this.stranger.awaitExit(Deployment.TIMEOUT)).contains(143);
		Splits.awaitEnd(List.of(this.leader, this.newcomer));
	}

	/** Starts a replica that cannot reach the leader, so that its rollout must stop. */
	private void startOutside(String warning, ClusterProcess node, ClusterProcess... members) {
		node.start();
		Fleet.until(node::isListening, Deployment.TIMEOUT, () -> node + " listens");
		Instant end = Instant.now().plus(UNREADY);
		Fleet.untilAnswered(() -> {
			this.catalog.assertNoViolation();
			assertThat(node.isReady()).as("%s is ready", node).isFalse();
			return Instant.now().isAfter(end);
		}, Deployment.TIMEOUT, () -> "it is " + end);
		Splits.awaitDegraded(warning, this.leader, node);
		Splits.awaitReported(warning, node, members);
		assertStatusFails(warning, node, this.leader);
		this.catalog.awaitReads(List.of(this.leader, node));
		assertThat(node.readiness()).as("readiness of %s", node).hasValue(503);
	}

	private void closeThePortLater() {
		List<ClusterProcess> both = List.of(this.leader, this.newcomer);
		try (AvailabilityMonitor ignored = new AvailabilityMonitor(both, List.of())) {
			this.deployment.closePort(this.newcomer);
			this.deployment.fleet().awaitCluster(List.of(this.leader), Deployment.TIMEOUT);
			this.catalog.awaitReads(both);
			Splits.awaitDegraded(Alarms.SPLIT, this.leader, this.newcomer);
			Splits.awaitDegraded(Alarms.SPLIT, this.newcomer, this.leader);
			assertStatusFails(Alarms.SPLIT, this.leader, this.newcomer);
			assertStatusFails(Alarms.SPLIT, this.newcomer, this.leader);
		}
	}

	/** The port stays closed, so only the database shows that the leader has ended. */
	private void crashTheLeader() {
		List<ClusterProcess> survivor = List.of(this.newcomer);
		this.deployment.kill(this.leader);
		Instant killed = Instant.now();
		this.catalog.awaitHits(survivor);
		Fleet.assertWithin("the other side of a split crashes, until the caches keep their values",
				Duration.between(killed, Instant.now()),
				CRASH_IS_KNOWN.plus(CatalogJournal.BOUND).plus(Fleet.ALLOWANCE));
		Splits.awaitEnd(survivor);
		this.deployment.awaitWorkAt(survivor, Workload.REPORT, killed, Outage.LEADER);
	}

	private static void assertStatusFails(String warning, ClusterProcess node, ClusterProcess missing) {
		Clusterctl.Result status = new Clusterctl(Build.PRESENT).run("status --node " + node.url());
		assertThat(status.exitCode()).as("exit code of %s", status).isOne();
		assertThat(status.output()).contains(warning, missing.address());
	}

}
