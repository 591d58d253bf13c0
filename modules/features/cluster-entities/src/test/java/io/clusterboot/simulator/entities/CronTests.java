package io.clusterboot.simulator.entities;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.jobs.schedule.Cron;
import io.clusterboot.internal.jobs.schedule.CronPolicy;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Moves entities with a cron schedule. No id may ever have two runs for one time, the
 * failure of a host must cost no run that had not begun, and each time without a run must
 * be counted.
 */
class CronTests {

	private SimulatedCluster cluster;

	private EntitySimulation entities;

	private List<String> ids;

	private long periodMs;

	private int maxPayloadBytes = 1 << 20;

	/** From this time on, each id has its schedule. */
	private long began;

	@Test
	void aRollingRestartLosesNoRun() {
		forSeeds(3, 32, 5, null, 700, () -> {
			restartAll();
			assertNoneLost();
		});
	}

	@Test
	@Tag("slow")
	void aLeaderThatKnowsNoFormerHolderCostsNoRunEither() {
		forSeeds(2, 32, 60, 2, 7000, () -> {
			this.entities.namesFormerHolders = false;
			awaitDueTime();
			restartAll();
			assertNoneLost();
		});
	}

	@Test
	@Tag("slow")
	void runsThatWaitForTheirTurnMoveWithTheirShards() {
		forSeeds(2, 300, 120, 4, 1000, () -> {
			awaitDueTime();
			this.cluster.runFor(3000);
			stop(this.cluster.node(3));
			this.cluster.node(3).start();
			assertNoneLost();
		});
	}

	@Test
	@Tag("slow")
	void hostsThatStopTogetherLoseNoRun() {
		forSeeds(40, 100, 60, 4, 500, () -> {
			awaitDueTime();
			this.cluster.node(3).leave();
			this.cluster.runFor(this.entities.random.nextInt(600));
			stop(this.cluster.node(2));
			assertNoneLost();
		});
	}

