package io.clusterboot.simulator.entities;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.clusterboot.Member;
import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.jobs.schedule.IntervalPolicy;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Lets the runs of listed ids fail on some hosts or on all, and counts the moves. */
class FailingIdsTests {

	private static final long MINUTE_MS = 60_000;

	private SimulatedCluster cluster;

	private EntitySimulation entities;

	private List<String> ids;

	private Duration delay = Duration.ofSeconds(1);

	@Test
	void aBrokenHostPassesOnAllIdsAndGetsItsShareAgainWhenItIsSound() {
		forSeeds(2, 16, () -> {
			SimulatedNode broken = this.cluster.node(1);
			int share = idsAt(broken).size();
			breakHost(broken);
			this.entities.fails = (node, id) -> false;
			this.cluster.runFor(4 * MINUTE_MS);
			assertThat(moves()).isEqualTo(share);
			this.cluster.runFor(2 * MINUTE_MS);
			assertThat(idsAt(broken)).hasSizeBetween(3, 5);
		});
	}

	@Test
	@Tag("slow")
	void aHostThatStaysBrokenIsTriedEverMoreRarely() {
		forSeeds(1, 16, () -> {
			this.entities.fails = (node, id) -> node.index() == 1;
			this.cluster.runFor(30 * MINUTE_MS);
			assertThat(idsAt(this.cluster.node(1))).isEmpty();
			assertThat(this.entities.passedOn).as("at once, after 5 min and after 15 min").isBetween(10, 14);
		});
	}

