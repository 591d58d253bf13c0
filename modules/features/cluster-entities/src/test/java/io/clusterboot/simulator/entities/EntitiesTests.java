package io.clusterboot.simulator.entities;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Routes;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs entities on the real membership and the real locks. {@link EntityProcess} checks
 * the invariants of safety throughout.
 */
class EntitiesTests {

	/**
	 * A call with a nested one, an eviction and a move has about 50 steps of up to 2 ms.
	 */
	private static final long QUICK_MS = 150;

	private SimulatedCluster cluster;

	private EntitySimulation entities;

	@Test
	void aRollingRestartFailsAndDelaysNoCall() {
		forSeeds(1, 4, () -> {
			this.cluster.nodes().forEach((node) -> restart(node, this.entities.random.nextInt(12_000)));
			assertQuick(endedCalls());
			assertConverges();
		});
	}

	@Test
	void aSwitchBetweenActiveHostsAndStandbyFailsAndDelaysNoCall() {
		forSeeds(1, 4, () -> {
			for (List<Integer> half : List.of(List.of(0, 1), List.of(2, 3))) {
				List<SimulatedNode> standby = half.stream().map(this.cluster::node).toList();
				standby.forEach((node) -> node.putMetadata(Map.of(Member.STANDBY_KEY, "true")));
				this.cluster.runFor(3000);
				assertThat(standby).allMatch((node) -> this.entities.process(node).instances.isEmpty());
				standby.forEach((node) -> node.putMetadata(Map.of(Member.STANDBY_KEY, "false")));
				this.cluster.runFor(1000);
			}
			assertQuick(endedCalls());
			assertConverges();
		});
	}

	@Test
	void idleHostsPassivateTheirEntitiesAndThenDoNothing() {
		forSeeds(1, 4, () -> {
			this.entities.calling = false;
			this.cluster.runFor(15_000);
			this.entities.running().forEach((process) -> process.ticks = 0);
			this.cluster.runFor(5000);
			assertThat(this.entities.running())
				.allMatch((process) -> process.ticks == 0 && process.instances.isEmpty());
		});
	}

	@Test
	void hostsWithoutCallsComeAndGoWithoutAnnouncements() {
		this.cluster = newCluster(1, 4);
		this.entities = new EntitySimulation(this.cluster);
		this.entities.calling = false;
		this.cluster.startAll();
		awaitAgreement();
		restart(this.cluster.node(3), 1000);
		assertThat(this.entities.announcements).isZero();
	}

	@Test
	void mostHostsLeaveAtOnceWithoutAFailedCall() {
		forSeeds(1, Integer.getInteger("entities.hosts", 7), () -> {
			List<SimulatedNode> leaving = this.cluster.nodes().subList(3, this.cluster.nodes().size());
			assertThat(leaving).as("hosts that leave").isNotEmpty();
			leaving.forEach(SimulatedNode::leave);
			this.cluster.runUntil("left", 4000, () -> leaving.stream().noneMatch(SimulatedNode::isRunning));
			assertThat(endedCalls()).isNotEmpty().allMatch((call) -> call.outcome instanceof Reply.Value);
		});
	}

	@Test
	void hostsThatAllRetireStillServeEachCall() {
		forSeeds(2, 4, () -> {
			for (EntityProcess process : this.entities.running()) {
				process.placement.retire(5000, process.now());
				process.wake();
				this.cluster.runFor(1 + this.entities.random.nextInt(20));
			}
			this.cluster.runFor(3000);
			assertThat(this.entities.running()).allMatch((process) -> process.placement.isRetired());
			assertThat(endedCalls()).isNotEmpty()
				.filteredOn((call) -> !(call.outcome instanceof Reply.Value) || call.millis > 1000)
				.isEmpty();
		});
	}

