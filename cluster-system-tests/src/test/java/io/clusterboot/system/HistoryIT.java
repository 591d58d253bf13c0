package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Checks the {@link History} of locks and jobs under faults, with seed nodes and without
 * at the same time. CONTRIBUTING.md lists the system properties.
 */
@Tag("network")
class HistoryIT {

	@Test
	@Tag("slow")
	void aRejectedOwnerAndADeadLeaderLeaveOneOwner() {
		inEachTopology("history", (deployment) -> {
			ClusterProcess owner = deployment.follower();
			String key = deployment.askForLockOf(owner);
			Fault cut = Firewall.RESET.isolate(owner, deployment.without(owner));
			deployment.awaitWork(key, Instant.now());
			cut.end();
			deployment.recover();

			List<Fault> faults = new ArrayList<>(List.of(deployment.killBehindProxy(deployment.leader(), false)));
			if (deployment.hasDatabase()) {
				faults.add(deployment.stopDatabase());
			}
			Deployment.waitUntil(Instant.now().plusSeconds(2));
			Fault.all(faults).end();
			deployment.recover();
		});
	}

	@Test
	@Tag("long")
	@Tag("turn-10")
	void randomFaultsLeaveOneOwner() {
		long seed = Long.getLong("history.seed", new Random().nextInt(1_000_000));
		boolean freezes = Boolean.getBoolean("history.freezes");
		Duration length = Duration.ofSeconds(Integer.getInteger("history.seconds", 60));
		System.out.printf("Repeat these faults with -Dhistory.seed=%d -Dhistory.freezes=%b%n", seed, freezes);
		inEachTopology("random-" + seed + (freezes ? "-freezes" : ""), (deployment) -> {
			Nemesis nemesis = new Nemesis(deployment, seed, freezes);
			Instant end = Instant.now().plus(length);
			while (Instant.now().isBefore(end)) {
				nemesis.playRound();
				Instant healed = Instant.now();
				deployment.recover();
				System.out.printf("%s %s: all work again after %d ms%n", Instant.now(), deployment,
						Duration.between(healed, Instant.now()).toMillis());
			}
			deployment.awaitWork(Workload.INVOICES, Instant.now());
			deployment.recover();
			System.out.printf("measured: %s: faults: %s%n", deployment, nemesis);
		});
	}

	private static void inEachTopology(String name, Consumer<Deployment> faults) {
		Concurrently.run(Stream.of(System.getProperty("history.topology", "seeds,witness").split(","))
			.map((topology) -> Topology.valueOf(topology.toUpperCase(Locale.ROOT)))
			.<Executable>map((topology) -> () -> {
				try (Deployment deployment = new Deployment(name, topology,
						Integer.getInteger("history.replicas", 3))) {
					deployment.recover();
					faults.accept(deployment);
					print(deployment);
				}
			})
			.toList());
	}

	private static void print(Deployment deployment) {
		History history = deployment.history();
		long runs = history.all().stream().filter((work) -> work.due() != null).count();
		System.out.printf("measured: %s: %d holds, %d runs, %d interrupted, %d of thawed owners, %d violations%n",
				deployment, history.all().size() - runs, runs, history.interruptedSince(Instant.EPOCH).size(),
				history.ofThawedOwners().size(), history.violations().size());
	}

}
