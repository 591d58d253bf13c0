package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.system.Deployment.Topology;
import io.clusterboot.system.History.Work;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/**
 * Starts two green replicas in standby next to a blue one, switches to them, stops blue,
 * and recreates the application. No request fails, and no alarm is raised.
 */
@Tag("network")
@Tag("long")
class BlueGreenIT {

	/** Longer than it takes until shards move to a new member. */
	private static final Duration BEFORE_THE_SWITCH = Duration.ofSeconds(15);

	private static final Duration SWITCH = Duration.ofSeconds(30);

	@Test
	void greenHostsNothingBeforeTheSwitch() throws Exception {
		try (Deployment deployment = new Deployment("colours", Topology.DATABASE, 3);
				Alarms ignored = new Alarms(deployment.nodes())) {
			List<ClusterProcess> all = deployment.nodes();
			ClusterProcess blue = all.get(0);
			List<ClusterProcess> green = deployment.without(blue);
			Bank bank = new Bank(deployment.toString(), all, deployment.provideDatabase(), 30, 100);
			all.forEach((node) -> node.with("--replica.locks=false", "--replica.checkout=true",
					"--clusterboot.readiness.ownership=true"));
			blue.with("--clusterboot.app-version=1.0.0");
			green.forEach((node) -> node.with("--clusterboot.app-version=2.0.0", "--clusterboot.standby=true"));
			deployment.start(List.of(blue));
			bank.open(List.of(blue));

			deployment.start(green);
			bank.depositFrom(all);
			Deployment.waitUntil(Instant.now().plus(BEFORE_THE_SWITCH));
			assertHostedBy(List.of(blue), Instant.EPOCH, deployment, bank);

			try (RequestLoad load = new RequestLoad(10)) {
				all.forEach(load::add);
				load.start();
				green.forEach((node) -> command(blue, "activate", node));
				command(green.get(0), "standby", blue);
				deployment.awaitWorkAt(green, Workload.REPORT, Instant.EPOCH, SWITCH);
				green.forEach(bank::awaitRebalance);
				assertHostedBy(green, Instant.now(), deployment, bank);
				load.remove(blue, Duration.ZERO);
				bank.terminate(blue, green);
				bank.awaitService(green);
				assertThat(load.finish()).isNotEmpty()
					.filteredOn(RequestLoad.Outcome::isFailed)
					.as("failed requests")
					.isEmpty();
			}

			bank.stopDeposits(green);
			ClusterProcess.signal("TERM", green);
			green.forEach((node) -> assertThat(node.awaitExit(Deployment.TIMEOUT)).contains(143));
			green.forEach((node) -> node.withProperty("clusterboot.standby", "false"));
			deployment.start(green);
			bank.depositFrom(green);
			bank.awaitService(green);

			bank.audit(green);
			bank.assertNoneFailedSince(Instant.EPOCH);
			assertThat(deployment.history().violations()).isEmpty();
			assertThat(all).flatMap(ClusterProcess::logOfAllStarts)
				.filteredOn((line) -> line.contains(" WARN ") || line.contains(" ERROR "))
				.as("warnings")
				.isEmpty();
		}
	}

	private static void command(ClusterProcess at, String operation, ClusterProcess member) {
		Deployment.send(at, "POST", "/actuator/cluster/" + member.address(), "{\"operation\":\"" + operation + "\"}");
	}

	private static void assertHostedBy(List<ClusterProcess> hosts, Instant since, Deployment deployment, Bank bank) {
		bank.awaitService(deployment.nodes());
		deployment.awaitWork(Workload.REPORT, since);
		List<Long> processes = hosts.stream().map(ClusterProcess::pid).toList();
		assertAll(
				() -> assertThat(bank.journal()
					.deposits()
					.stream()
					.filter((deposit) -> deposit.isAnswered() && deposit.start().isAfter(since))
					.map((deposit) -> Long.valueOf(deposit.detail()))
					.distinct()).as("hosts of entities").isNotEmpty().isSubsetOf(processes),
				() -> assertThat(deployment.history()
					.all()
					.stream()
					.filter((run) -> run.start().isAfter(since))
					.map(Work::process)
					.distinct()).as("owners of jobs").isSubsetOf(processes),
				() -> assertThat(deployment.nodes()
					.stream()
					.flatMap((node) -> Stream.generate(() -> Shop.call(node, "GET", "/routee").asLong()).limit(10))
					.distinct()).as("routees").isSubsetOf(processes));
	}

}
