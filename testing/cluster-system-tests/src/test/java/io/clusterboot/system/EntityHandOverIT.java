package io.clusterboot.system;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.clusterboot.internal.stores.jdbc.PostgresServer;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves the accounts of a {@link Bank} between three replicas under load, and measures
 * the calls that are due meanwhile.
 */
@Tag("long")
@Tag("alone")
class EntityHandOverIT {

	private static final int DEPOSITS_PER_SECOND = Integer.getInteger("accounts.rate", 500);

	/** With a transaction in each call, two busy cores do not sustain the rate. */
	private static final int WRITE_PERCENT = Integer.getInteger("accounts.write-percent", 10);

	private static final int WARM_UP_DEPOSITS = 10 * DEPOSITS_PER_SECOND;

	/** For the 99th percentile, between warm processes on a quiet machine. */
	private static final Duration AIM = Duration.ofMillis(50);

	/**
	 * A hand-over multiplies the usual 99th percentile by up to this factor, because it
	 * takes processor time. That makes the limit 80 ms on a quiet machine.
	 */
	private static final int SLOWDOWN = 5;

	@TempDir
	private Path directory;

	@Test
	void rollingUpdateFailsNoCall() throws Exception {
		run("accounts-update", (fleet, bank) -> {
			List<Duration> delays = new ArrayList<>();
			try (Alarms ignored = new Alarms(fleet.nodes())) {
				for (ClusterProcess node : fleet.nodes()) {
					List<ClusterProcess> others = fleet.without(node);
					String role = isLeader(node) ? "leader" : "follower";
					Duration usual = measureLastSecond(bank, fleet.nodes());
					Duration shutdown = measure(bank, "shutdown of a " + role, others,
							() -> bank.terminate(node, others));
					delays.add(shutdown.minus(usual.multipliedBy(SLOWDOWN)));
					measure(bank, "rebalance to a cold process", fleet.nodes(), () -> {
						node.withEnvironment(Map.of("CLUSTERBOOT_APPVERSION", "2.0.0")).start();
						bank.depositFrom(fleet.nodes());
						bank.awaitRebalance(node);
					});
				}
			}
			bank.audit(fleet.nodes());
			bank.assertNoneFailedSince(Instant.EPOCH);
			print("whole rolling update", bank.journal().deposits().stream().skip(WARM_UP_DEPOSITS));
			Fleet.assertBestWithin("shutdown, 99th percentile beyond what the machine explains", delays, AIM);
		});
	}

	@Test
	void rebalanceAndDrainFailNoCall() throws Exception {
		run("accounts-drain", (fleet, bank) -> {
			ClusterProcess node = fleet.node(isLeader(fleet.node(0)) ? 1 : 0);
			List<ClusterProcess> others = fleet.without(node);
			bank.stopDeposits(List.of(node));
			// Only a fault leaves a warm process without shards.
			node.signal("STOP");
			bank.awaitService(others);
			node.signal("CONT");
			fleet.await(fleet.nodes(), Deployment.TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
			bank.depositFrom(fleet.nodes());
			bank.awaitService(fleet.nodes());

			Instant recovered = Instant.now();
			measure(bank, "rebalance to a warm process", fleet.nodes(), () -> bank.awaitRebalance(node));
			bank.depositFrom(others);
			bank.stopDeposits(List.of(node));
			measure(bank, "drain", others, () -> {
				Deployment.send(node, "POST", "/actuator/cluster/" + node.address(), "{\"operation\":\"drain\"}");
				fleet.await(others, Deployment.TIMEOUT, node + " has left", (report) -> report.size() == 2);
			});
			bank.audit(others);
			bank.assertNoneFailedSince(recovered);
		});
	}

	private void run(String name, BiConsumer<Fleet, Bank> scenario) throws Exception {
		try (PostgresServer server = PostgresServer.start()
			.orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
				Fleet fleet = new Fleet(Bank.replicas(name, 3, server.url(), this.directory))) {
			Bank bank = new Bank(name, fleet.nodes(), server.url(), DEPOSITS_PER_SECOND);
			fleet.nodes()
				.forEach((node) -> node.withSeeds(fleet.nodes()).with("--accounts.write-percent=" + WRITE_PERCENT));
			fleet.startAndAgree();
			bank.open(fleet.nodes());
			Fleet.until(() -> bank.journal().deposits().size() >= WARM_UP_DEPOSITS, Deployment.TIMEOUT,
					() -> "the processes are warm");
			bank.awaitEnd(fleet.nodes(), Instant.now());
			print("no hand-over", bank.journal().deposits().subList(WARM_UP_DEPOSITS / 2, WARM_UP_DEPOSITS).stream());
			scenario.accept(fleet, bank);
		}
	}

	private static boolean isLeader(ClusterProcess node) {
		return node.report().filter((report) -> report.leader().equals(node.address())).isPresent();
	}

	/** Returns the 99th percentile of the calls that were due in the last second. */
	private static Duration measureLastSecond(Bank bank, List<ClusterProcess> callers) {
		Instant now = Instant.now();
		bank.awaitEnd(callers, now);
		return print("before the shutdown",
				dueBetween(bank, now.minusSeconds(1), now).filter((deposit) -> !deposit.isOpen()));
	}

	private static Stream<Deposit> dueBetween(Bank bank, Instant from, Instant until) {
		return bank.journal()
			.deposits()
			.stream()
			.filter((deposit) -> deposit.due().isAfter(from) && deposit.due().isBefore(until));
	}

	/**
	 * Returns the 99th percentile of the calls that are due between the first and the
	 * last passivation of a hand-over.
	 */
	private static Duration measure(Bank bank, String what, List<ClusterProcess> callers, Runnable handOver) {
		Instant begun = Instant.now();
		handOver.run();
		bank.awaitService(callers);
		NavigableSet<Instant> passivations = bank.journal().passivationsSince(begun);
		assertThat(passivations).as("passivations during the %s", what).isNotEmpty();
		Instant first = passivations.first();
		Instant last = passivations.last();
		bank.awaitEnd(callers, Instant.now());
		Duration percentile = print(
				"%s, %d ms from %s".formatted(what, Duration.between(first, last).toMillis(), first),
				dueBetween(bank, first, last));
		// No call waits until a hand-over times out, which takes 5 s.
		Fleet.assertWithin(what + ", 99th percentile", percentile, AIM.plus(Fleet.ALLOWANCE));
		return percentile;
	}

	/** Prints the latencies of some calls, and returns their 99th percentile. */
	private static Duration print(String what, Stream<Deposit> deposits) {
		List<Duration> latencies = deposits.map(Deposit::latency).sorted().toList();
		assertThat(latencies).as("calls: %s", what).isNotEmpty();
		int count = latencies.size();
		Duration percentile = latencies.get(count * 99 / 100);
		System.out.printf("measured: %s: %d calls, median %d ms, 99th percentile %d ms, slowest %d ms%n", what, count,
				latencies.get(count / 2).toMillis(), percentile.toMillis(), latencies.get(count - 1).toMillis());
		return percentile;
	}

}
