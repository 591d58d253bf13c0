package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.clusterboot.system.Deployment.Topology;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the {@link Promises} of all features under faults, with seed nodes and with only
 * a database. One member is a {@link Bystander}, and each has a {@link BlockedListener}.
 * docs/internals/testing.md lists the system properties.
 */
@Tag("network")
@Tag("alone")
class HistoryIT {

	@Test
	@Tag("slow")
	void eachPromiseHoldsUnderEachFault() {
		inEachTopology("history", EnumSet.of(Topology.SEEDS), (deployment, promises) -> {
			FixedFaults faults = new FixedFaults(deployment, promises);
			faults.cut(deployment.leadingReplica());
			faults.freeze(deployment.owner(Workload.REMINDERS));
			faults.deadlockAndKill(deployment.leadingReplica());
			faults.closePort(deployment.follower());
			faults.stopDatabase();
			faults.overload();
			faults.disturb(deployment.follower());
			// A stuck listener is a problem, and the restart must show none.
			BlockedListener.releaseWhenReported(deployment);
			promises.quotas().assertEmptyAfter(faults::restartAll, deployment.nodes());
			faults.assertPartitionsRanThroughout();
		});
	}

	@Test
	@Tag("long")
	void eachPromiseHoldsUnderRandomFaults() {
		long seed = Long.getLong("history.seed", 1);
		Duration length = Duration.ofSeconds(Integer.getInteger("history.seconds", 60));
		assertThat(length).as("history.seconds").isPositive();
		System.out.printf("Repeat these faults with -Dhistory.seed=%d%n", seed);
		inEachTopology("random-" + seed, EnumSet.allOf(Topology.class), (deployment, promises) -> {
			Nemesis nemesis = new Nemesis(deployment, promises, seed);
			Instant end = Instant.now().plus(length);
			while (Instant.now().isBefore(end)) {
				nemesis.playRound();
				promises.recover();
			}
			deployment.awaitWork(Workload.INVOICES, Instant.now());
			System.out.printf("measured: %s: faults: %s%n", deployment, nemesis);
		});
	}

	/**
	 * One after the other, because the compilers of six replicas starve one that restarts
	 * on two cores.
	 * @param optimized the topologies whose replicas have the usual compilers
	 */
	private static void inEachTopology(String name, Set<Topology> optimized, BiConsumer<Deployment, Promises> faults) {
		Assertions.assertAll(Stream.of(System.getProperty("history.topology", "seeds,database").split(",", -1))
			.map((topology) -> Topology.valueOf(topology.toUpperCase(Locale.ROOT)))
			.<Executable>map((topology) -> () -> {
				try (Deployment deployment = new Deployment(name, topology, Integer.getInteger("history.replicas", 3),
						1)) {
					if (optimized.contains(topology)) {
						deployment.nodes().forEach(ClusterProcess::withUsualCompilers);
					}
					BlockedListener.prepare(deployment.members());
					Promises promises = new Promises(deployment);
					faults.accept(deployment, promises);
					promises.audit();
				}
			})
			.toList());
	}

}
