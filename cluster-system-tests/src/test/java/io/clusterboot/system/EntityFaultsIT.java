package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;

import io.clusterboot.system.Deployment.Topology;
import io.clusterboot.system.Deposit.Outcome;
import io.clusterboot.system.History.Freeze;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/**
 * Audits a {@link Bank} of three replicas after kills, freezes and cuts. CONTRIBUTING.md
 * lists the system properties.
 */
@Tag("long")
@Tag("network")
class EntityFaultsIT {

	private static final int DEPOSITS_PER_SECOND = 150;

	/** The default of {@code clusterboot.entities.timeout}. */
	private static final Duration DEADLINE = Duration.ofSeconds(15);

	private static final Duration BUSY_MACHINE_ALLOWANCE = Duration.ofSeconds(5);

	private final long seed = Long.getLong("accounts.seed", new Random().nextInt(1_000_000));

	@Test
	@Tag("turn-34")
	void leaderFailsAndEachConfirmedDepositIsStoredOnce() throws Exception {
		run("leader", (deployment, lastVictim) -> deployment.leader());
	}

	@Test
	@Tag("turn-35")
	void followerFailsAndEachConfirmedDepositIsStoredOnce() throws Exception {
		// The last victim has no shards yet.
		run("follower",
				(deployment, lastVictim) -> deployment.without(deployment.leader())
					.stream()
					.filter((node) -> !node.equals(lastVictim))
					.findFirst()
					.orElseThrow());
	}

	private void run(String role, BiFunction<Deployment, ClusterProcess, ClusterProcess> victims) throws Exception {
		System.out.printf("Repeat these faults with -Daccounts.seed=%d%n", this.seed);
		Topology topology = Topology.valueOf(System.getProperty("accounts.topology", "seeds").toUpperCase(Locale.ROOT));
		try (Deployment deployment = new Deployment("accounts-" + role, topology, 3)) {
			List<ClusterProcess> nodes = deployment.nodes();
			Bank bank = new Bank(deployment.toString(), nodes, deployment.provideDatabase(), DEPOSITS_PER_SECOND);
			// A fault then finds calls that have started and have yet to write.
			nodes.forEach((node) -> node.with("--accounts.delay-millis=200"));
			deployment.recover();
			bank.open(nodes);
			List<Kind> kinds = Arrays.asList(Kind.values());
			Collections.shuffle(kinds, new Random(this.seed));
			ClusterProcess victim = nodes.get(0);
			for (Kind kind : kinds) {
				victim = victims.apply(deployment, victim);
				bank.awaitShare(victim);
				int fenced = bank.journal().fencedWrites();
				applyUntilServiceResumes(deployment, bank, kind, role, victim);
				recover(deployment, bank);
				if (kind != Kind.FREEZE) {
					// Without a pause, the lease alone must prevent a second instance.
					assertThat(bank.journal().fencedWrites() - fenced).as("writes fenced after a %s", kind).isZero();
				}
			}
			Nemesis nemesis = new Nemesis(deployment, this.seed, true);
			Instant end = Instant.now().plusSeconds(Integer.getInteger("accounts.seconds", 0));
			while (Instant.now().isBefore(end)) {
				nemesis.playRound();
				recover(deployment, bank);
			}
			System.out.printf("measured: %s: faults: %s, then %s%n", deployment, kinds, nemesis);
			assertAll(() -> bank.audit(nodes), () -> assertDeadlines(deployment, bank));
		}
	}

	private static void applyUntilServiceResumes(Deployment deployment, Bank bank, Kind kind, String role,
			ClusterProcess victim) {
		List<ClusterProcess> others = deployment.without(victim);
		System.out.printf("%s %s: %s %s%n", Instant.now(), deployment, kind, victim);
		Fault fault = switch (kind) {
			case KILL -> deployment.kill(victim);
			case FREEZE -> deployment.freeze(victim);
			case DROPPING_CUT -> Firewall.DROP.isolate(victim, others);
			case REJECTING_CUT -> Firewall.RESET.isolate(victim, others);
		};
		Instant begun = Instant.now();
		Fleet.printMeasurement("entities answer again after a " + kind + " of a " + role, bank.awaitService(others),
				Duration.ofSeconds(14));
		if (kind == Kind.DROPPING_CUT) {
			// Only their deadline ends these calls.
			bank.awaitEnd(deployment.nodes(), begun.plusSeconds(3));
			Fleet.until(
					() -> bank.journal()
						.deposits()
						.stream()
						.anyMatch((deposit) -> deposit.outcome() == Outcome.NOT_HANDLED),
					DEADLINE.multipliedBy(3), () -> "a call fails as not handled");
		}
		fault.end();
	}

	private static void recover(Deployment deployment, Bank bank) {
		Instant healed = Instant.now();
		deployment.recover();
		bank.depositFrom(deployment.nodes());
		bank.awaitService(deployment.nodes());
		System.out.printf("%s %s: all replicas deposit again after %d ms%n", Instant.now(), deployment,
				Duration.between(healed, Instant.now()).toMillis());
	}

	private static void assertDeadlines(Deployment deployment, Bank bank) {
		Function<Deposit, Duration> length = (deposit) -> timeAwake(deposit, deployment.freezes());
		Deposit longest = Collections.max(bank.journal().deposits(), Comparator.comparing(length));
		Duration limit = DEADLINE.plus(BUSY_MACHINE_ALLOWANCE);
		System.out.printf("measured: %s: longest call: %d ms (limit: %d ms)%n", deployment,
				length.apply(longest).toMillis(), limit.toMillis());
		assertThat(length.apply(longest)).as("%s", longest).isLessThanOrEqualTo(limit);
	}

	/** Returns how long a call took after the last freeze of its caller. */
	private static Duration timeAwake(Deposit deposit, List<Freeze> freezes) {
		Instant awake = freezes.stream()
			.filter((freeze) -> freeze.process() == deposit.caller())
			.map(Freeze::end)
			.filter((thawed) -> thawed.isAfter(deposit.start()) && thawed.isBefore(deposit.end()))
			.max(Comparator.naturalOrder())
			.orElse(deposit.start());
		return Duration.between(awake, deposit.end());
	}

	private enum Kind {

		KILL, FREEZE, DROPPING_CUT, REJECTING_CUT

	}

}
