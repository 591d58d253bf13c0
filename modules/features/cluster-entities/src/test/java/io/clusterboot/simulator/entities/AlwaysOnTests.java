package io.clusterboot.simulator.entities;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.clusterboot.Member;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs entities that are always on, without any call. {@link EntityProcess} checks
 * throughout that neither an id nor two sizes of a range run twice.
 */
class AlwaysOnTests {

	/**
	 * The hosts must be stable for 10 s, and a shard stays that long where it arrives.
	 */
	private static final long SPREAD_MS = 25_000;

	private final List<String> ids = new ArrayList<>();

	private SimulatedCluster cluster;

	private EntitySimulation entities;

	@Test
	void aRangeSpreadsEvenlyAndThenRests() {
		forSeeds(2, 3, range(16), () -> {
			assertThat(loads()).containsExactlyInAnyOrder(6, 5, 5);
			assertCalm(16);
		});
	}

	@Test
	void idsRunAgainSoonAfterACrashAndOthersStay() {
		forSeeds(3, 3, range(16), () -> {
			SimulatedNode crashed = this.cluster.node(this.entities.random.nextInt(3));
			Map<String, Long> others = new HashMap<>(this.entities.tokens);
			others.keySet().removeAll(this.entities.process(crashed).instances.keySet());
			crashed.crash();
			this.cluster.runUntil("on", 11_500, () -> active() == 16);
			this.cluster.runFor(SPREAD_MS);
			assertThat(loads()).containsExactly(8, 8);
			assertThat(this.entities.tokens).containsAllEntriesOf(others);
		});
	}

	@Test
	void idsRunAgainAndSpreadAfterARestartOfAllMembers() {
		forSeeds(1, 3, listOf(16), () -> {
			this.cluster.nodes().forEach(SimulatedNode::crash);
			this.cluster.startAll();
			this.cluster.runUntil("on", 16_000, () -> active() == 16);
			this.cluster.runFor(SPREAD_MS);
			assertThat(loads()).allMatch((load) -> load >= 4 && load <= 6);
		});
	}

	@Test
	@Tag("slow")
	void aRollingRestartLeavesNoIdOffAndEndsEven() {
		forSeeds(1, 4, range(16), () -> {
			for (SimulatedNode node : this.cluster.nodes()) {
				node.leave();
				this.cluster.runUntil("left", 20_000, () -> !node.isRunning());
				assertThat(active()).isEqualTo(16);
				start(node);
			}
			this.cluster.runFor(SPREAD_MS);
			assertThat(loads()).containsOnly(4);
		});
	}

	@Test
	@Tag("slow")
	void workersWithABacklogMoveToANewMember() {
		forSeeds(1, 3, range(16).andThen((entities) -> entities.keepBusy(4000)), () -> {
			assertThat(loads()).containsExactlyInAnyOrder(6, 5, 5);
			assertThat(this.entities.running()).allMatch((process) -> process.postponed == 0);
		});
	}

	@Test
	void aNewIdMovesNoOther() {
		forSeeds(1, 3, listOf(9), () -> {
			Map<String, Long> before = new HashMap<>(this.entities.tokens);
			for (int added = 9; added < 15; added++) {
				this.ids.add("tenant-" + added);
				this.entities.running().forEach((process) -> process.input(process::readList));
				this.cluster.runUntil("on", 100, () -> active() == this.ids.size());
			}
			this.cluster.runFor(SPREAD_MS);
			assertThat(this.entities.tokens).containsAllEntriesOf(before);
			assertCalm(15);
		});
	}

	@Test
	void aHostThatCannotReadItsListTakesNoShard() {
		Consumer<EntitySimulation> failing = (
				entities) -> entities.lists = (node) -> (node.index() == 0) ? null : this.ids;
		forSeeds(1, 3, listOf(16).andThen(failing), () -> {
			assertThat(this.entities.process(this.cluster.node(0)).type.statistics().shards()).isZero();
			assertCalm(16);
		});
	}

	@Test
	void anIdThatOneHostListsIsOnAlthoughItsPlanNamesAnother() {
		forSeeds(1, 3, listOf(0), () -> {
			this.ids.addAll(List.of("a", "b", "c"));
			EntityProcess only = this.entities.process(this.cluster.node(1));
			only.input(only::readList);
			this.cluster.runUntil("on", 2500, () -> active() == 3);
		});
	}

	@Test
	void anIdThatHasLeftTheListDoesNotStartOnAHostWithAnOlderList() {
		forSeeds(1, 3, listOf(16), () -> {
			EntityProcess first = this.entities.process(this.cluster.node(0));
			this.ids.removeAll(first.instances.keySet());
			first.input(first::readList);
			this.cluster.runFor(SPREAD_MS);
			assertThat(active()).isEqualTo(this.ids.size());
		});
	}

	@Test
	@Tag("slow")
	void idsRunAgainIfTheirHostIsCutFromAllHostsButNotFromAnotherMember() {
		forSeeds(2, 3, listOf(16), () -> {
			SimulatedNode leader = this.cluster
				.node(SimulatedCluster.indexOf(this.cluster.node(0).state().leader().address()));
			List<SimulatedNode> others = this.cluster.without(leader);
			others.get(0).putMetadata(Map.of(Member.STANDBY_KEY, "true"));
			this.cluster.runFor(5000);
			this.cluster.network().cutBothWays(List.of(leader), others.subList(1, 2));
			this.cluster.runUntil("on", 13_000, () -> this.entities.process(leader).instances.size() == 16);
			this.entities.repair();
			this.cluster.runFor(2 * SPREAD_MS);
			assertThat(loads()).containsExactlyInAnyOrder(0, 8, 8);
		});
	}