	@Test
	void aBrokenHostGetsNoIdsOfOneThatStops() {
		forSeeds(2, 16, () -> {
			breakHost(this.cluster.node(1));
			int passedOn = this.entities.passedOn;
			this.cluster.node(3).leave();
			this.cluster.runFor(MINUTE_MS);
			assertThat(this.entities.passedOn).isEqualTo(passedOn);
			assertThat(idsAt(this.cluster.node(1))).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	void noShardMovesToAndFroBesideAHostWithoutAList() {
		forSeeds(2, 16, () -> {
			breakHost(this.cluster.node(1));
			this.entities.withoutList = this.cluster.node(3);
			restart(this.cluster.node(3));
			List.of(0, 2).forEach((sound) -> this.cluster.node(sound).putMetadata(Map.of(Member.STANDBY_KEY, "true")));
			this.cluster.runFor(MINUTE_MS);
			int moves = moves();
			this.cluster.runFor(MINUTE_MS);
			assertThat(moves()).isEqualTo(moves);
		});
	}

	@Test
	void anIdFindsTheOneHostOnWhichItWorks() {
		forSeeds(2, 16, () -> {
			String id = alone(idsAt(this.cluster.node(0)));
			this.entities.fails = (node, failing) -> failing.equals(id) && node.index() != 3;
			this.cluster.runFor(2 * MINUTE_MS);
			assertThat(holderOf(id).index()).isEqualTo(3);
			assertThat(moves()).isEqualTo(movesOf(id));
		});
	}

	@Test
	void anIdThatFailsOnOneHostTakesItsSoundNeighboursAlongOnce() {
		forSeeds(1, 600, () -> {
			String id = withNeighbours(idsAt(this.cluster.node(0)));
			this.entities.fails = (node, failing) -> failing.equals(id) && node.index() == 0;
			this.cluster.runFor(MINUTE_MS);
			assertThat(holderOf(id).index()).isNotZero();
			assertThat(moves()).isEqualTo(shardOf(id).size());
		});
	}

	@Test
	@Tag("slow")
	void anIdThatFailsEverywhereMovesItsSoundNeighboursOnlyOnce() {
		forSeeds(1, 100, () -> {
			String id = withNeighbours(this.ids);
			this.entities.fails = (node, failing) -> failing.equals(id);
			this.cluster.runFor(30 * MINUTE_MS);
			assertThat(movesOf(id)).isOne();
			assertThat(moves()).isEqualTo(shardOf(id).size());
		});
	}

	@Test
	@Tag("slow")
	void anIdThatFailsEverywhereMovesEverMoreRarelyAndAlone() {
		forSeeds(2, 16, () -> {
			String id = alone(this.ids);
			this.entities.fails = (node, failing) -> failing.equals(id);
			this.cluster.runFor(4 * MINUTE_MS);
			assertThat(moves()).isEqualTo(movesOf(id)).isEqualTo(3);
			this.cluster.runFor(26 * MINUTE_MS);
			assertThat(moves()).isEqualTo(movesOf(id)).isBetween(6, 12);
		});
	}

	@Test
	@Tag("slow")
	void manyIdsThatFailEverywhereMoveFewShards() {
		forSeeds(1, 2000, () -> {
			this.entities.fails = (node, id) -> id.endsWith("00") || id.endsWith("50");
			this.cluster.runFor(4 * MINUTE_MS);
			assertThat(this.entities.passedOn).as("one or two for each host").isBetween(1, 8);
			assertThat(moves()).isLessThan(100);
		});
	}

	@Test
	@Tag("slow")
	void aBrokenHostPassesOnItsIdsAlthoughEachShardOfTheOthersHasOneThatFails() {
		forSeeds(1, 2000, () -> {
			Set<String> offline = this.ids.stream().map((id) -> shardOf(id).get(0)).collect(Collectors.toSet());
			this.entities.fails = (node, id) -> node.index() == 1 || offline.contains(id);
			this.cluster.runFor(MINUTE_MS);
			assertThat(idsAt(this.cluster.node(1))).isEmpty();
		});
	}

	@Test
	void anOutageOfAllHostsMovesNothing() {
		forSeeds(3, 16, () -> {
			this.entities.fails = (node, id) -> true;
			this.cluster.runFor(2 * MINUTE_MS);
			assertThat(moves()).isZero();
		});
	}

	@Test
	@Tag("slow")
	void theEndOfAnOutageMovesNothingAlthoughTheHostsNoticeItOneByOne() {
		this.delay = Duration.ofMinutes(1);
		forSeeds(1, 16, () -> {
			for (SimulatedNode node : this.cluster.nodes()) {
				restart(node);
			}
			this.cluster.runFor(MINUTE_MS);
			this.entities.fails = (node, id) -> true;
			this.cluster.runFor(5 * MINUTE_MS);
			this.entities.fails = (node, id) -> false;
			this.cluster.runFor(2 * MINUTE_MS);
			assertThat(this.entities.passedOn).isZero();
		});
	}

	@Test
	@Tag("slow")
	void aHostThatStartsDuringAnOutageGetsHardlyMoreThanItsShare() {
		this.delay = Duration.ofSeconds(20);
		forSeeds(2, 32, () -> {
			this.entities.fails = (node, id) -> true;
			this.cluster.runFor(2 * MINUTE_MS);
			restart(this.cluster.node(3));
			this.cluster.runFor(2 * MINUTE_MS);
			assertThat(idsAt(this.cluster.node(3))).hasSizeBetween(7, 12);
		});
	}

	@Test
	void theOnlyIdMovesToAHostWithoutAny() {
		forSeeds(1, 1, () -> {
			SimulatedNode broken = holderOf(this.ids.get(0));
			this.entities.fails = (node, id) -> node.equals(broken);
			this.cluster.runUntil("passed on", 20_000, () -> idsAt(broken).isEmpty());
		});
	}

	@Test
	@Tag("slow")
	void aRareRunThatFailsEverywhereMovesItsSoundNeighboursOnlyOnce() {
		this.delay = Duration.ofMinutes(4);
		forSeeds(1, 100, () -> {
			String id = withNeighbours(this.ids);
			this.entities.fails = (node, failing) -> failing.equals(id);
			this.cluster.runFor(40 * MINUTE_MS);
			assertThat(this.entities.passedOn).isOne();
		});
	}

	@Test
	@Tag("slow")
	void aRareRunDoesNotReturnToABrokenHostBeforeItHasRunElsewhere() {
		this.delay = Duration.ofMinutes(6);
		forSeeds(1, 16, () -> {
			SimulatedNode broken = this.cluster.node(1);
			this.entities.fails = (node, id) -> node.equals(broken);
			this.cluster.runUntil("passed on", 20 * MINUTE_MS, () -> idsAt(broken).isEmpty());
			this.cluster.runFor(7 * MINUTE_MS);
			assertThat(idsAt(broken)).isEmpty();
		});
	}

	private void breakHost(SimulatedNode broken) {
		this.entities.fails = (node, id) -> node.equals(broken);
		this.cluster.runUntil("passed on", 20_000, () -> idsAt(broken).isEmpty());
		this.cluster.runFor(5000);
	}

	private void restart(SimulatedNode node) {
		node.leave();
		this.cluster.runUntil("left", 40_000, () -> !node.isRunning());
		node.start();
		this.cluster.runFor(27_000);
	}

	private String alone(List<String> candidates) {
		return candidates.stream().filter((id) -> shardOf(id).size() == 1).findFirst().orElseThrow();
	}

	private String withNeighbours(List<String> candidates) {
		return candidates.stream().filter((id) -> shardOf(id).size() > 1).findFirst().orElseThrow();
	}

	private List<String> shardOf(String id) {
		return this.ids.stream().filter((other) -> Shards.of(other) == Shards.of(id)).toList();
	}

	private List<String> idsAt(SimulatedNode node) {
		return this.ids.stream().filter((id) -> holderOf(id).equals(node)).toList();
	}

	private SimulatedNode holderOf(String id) {
		return this.entities.holders.get(id).get(this.entities.tokens.get(id));
	}

	private int movesOf(String id) {
		return this.entities.holders.get(id).size() - 1;
	}

	private int moves() {
		return this.ids.stream().mapToInt(this::movesOf).sum();
	}

	private void forSeeds(int count, int ids, Runnable test) {
		this.ids = IntStream.range(0, ids).mapToObj((number) -> "device-" + number).toList();
		for (long seed = 1; seed <= Integer.getInteger("entities.seeds", count); seed++) {
			this.cluster = EntitiesTests.newCluster(seed, 4);
			this.entities = new EntitySimulation(this.cluster);
			this.entities.calling = false;
			this.entities.lists = (node) -> this.ids;
			this.entities.runMs = 10;
			this.entities.rules = List
				.of(new RunRule("poll", new IntervalPolicy(false, this.delay, Duration.ZERO), null));
			try {
				this.cluster.startAll();
				this.cluster.runFor(MINUTE_MS);
				this.entities.holders
					.forEach((id, holders) -> holders.keySet().retainAll(Set.of(this.entities.tokens.get(id))));
				test.run();
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

}