	@Test
	void aHolderKeepsServingWhileANewLeaderWithholdsKeys() {
		forSeeds(1, 4, () -> {
			this.entities.losesHandovers = true;
			SimulatedNode leader = this.cluster
				.node(SimulatedCluster.indexOf(this.cluster.node(0).state().leader().address()));
			restart(leader, 1000);
			long from = this.cluster.now();
			restart(this.cluster.without(leader).get(2), 0);
			assertThat(this.cluster.now() - from).as("the drain has waited for the leader").isGreaterThan(5000);
			assertQuick(endedCalls());
		});
	}

	@Test
	@Tag("slow")
	void aBlockedEntityDelaysOnlyItsShardWhileThatMoves() {
		forSeeds(1, 4, () -> {
			SimulatedNode node = this.cluster.node(3);
			int shard = Shards.of(this.entities.process(node).instances.keySet()
				.stream()
				.filter((id) -> id.startsWith("id-"))
				.findFirst()
				.orElseThrow());
			String id = IntStream.range(0, 100_000)
				.mapToObj((i) -> "blocked-" + i)
				.filter((name) -> Shards.of(name) == shard)
				.findFirst()
				.orElseThrow();
			restart(node, 0);
			this.entities.blocked.add(id);
			SimulatedCall blocked = this.entities.process(node).call("test", id, 0, () -> {
			});
			this.cluster.runFor(25_000);
			assertThat(this.entities.running().stream().mapToInt((process) -> process.postponed).sum()).isEqualTo(2);
			this.entities.calls.remove(blocked);
			List<SimulatedCall> calls = endedCalls();
			assertThat(calls).isNotEmpty()
				.allMatch((call) -> call.outcome instanceof Reply.Value && call.millis < 1000 + QUICK_MS);
			assertQuick(calls.stream().filter((call) -> Shards.of(call.id) != shard).toList());
			this.entities.blocked.clear();
			assertConverges();
		});
	}

	@Test
	@Tag("slow")
	void othersServeTheShardsOfAHostThatGetsNoLease() {
		forSeeds(1, 4, () -> {
			NodeId leader = this.cluster.node(0).state().leader();
			this.entities.withoutLeader = this.cluster.nodes()
				.stream()
				.filter((node) -> !node.id().equals(leader))
				.findFirst()
				.orElseThrow();
			this.cluster.runFor(12_000);
			this.entities.calls.clear();
			this.cluster.runFor(20_000);
			assertQuick(endedCalls());
			this.entities.withoutLeader = null;
			assertConverges();
		});
	}

	@Test
	@Tag("slow")
	void shardsWithSlowPassivationsMove() {
		forSeeds(1, 4, () -> {
			restart(this.cluster.node(3), 9000);
			this.entities.passivationMs = 1200;
			EntityProcess added = this.entities.process(this.cluster.node(3));
			this.cluster.runUntil("moved", 9000, () -> added.type.statistics().shards() > 5);
		});
	}

	@Test
	@Tag("slow")
	void aRebalanceWaitsForTheFirstActivationOfItsTarget() {
		forSeeds(1, 4, () -> {
			EntityProcess added = addColdHost();
			int shards = added.type.statistics().shards();
			this.cluster.runFor(12_000);
			assertThat(added.type.statistics().shards()).isEqualTo(shards).isLessThanOrEqualTo(3);
			added.cold = false;
			assertConverges();
			assertThat(added.type.statistics().shards()).isGreaterThan(shards);
		});
	}

	@Test
	@Tag("slow")
	void aDrainDoesNotWaitForTheFirstActivationOfItsTarget() {
		forSeeds(1, 4, () -> {
			EntityProcess added = addColdHost();
			int shards = added.type.statistics().shards();
			EntityProcess leaving = this.entities.process(this.cluster.node(2));
			leaving.placement.drain(8000, leaving.now());
			leaving.wake();
			this.cluster.runUntil("moved", 1000, () -> added.type.statistics().shards() > shards);
			assertThat(added.type.statistics().activations()).isZero();
		});
	}

	@Test
	@Tag("slow")
	void entitiesAreUniqueUnderRandomFaults() {
		forSeeds(2, 4, this::injectRandomFaults);
	}