	@Test
	@Tag("slow")
	void aRunThatHangsHardlyDelaysTheOtherIdsOfItsShard() {
		forSeeds(1, 3, listOf(2000).andThen((entities) -> entities.keepBusy(3_600_000)), () -> {
			assertThat(this.entities.running().stream().mapToInt((process) -> process.postponed).sum())
				.isGreaterThan(10);
			assertThat(active()).isEqualTo(2000);
		});
	}

	@Test
	void aNewSizeStartsWhenTheLastMemberWithTheOldOneHasStopped() {
		forSeeds(2, 4, range(16), () -> {
			this.entities.size = 24;
			for (SimulatedNode node : this.cluster.nodes()) {
				assertThat(active()).isEqualTo(16);
				node.leave();
				this.cluster.runUntil("left", 20_000, () -> !node.isRunning());
				start(node);
			}
			assertThat(active()).isEqualTo(24);
			this.cluster.runFor(SPREAD_MS);
			assertThat(loads()).containsOnly(6);
		});
	}

	@Test
	@Tag("slow")
	void sizesExcludeEachOtherUnderRandomFaults() {
		forSeeds(12, 4, range(8), () -> {
			injectFaults(() -> this.entities.size = 8 + this.entities.random.nextInt(2));
			List<EntityProcess> working = this.entities.running()
				.stream()
				.filter((process) -> !process.instances.isEmpty())
				.toList();
			assertThat(working).isNotEmpty();
			assertCalm(working.get(0).size);
		});
	}

	@Test
	@Tag("slow")
	void allIdsAreOnAndEvenAfterRandomFaults() {
		forSeeds(8, 4, listOf(100), () -> {
			injectFaults(() -> {
				this.ids.set(this.entities.random.nextInt(100), "added-" + this.entities.random.nextLong());
				EntityProcess some = this.entities.process(this.cluster.node(this.entities.random.nextInt(4)));
				some.input(some::readList);
			});
			assertThat(loads()).allMatch((load) -> Math.abs(load - 25) <= 3);
			assertCalm(100);
		});
	}

	@Test
	@Tag("slow")
	void manyIdsSpreadOverManyHosts() {
		forSeeds(1, 12, listOf(3000), () -> {
			this.cluster.runFor(SPREAD_MS);
			assertThat(loads()).allMatch((load) -> Math.abs(load - 250) <= 250 / 8);
			assertCalm(3000);
		});
	}

	private void injectFaults(Runnable change) {
		this.entities.unreliable = this.cluster.setup().seed() % 2 == 0;
		for (int i = 0; i < 12; i++) {
			change.run();
			this.entities.injectFault();
		}
		this.entities.unreliable = false;
		this.entities.repair();
		this.cluster.runFor(45_000);
		this.entities.repair();
		this.entities.running().forEach((process) -> process.input(process::readList));
		this.cluster.runUntil("agreed", 120_000, () -> this.cluster.agreedOn(this.cluster.nodes()));
		this.cluster.runFor(2 * SPREAD_MS);
	}

	private void start(SimulatedNode node) {
		node.start();
		this.cluster.runUntil("agreed", 120_000, () -> this.cluster.agreedOn(this.cluster.nodes()));
		this.cluster.runFor(2000);
	}

	/** All ids are on, and no shard moves. A host that waits for a size keeps asking. */
	private void assertCalm(int count) {
		Map<String, Long> tokens = Map.copyOf(this.entities.tokens);
		this.entities.announcements = 0;
		this.entities.running().forEach((process) -> process.ticks = 0);
		this.cluster.runFor(15_000);
		assertThat(active()).isEqualTo(count);
		assertThat(this.entities.tokens).isEqualTo(tokens);
		List<EntityProcess> working = this.entities.running()
			.stream()
			.filter((process) -> !process.instances.isEmpty())
			.toList();
		int hosts = this.entities.running().size();
		assertThat(this.entities.announcements).as("a question and an answer in 3 s")
			.isLessThanOrEqualTo(12 * hosts * (1 + hosts - working.size()));
		assertThat(working).allMatch((process) -> process.ticks <= 30 * (1 + hosts - working.size()));
	}

	private List<Integer> loads() {
		return this.entities.running().stream().map((process) -> process.instances.size()).toList();
	}

	private int active() {
		return loads().stream().mapToInt(Integer::intValue).sum();
	}

	private static Consumer<EntitySimulation> range(int size) {
		return (entities) -> entities.size = size;
	}

	private Consumer<EntitySimulation> listOf(int count) {
		return (entities) -> {
			this.ids.clear();
			IntStream.range(0, count).forEach((number) -> this.ids.add("tenant-" + number));
			entities.lists = (node) -> this.ids;
		};
	}

	/** The last node starts late, so that the others must hand it shards. */
	private void forSeeds(int count, int nodes, Consumer<EntitySimulation> setup, Runnable test) {
		int seeds = Integer.getInteger("entities.seeds", count);
		assertThat(seeds).as("entities.seeds").isPositive();
		for (long seed = 1; seed <= seeds; seed++) {
			this.cluster = EntitiesTests.newCluster(seed, nodes);
			this.entities = new EntitySimulation(this.cluster);
			this.entities.calling = false;
			setup.accept(this.entities);
			try {
				this.cluster.nodes().subList(0, nodes - 1).forEach(SimulatedNode::start);
				this.cluster.runFor(25_000);
				start(this.cluster.node(nodes - 1));
				this.cluster.runFor(SPREAD_MS);
				test.run();
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
