package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/**
 * Measures how long locks are unavailable if PostgreSQL is the witness and there are no
 * seed nodes.
 */
@Tag("network")
@Tag("long")
class WitnessOutageIT {

	private static final Duration LONG_LEASE = Duration.ofSeconds(60);

	private static final Duration DATABASE_OUTAGE = Duration.ofSeconds(20);

	private static final Duration POOL_OUTAGE = Duration.ofSeconds(30);

	private static final String LOCK = "/quotes/ACME";

	private static final String ENTITY_CALL = "/balances/0/1";

	@AutoClose
	private static Deployment three;

	@BeforeAll
	static void create() throws Exception {
		three = new Deployment("three", Topology.WITNESS, 3);
	}

	@Test
	void workContinuesWithoutTheDatabase() {
		Concurrently.run(List.of(() -> threeReplicas(three), WitnessOutageIT::oneReplica));
	}

	@Test
	void workResumesAfterSeveralFailuresAtOnce() {
		Concurrently.run(List.of(() -> failuresWithoutTheDatabase(three), WitnessOutageIT::allCrash));
	}

	private static void threeReplicas(Deployment deployment) {
		Outage outage = new Outage(deployment);
		outage.unnoticed("the database is away for 20 s", deployment::stopDatabase, DATABASE_OUTAGE);
		outage.unnoticed("all pools are exhausted for 30 s", deployment::exhaustPools, POOL_OUTAGE);
		outage.unnoticed("the leader loses the database for 45 s",
				() -> deployment.cutFromDatabase(deployment.leader()), Duration.ofSeconds(45));
	}

	private static void oneReplica() throws Exception {
		try (Deployment deployment = new Deployment("one", Topology.WITNESS, 1)) {
			Outage outage = new Outage(deployment);
			outage.unnoticed("the pool is exhausted for 30 s", deployment::exhaustPools, POOL_OUTAGE);
			ClusterProcess node = deployment.nodes().get(0);
			node.signal("TERM");
			assertThat(node.awaitExit(Deployment.TIMEOUT)).contains(143);
			Instant stopped = Instant.now();
			node.start();
			Fleet.until(node::isReady, Deployment.TIMEOUT, () -> node + " is ready");
			Instant ready = Instant.now();
			outage.print("start after an orderly stop, from ready until the first lock",
					Duration.between(ready, deployment.awaitWork(Workload.TILL, stopped)), Duration.ofMillis(500));
			deployment.recover();
		}
	}

	private static void failuresWithoutTheDatabase(Deployment deployment) {
		Outage outage = new Outage(deployment);
		killWithoutTheDatabase(deployment, outage, "a deputy", deployment.follower());
		killWithoutTheDatabase(deployment, outage, "the leader", deployment.leader());
	}

	private static void killWithoutTheDatabase(Deployment deployment, Outage outage, String role,
			ClusterProcess victim) {
		outage.settle();
		Fault database = deployment.stopDatabase();
		Instant killed = outage.settle();
		Fault dead = deployment.kill(victim);
		Deployment.waitUntil(killed.plusSeconds(15));
		Instant returning = Instant.now();
		assertThat(deployment.history().idleSince(killed.plusSeconds(5), List.of(Workload.TILL)))
			.as("keys that wait for the database")
			.isNotEmpty();
		database.end();
		Instant returned = Instant.now();
		// A new leader does not know what the dead replica has owned.
		outage.print(role + " is killed while the database is away, from its return until the first lock",
				Duration.between(returned, deployment.awaitWork(Workload.TILL, returning)), Outage.LEADER);
		dead.end();
		deployment.recover();
	}

	private static void allCrash() throws Exception {
		try (Deployment deployment = new Deployment("all", Topology.DATABASE, 2)) {
			Bank bank = new Bank(deployment.toString(), deployment.nodes(), deployment.provideDatabase(), 10, 100);
			deployment.nodes().forEach((node) -> node.with("--replica.checkout=true"));
			ClusterProcess patient = deployment.nodes().get(1).with("--clusterboot.readiness.ownership=true");
			Outage outage = new Outage(deployment);
			// Only take-over can end the wait after the second crash in time.
			deployment.nodes().forEach((node) -> node.with("--clusterboot.quorum.long-lease=10m"));
			Instant killed = killAndStartAll(deployment, outage);
			// On a busy machine, the start can take longer than the lease.
			Duration wait = Collections.max(List.of(LONG_LEASE, Duration.between(killed, Instant.now())));
			outage.print("all replicas are killed and start again, until the first lock",
					Duration.between(killed, deployment.awaitWork(Workload.TILL, killed)), wait.plus(Outage.OWNER));
			deployment.recover();

			killed = killAndStartAll(deployment, outage);
			ClusterProcess node = deployment.nodes().get(0);
			Deployment.awaitReady(node);
			assertAll(() -> assertFailsAtOnce(node, LOCK), () -> assertFailsAtOnce(node, ENTITY_CALL),
					() -> assertThat(patient.readiness()).as("readiness that includes locks and entities")
						.hasValue(503));
			Instant command = Instant.now();
			Deployment.send(node, "POST", "/actuator/cluster", "{\"operation\":\"take-over\"}");
			Deployment.awaitReady(patient);
			Deployment.send(patient, "GET", LOCK, "");
			bank.open(List.of(patient));
			bank.stopDeposits(List.of(patient));
			bank.assertNoneFailedSince(command);
			outage.print("all replicas are killed and start again, from take-over until the first lock",
					Duration.between(command, deployment.awaitWork(Workload.TILL, killed)), Outage.LEADER);
			deployment.recover();
		}
	}

	private static void assertFailsAtOnce(ClusterProcess node, String path) {
		List<Duration> times = new ArrayList<>();
		for (int round = 0; round < 3; round++) {
			Instant start = Instant.now();
			String answer = Shop.send(node, "GET", path, "").body();
			times.add(Duration.between(start, Instant.now()));
			assertThat(answer).as("answer to %s after %s", path, times).containsPattern("lease ends in \\d+");
		}
		Fleet.assertBestWithin("all replicas are killed and start again, until " + path + " fails", times,
				Duration.ofSeconds(1));
	}

	private static Instant killAndStartAll(Deployment deployment, Outage outage) {
		outage.settle();
		ClusterProcess.signal("KILL", deployment.nodes());
		deployment.nodes().forEach((node) -> assertThat(node.awaitExit(Deployment.TIMEOUT)).isPresent());
		Instant killed = Instant.now();
		deployment.nodes().forEach(ClusterProcess::start);
		Fleet.until(
				() -> deployment.nodes()
					.stream()
					.allMatch((node) -> node.report().filter((report) -> report.size() == 2).isPresent()),
				Deployment.TIMEOUT, () -> "the replicas are one group");
		return killed;
	}

}