	@Test
	@Tag("slow")
	void entitiesAreUniqueUnderManyRandomFaults() {
		forSeeds(15, 5, this::injectRandomFaults);
	}

	@Test
	@Tag("long")
	void fiftyHostsConverge() {
		forSeeds(1, 50, () -> {
			this.cluster.node(7).crash();
			restart(this.cluster.node(20), 0);
			assertConverges();
		});
	}

	private void injectRandomFaults() {
		this.entities.unreliable = this.cluster.setup().seed() % 2 == 0;
		for (int i = 0; i < 12; i++) {
			this.entities.injectFault();
		}
		this.entities.unreliable = false;
		this.entities.repair();
		this.cluster.runFor(45_000);
		this.entities.repair();
		assertConverges();
	}

	private void restart(SimulatedNode node, long pause) {
		node.leave();
		this.cluster.runUntil("left", 60_000, () -> !node.isRunning());
		node.start();
		awaitAgreement();
		this.cluster.runFor(pause);
	}

	/**
	 * Returns when its first activation runs, and the moves that it had accepted have
	 * ended.
	 */
	private EntityProcess addColdHost() {
		SimulatedNode node = this.cluster.node(3);
		node.leave();
		this.cluster.runUntil("left", 60_000, () -> !node.isRunning());
		node.start();
		EntityProcess added = this.entities.process(node);
		added.cold = true;
		this.cluster.runUntil("activating", 60_000, () -> !added.instances.isEmpty());
		this.cluster.runFor(QUICK_MS);
		return added;
	}

	private void awaitAgreement() {
		List<SimulatedNode> running = this.cluster.nodes().stream().filter(SimulatedNode::isRunning).toList();
		this.cluster.runUntil("agreed", 120_000, () -> this.cluster.agreedOn(running));
	}

	/**
	 * Each shard ends at its preferred host, no claim is left over, and the hosts are
	 * silent.
	 */
	private void assertConverges() {
		awaitAgreement();
		this.cluster.runFor(30_000);
		this.entities.calls.clear();
		this.entities.announcements = 0;
		this.cluster.runFor(1000);
		assertQuick(endedCalls());
		assertThat(this.entities.announcements).isZero();
		assertThat(IntStream.range(0, 1000).mapToObj(String::valueOf)).as("ids that exactly one host wakes")
			.allMatch((id) -> this.entities.running()
				.stream()
				.filter((process) -> process.placement.isResponsibleFor(id))
				.count() == 1);
		Routes routes = new Routes(EntitySimulation.TYPE);
		for (EntityProcess process : this.entities.running()) {
			assertThat(process.instances.keySet())
				.allMatch((id) -> process.node.id().equals(routes.choose(Shards.of(id), process.hosts)));
			assertThat(process.locks.claims()).isEqualTo(process.type.statistics().shards());
		}
	}

	private List<SimulatedCall> endedCalls() {
		List<SimulatedCall> calls = List.copyOf(this.entities.calls);
		this.cluster.runFor(2000);
		return calls;
	}

	private static void assertQuick(List<SimulatedCall> calls) {
		assertThat(calls).hasSizeGreaterThan(100);
		assertThat(calls.stream()
			.filter((call) -> !(call.outcome instanceof Reply.Value) || call.millis > QUICK_MS)
			.limit(5)).isEmpty();
	}

	static SimulatedCluster newCluster(long seed, int nodes) {
		return new SimulatedCluster(Setup.of(seed, nodes, 3,
				(settings) -> settings.metadata(Map.of(Hosts.METADATA_KEY, EntitySimulation.TYPE))));
	}

	private void forSeeds(int count, int nodes, Runnable test) {
		int seeds = Integer.getInteger("entities.seeds", count);
		assertThat(seeds).as("entities.seeds").isPositive();
		for (long seed = 1; seed <= seeds; seed++) {
			this.cluster = newCluster(seed, nodes);
			this.entities = new EntitySimulation(this.cluster);
			try {
				this.cluster.startAll();
				this.cluster.runFor(20_000);
				this.entities.calls.clear();
				test.run();
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