	@Test
	@Tag("slow")
	void aLeaderWhosePassivationsOutlastTheTimeForOffersLosesNoRun() {
		forSeeds(2, 200, 120, 2, 1000, () -> {
			// the time for offers ends before most shards had their turn
			this.entities.passivationMs = 4000;
			awaitDueTime();
			stop(leader());
			assertNoneLost();
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	void runsThatOutlastTheTimeForOffersCostNoneOfTheirNeighbours(boolean namesFormerHolders) {
		forSeeds(2, 300, 300, 7, 12_000, () -> {
			this.entities.namesFormerHolders = namesFormerHolders;
			awaitDueTime();
			this.cluster.runFor(1000);
			stop(namesFormerHolders ? leader() : this.cluster.node(3));
			assertNoneLost();
		});
	}

	@Test
	@Tag("slow")
	void aDeploymentThatRenamesAMethodCountsTheRunsThatWereOwed() {
		forSeeds(1, 100, 300, 1, 3000, () -> {
			stop(this.cluster.node(3));
			RunRule rule = this.entities.rules.get(0);
			this.entities.rules = List.of(new RunRule("invoice", rule.policy(), rule.limit()));
			awaitDueTime();
			this.cluster.node(3).start();
			this.cluster.runFor(200_000);
			assertThat(missing()).isPositive().isEqualTo(lost());
		});
	}

	@Test
	@Tag("slow")
	void timesThatExceedOneAnnouncementMoveInSeveral() {
		this.maxPayloadBytes = 2048;
		forSeeds(1, 10_000, 300, 20, 200, () -> {
			awaitDueTime();
			stop(this.cluster.node(3));
			assertNoneLost();
		});
	}

	@Test
	void aHostWhoseApplicationStartsSlowlyDelaysNoRun() {
		forSeeds(1, 32, 5, null, 10, () -> {
			stop(this.cluster.node(3));
			this.entities.startMs = 40_000;
			this.cluster.node(3).start();
			this.cluster.runFor(40_000);
			assertNoneLost();
			assertThat(this.entities.process(this.cluster.node(3)).instances).hasSizeBetween(7, 9);
		});
	}

	@Test
	@Tag("slow")
	void anIdThatIsListedLongAfterACrashCountsNoRunAsLost() {
		forSeeds(1, 32, 300, null, 10, () -> {
			List<String> all = this.ids;
			this.ids = List.of();
			this.entities.running().forEach((process) -> process.input(process::readList));
			this.cluster.runFor(10_000);
			this.cluster.node(3).crash();
			this.cluster.runFor(this.periodMs);
			this.ids = all;
			this.entities.running().forEach((process) -> process.input(process::readList));
			this.began = this.cluster.now();
			assertNoneLost();
		});
	}

	@ParameterizedTest
	@CsvSource({ "CRASH, false", "CRASH, true", "FREEZE, false", "FREEZE, true", "SPLIT, false", "SPLIT, true" })
	@Tag("slow")
	void aFailureJustBeforeTheRunsCostsNone(Failure failure, boolean ofLeader) {
		forSeeds(1, 32, 90, null, 10, () -> {
			awaitSecondsBeforeDueTime();
			failure.strike(ofLeader ? leader() : this.cluster.node(3), this.cluster);
			this.cluster.runFor(35_000);
			assertThat(this.entities.runs).hasSameSizeAs(this.ids);
			this.entities.repair();
			assertNoneLost();
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	void aCrashCostsOnlyTheRunsThatHaveHadTheirTurn(boolean ofLeader) {
		forSeeds(1, 100, 120, 2, 3000, () -> {
			awaitDueTime();
			this.cluster.runFor(10_000);
			(ofLeader ? leader() : this.cluster.node(3)).crash();
			this.cluster.runFor(100_000);
			assertThat(this.entities.runs).hasSameSizeAs(this.ids);
			assertThat(lost()).as("cut short").isEqualTo(2);
		});
	}

	@Test
	@Tag("slow")
	void aHostThatRestartsAtOnceCostsNoRun() {
		forSeeds(2, 32, 90, null, 10, () -> {
			awaitSecondsBeforeDueTime();
			this.cluster.node(3).crash();
			this.cluster.runFor(this.entities.random.nextInt(8000));
			this.cluster.node(3).start();
			assertNoneLost();
		});
	}

	@Test
	void aHostThatHasMissedTheAnnouncementOfARunDoesNotRepeatIt() {
		forSeeds(2, 32, 90, null, 10, () -> {
			awaitSecondsBeforeDueTime();
			SimulatedNode holder = this.cluster.node(3);
			List<String> held = List.copyOf(this.entities.process(holder).instances.keySet());
			this.entities.losesAnnouncements = (from, to) -> from.equals(holder);
			this.cluster.runUntil("run", 35_000, () -> this.entities.runs.keySet().containsAll(held));
			holder.crash();
			this.cluster.runFor(30_000);
			assertThat(missing()).isZero();
		});
	}

	@Test
	void aHostThatStopsDelaysNoRunOfTheOthers() {
		forSeeds(1, 32, 90, null, 10, () -> {
			awaitDueTime();
			this.cluster.runFor(this.periodMs - 10_000);
			stop(this.cluster.node(3));
			awaitDueTime();
			this.cluster.runFor(1000);
			this.ids.forEach((id) -> assertThat(timesOf(id)).hasSize(2));
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { -20_000, 20_000 })
	@Tag("slow")
	void aHolderWhoseClockIsWrongHasNoRunRepeated(int offset) {
		forSeeds(1, 32, 90, null, 10, () -> {
			stop(this.cluster.node(3));
			this.entities.clockOffsets = (node) -> offset;
			this.cluster.node(3).start();
			this.cluster.runFor(2 * this.periodMs - offset + 2000 - this.cluster.now());
			assertThat(this.entities.process(this.cluster.node(3)).instances).isNotEmpty();
			this.cluster.node(3).crash();
			this.cluster.runFor(60_000);
			this.ids.forEach((id) -> assertThat(timesOf(id)).endsWith(2L));
		});
	}

	@Test
	@Tag("slow")
	void anUpdateFromHostsWithoutPromisesAndItsRollbackLoseNoRun() {
		forSeeds(1, 32, 60, 2, 5000, () -> {
			this.entities.withoutPromises = (node) -> true;
			restartAll();
			this.entities.withoutPromises = (node) -> false;
			restartAll();
			assertNoneLost();
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 90 })
	@Tag("slow")
	void aCrashCountsTheRunsThatWereNotAnnounced(int periodSeconds) {
		forSeeds(1, 32, periodSeconds, null, 10, () -> {
			stop(this.cluster.node(3));
			// the runs of a frequent schedule are never announced
			this.entities.withoutPromises = (node) -> periodSeconds >= 60;
			this.cluster.node(3).start();
			this.cluster.runFor(20_000);
			awaitSecondsBeforeDueTime();
			int ids = this.entities.process(this.cluster.node(3)).instances.size();
			this.cluster.node(3).crash();
			this.cluster.runFor(30_000);
			assertThat(missing()).isPositive().isEqualTo(ids).isEqualTo(lost());
		});
	}

	@Test
	@Tag("slow")
	void aStopOfAllHostsCountsTheRunsThatWereOwed() {
		forSeeds(2, 200, 300, 1, 3000, () -> {
			awaitDueTime();
			this.cluster.runFor(2000);
			this.cluster.nodes().forEach(SimulatedNode::leave);
			this.cluster.runFor(30_000);
			assertThat(missing()).isPositive().isEqualTo(lost());
		});
	}

	@Test
	@Tag("slow")
	void aCrashBetweenTwoRunsCountsNone() {
		forSeeds(2, 32, 300, null, 10, () -> {
			awaitDueTime();
			this.cluster.runFor(60_000);
			this.cluster.node(3).crash();
			assertNoneLost();
		});
	}

	@ParameterizedTest
	@CsvSource({ "10, 400", "60, 12000" })
	@Tag("slow")
	void noFaultRepeatsARun(int periodSeconds, long runMs) {
		forSeeds(6, 40, periodSeconds, 3, runMs, () -> {
			this.entities.withoutPromises = (node) -> this.cluster.setup().seed() % 4 == 3 && node.index() % 2 == 0;
			this.entities.unreliable = this.cluster.setup().seed() % 2 == 0;
			this.entities.namesFormerHolders = this.cluster.setup().seed() % 3 != 0;
			for (int i = 0; i < 16; i++) {
				this.entities.injectFault();
			}
			this.entities.repair();
			this.cluster.runUntil("run", 300_000, () -> this.entities.runs.size() == this.ids.size());
		});
	}

	/** The pauses vary, so that some stops meet a rebalance. */
	private void restartAll() {
		for (SimulatedNode node : this.cluster.nodes()) {
			this.cluster.runFor(this.entities.random.nextInt(1500, 14_000));
			stop(node);
			node.start();
			this.cluster.runUntil("agreed", 120_000, () -> this.cluster.agreedOn(this.cluster.nodes()));
		}
	}

	private SimulatedNode leader() {
		return this.cluster.node(SimulatedCluster.indexOf(this.cluster.node(0).state().leader().address()));
	}

	private void stop(SimulatedNode node) {
		node.leave();
		this.cluster.runUntil("left", 40_000, () -> !node.isRunning());
	}

	private void awaitDueTime() {
		this.cluster.runFor(this.periodMs - this.cluster.now() % this.periodMs);
	}

	private void awaitSecondsBeforeDueTime() {
		int lead = this.entities.random.nextInt(500, 5000);
		this.cluster.runFor(this.periodMs - (this.cluster.now() + lead) % this.periodMs);
	}

	private void assertNoneLost() {
		this.cluster.runFor(Math.max(30_000, this.periodMs));
		assertThat(missing()).as("missing").isZero();
		assertThat(lost()).as("counted as lost").isZero();
	}

	/** Counts the times without a run, after the last one has had its period. */
	private long missing() {
		long first = this.began / this.periodMs + 1;
		long last = (this.cluster.now() - Math.min(this.periodMs, 20_000) - 1000) / this.periodMs;
		assertThat(last).isGreaterThanOrEqualTo(first);
		this.cluster.runFor(Math.max(0, this.periodMs * (last + 1) - this.cluster.now() - 1000));
		return this.ids.stream()
			.mapToLong(
					(id) -> LongStream.rangeClosed(first, last).filter((time) -> !timesOf(id).contains(time)).count())
			.sum();
	}

	private long lost() {
		return this.entities.history.stream()
			.mapToLong((process) -> process.type.statistics().runs().lost().count())
			.sum();
	}

	/** A run stands for the last time before its start. */
	private List<Long> timesOf(String id) {
		return this.entities.runs.getOrDefault(id, List.of()).stream().map((start) -> start / this.periodMs).toList();
	}

	private void forSeeds(int count, int ids, int periodSeconds, Integer limit, long runMs, Runnable test) {
		this.ids = IntStream.range(0, ids).mapToObj((number) -> "tenant-" + number).toList();
		this.periodMs = periodSeconds * 1000L;
		for (long seed = 1; seed <= Integer.getInteger("entities.seeds", count); seed++) {
			this.cluster = EntitiesTests.newCluster(seed, 4);
			this.entities = new EntitySimulation(this.cluster);
			this.entities.calling = false;
			this.entities.lists = (node) -> this.ids;
			this.entities.runMs = runMs;
			this.entities.maxPayloadBytes = this.maxPayloadBytes;
			this.entities.rules = List
				.of(new RunRule("bill", new CronPolicy(new Every(periodSeconds), ZoneOffset.UTC, true),
						(limit != null) ? new RunRule.Limit("pool", limit) : null));
			try {
				this.cluster.startAll();
				this.cluster.runFor(45_000);
				this.began = this.cluster.now();
				test.run();
				this.ids.forEach((id) -> assertThat(timesOf(id)).as(id).doesNotHaveDuplicates());
			}
			catch (AssertionError | RuntimeException ex) {
				throw new AssertionError("Seed " + seed + ": " + ex.getMessage(), ex);
			}
		}
	}

	private enum Failure {

		CRASH, FREEZE, SPLIT;

		void strike(SimulatedNode node, SimulatedCluster cluster) {
			switch (this) {
				case CRASH -> node.crash();
				case FREEZE -> node.pause();
				case SPLIT -> cluster.network().cutBothWays(List.of(node), cluster.without(node));
			}
		}

	}

	private record Every(int seconds) implements Cron {

		@Override
		public LocalDateTime next(LocalDateTime time) {
			long next = (Math.floorDiv(time.toEpochSecond(ZoneOffset.UTC), this.seconds) + 1) * this.seconds;
			return LocalDateTime.ofEpochSecond(next, 0, ZoneOffset.UTC);
		}

		@Override
		public boolean matchesEachHour() {
			return true;
		}

	}

}
