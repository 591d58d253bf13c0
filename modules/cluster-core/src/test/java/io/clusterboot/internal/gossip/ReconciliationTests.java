package io.clusterboot.internal.gossip;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.Hashes;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Reconciliation}.
 */
class ReconciliationTests {

	private static final int MOST_NODES = 100;

	@ParameterizedTest(name = "{0} members: {1}")
	@CsvSource({ "0, 1", "1, 1", "31, 1", "32, 2", "65, 4", "127, 4", "128, 8", "300, 16", "20000, 1024",
			"1000000, 4096" })
	void theNumberOfBucketsGrowsWithTheNumberOfMembers(int members, int buckets) {
		assertThat(Reconciliation.bucketCount(members)).isEqualTo(buckets);
	}

	@Test
	void theSumsOfAllBucketsAddUpToTheSumOfTheTable() {
		Tables tables = Some.remove(Writers.established(300), Some.nodes(7)).tables();
		Fingerprint whole = sum(tables.members().live().stream().map((record) -> tables.hashOf(record.id())).toList());
		for (int buckets : List.of(1, 4, 16, 4096)) {
			List<Fingerprint> sums = Reconciliation.sums(tables, buckets);
			assertThat(sums).hasSize(buckets);
			assertThat(sum(sums)).isEqualTo(whole);
		}
	}

	@Test
	void everyMemberIsInExactlyOneBucket() {
		Tables tables = Writers.established(300);
		List<Fingerprint> sums = Reconciliation.sums(tables, 16);
		Map<Long, Fingerprint> all = new HashMap<>();
		for (int bucket = 0; bucket < 16; bucket++) {
			Map<Long, Fingerprint> hashes = Reconciliation.hashes(tables, 16, List.of(bucket));
			assertThat(sum(hashes.values())).isEqualTo(sums.get(bucket));
			hashes.forEach((key, sum) -> assertThat(all.put(key, sum)).isNull());
		}
		assertThat(all).hasSize(300);
		assertThat(all).isEqualTo(Reconciliation.hashes(tables, 16, IntStream.range(0, 16).boxed().toList()));
		assertThat(all.get(Hashes.key(Some.node(5)))).isEqualTo(tables.hashOf(Some.node(5)));
	}

	@Test
	void aNewerRecordOfAnyKindMakesExactlyOneBucketDiffer() {
		Tables tables = Writers.established(300);
		Delta about = Writers.about(Some.node(5), 2);
		for (Delta delta : List.of(Some.delta(Some.member(5, MemberStatus.DOWN)),
				new Delta(List.of(), List.of(), 0, about.rows(), List.of()),
				new Delta(List.of(), List.of(), 0, List.of(), about.data()))) {
			Tables newer = tables.merge(delta).tables();
			List<Integer> differing = Reconciliation.differingBuckets(newer, Reconciliation.sums(tables, 16));
			assertThat(differing).hasSize(1);
			assertThat(Reconciliation.hashes(tables, 16, differing)).containsKey(Hashes.key(Some.node(5)));
		}
	}

	@Test
	void onlyRecordsOfNodesThatDifferAreSentAndRequested() {
		Tables before = Writers.established(300);
		Tables ours = before.merge(Some.delta(Some.member(5, MemberStatus.DOWN), Some.member(301, MemberStatus.UP)))
			.tables();
		Tables theirs = before.merge(Some.delta(Some.member(302, MemberStatus.UP))).tables();
		List<Integer> buckets = IntStream.range(0, 16).boxed().toList();
		Reconciliation.Exchange exchange = Reconciliation.exchange(ours, 16, buckets,
				Reconciliation.hashes(theirs, 16, buckets));
		Delta about = Writers.about(Some.node(5), 1);
		assertThat(exchange.delta())
			.isEqualTo(new Delta(List.of(Some.member(5, MemberStatus.DOWN), Some.member(301, MemberStatus.UP)),
					List.of(), 0, about.rows(), about.data(), GroupState.INITIAL));
		assertThat(exchange.wanted()).containsExactlyInAnyOrder(Hashes.key(Some.node(5)), Hashes.key(Some.node(302)));
	}

	@Test
	void onlyRequestedBucketsAreExchanged() {
		Tables ours = Writers.established(300);
		Reconciliation.Exchange exchange = Reconciliation.exchange(ours, 16, List.of(3), Map.of());
		assertThat(exchange.delta().members()).extracting((record) -> Hashes.key(record.id()) & 15).containsOnly(3L);
		assertThat(exchange.wanted()).isEmpty();
	}

	@Test
	void recordsAreSentOnlyForRequestedNodesThatAreLive() {
		Tables tables = Some.remove(Writers.established(70), Some.nodes(2)).tables();
		Delta about = Writers.about(Some.node(1), 1);
		assertThat(Reconciliation.records(tables,
				List.of(Hashes.key(Some.node(1)), Hashes.key(Some.node(2)), Hashes.key(Some.node(99)))))
			.isEqualTo(new Delta(List.of(Some.member(1, MemberStatus.UP)), Some.nodes(2), 1, about.rows(), about.data(),
					GroupState.INITIAL));
	}

	@Test
	void tombstonesAndGroupStateAreAlwaysSent() {
		Tables tables = Some.remove(Writers.established(70), Some.nodes(2, 3))
			.tables()
			.merge(Writers.group(Some.group(1, 1)))
			.tables();
		Delta tombstones = new Delta(List.of(), Some.nodes(2, 3), 2, List.of(), List.of(), Some.group(1, 1));
		assertThat(Reconciliation.records(tables, List.of())).isEqualTo(tombstones);
		assertThat(Reconciliation.exchange(tables, 4, List.of(), Map.of()).delta()).isEqualTo(tombstones);
		assertThat(Reconciliation.missingFrom(tables, tables.toDelta())).isEqualTo(tombstones);
	}

	@Test
	void aFrameHoldsTheRecordsOfUpToAHundredNodes() {
		Tables ours = Writers.established(300);
		List<Integer> all = List.of(0);
		Map<Long, Fingerprint> hashes = Reconciliation.hashes(ours, 1, all);
		assertThat(Reconciliation.exchange(ours, 1, all, Map.of()).delta().members()).hasSize(MOST_NODES);
		assertThat(Reconciliation.exchange(Tables.EMPTY, 1, all, hashes).wanted()).hasSize(MOST_NODES);
		assertThat(Reconciliation.records(ours, hashes.keySet()).members()).hasSize(MOST_NODES);
	}

	@Test
	void aNodeThatSentAllItsRecordsReceivesTheMissingOnes() {
		Tables theirs = Some.remove(Writers.established(5), Some.nodes(1)).tables();
		Tables ours = Writers.established(6).merge(Writers.about(Some.node(3), 2)).tables();
		Delta missing = Reconciliation.missingFrom(ours, theirs.toDelta());
		assertThat(missing.members()).extracting(MemberRecord::id).isEqualTo(Some.nodes(1, 3, 6));
		assertThat(missing.rows()).hasSize(3);
		assertThat(missing.data()).hasSize(3);
	}

	@Test
	void aDifferingRemovalsCounterIsReconciled() {
		for (int size : List.of(5, 100)) {
			Tables tables = Writers.established(size);
			Delta counter = new Delta(List.of(), List.of(), 3, List.of(), List.of());
			ReconcilingNodes nodes = new ReconcilingNodes(tables, tables.merge(counter).tables());
			nodes.exchange();
			assertThat(nodes.isSettled()).isTrue();
			assertThat(nodes.one.members().removals()).isEqualTo(3);
		}
	}

	@Test
	void aDifferingGroupStateIsReconciled() {
		for (int size : List.of(5, 100)) {
			Tables tables = Writers.established(size);
			ReconcilingNodes nodes = new ReconcilingNodes(tables.merge(Writers.group(Some.group(1, 1))).tables(),
					tables);
			nodes.exchange();
			assertThat(nodes.isSettled()).isTrue();
			assertThat(nodes.other.members().group()).isEqualTo(Some.group(1, 1));
		}
	}

	@Test
	void aRemovalIsNotUndoneByTheOtherNode() {
		for (int size : List.of(5, 100)) {
			Tables tables = Writers.established(size);
			ReconcilingNodes nodes = new ReconcilingNodes(tables, Some
				.remove(tables.merge(Some.delta(Some.record(Some.node(1, 2), MemberStatus.JOINING, 0))).tables(),
						Some.nodes(2))
				.tables());
			nodes.exchange();
			assertThat(nodes.isSettled()).isTrue();
			assertThat(ids(nodes.one)).hasSize(size - 1)
				.contains(Some.node(1, 2))
				.doesNotContain(Some.node(1), Some.node(2));
		}
	}

	@Property(tries = 200)
	@Tag("slow")
	void twoNodesConvergeToTheUnionOfTheirRecords(@ForAll("sizes") int size, @ForAll long seed) {
		Random random = new Random(seed);
		ReconcilingNodes nodes = ReconcilingNodes.random(size, random.nextInt(2 * size), random);
		Tables union = nodes.one.merge(nodes.other.toDelta()).tables();
		int exchanges = Math.max(1, (nodes.differences() + MOST_NODES - 1) / MOST_NODES);
		for (int i = 0; i < exchanges; i++) {
			nodes.exchange();
		}
		assertThat(nodes.one.digest()).isEqualTo(union.digest());
		assertThat(nodes.other.digest()).isEqualTo(union.digest());
	}

	@Property(tries = 100)
	void oneReconciliationSufficesForUpToSixtyFourMembers(@ForAll @IntRange(min = 1, max = 64) int size,
			@ForAll long seed) {
		ReconcilingNodes nodes = ReconcilingNodes.random(size, size, new Random(seed));
		Assume.that(nodes.one.members().size() <= Reconciliation.SMALL_CLUSTER_SIZE);
		nodes.reconcile();
		assertThat(nodes.isSettled()).isTrue();
	}

	@Property(tries = 100)
	void inALargeClusterOnlyDifferingRecordsAreSent(@ForAll @IntRange(min = 65, max = 300) int size,
			@ForAll long seed) {
		Random random = new Random(seed);
		// up to thirty members may be removed
		ReconcilingNodes nodes = ReconcilingNodes.random(size + 30, random.nextInt(31), random);
		int differences = nodes.differences();
		nodes.reconcile();
		int records = nodes.sent.stream().mapToInt((delta) -> delta.members().size()).sum();
		// each side sends its own records of a node
		assertThat(records).isBetween(differences, 2 * differences);
		nodes.exchange();
		assertThat(nodes.isSettled()).isTrue();
	}

	@Property(tries = 100)
	void noMoreBucketsThanNodesDiffer(@ForAll @IntRange(min = 65, max = 300) int size, @ForAll long seed) {
		ReconcilingNodes nodes = ReconcilingNodes.random(size, 5, new Random(seed));
		int buckets = Reconciliation.bucketCount(size);
		List<Integer> differing = Reconciliation.differingBuckets(nodes.other, Reconciliation.sums(nodes.one, buckets));
		assertThat(differing).hasSizeLessThanOrEqualTo(nodes.differences());
	}

	@Property(tries = 100)
	void nodesWithEqualTablesExchangeNoRecords(@ForAll("sizes") int size, @ForAll long seed) {
		ReconcilingNodes nodes = ReconcilingNodes.random(size, size, new Random(seed));
		Tables union = nodes.one.merge(nodes.other.toDelta()).tables();
		Tables other = nodes.other.merge(nodes.one.toDelta()).tables();
		int buckets = Reconciliation.bucketCount(size);
		List<Fingerprint> sums = Reconciliation.sums(union, buckets);
		assertThat(Reconciliation.differingBuckets(other, sums)).isEmpty();
		assertThat(Reconciliation.hashes(other, buckets, List.of())).isEmpty();
		List<Integer> all = IntStream.range(0, buckets).boxed().toList();
		Reconciliation.Exchange exchange = Reconciliation.exchange(union, buckets, all,
				Reconciliation.hashes(other, buckets, all));
		assertThat(exchange.wanted()).isEmpty();
		for (Delta delta : List.of(exchange.delta(), Reconciliation.missingFrom(union, other.toDelta()))) {
			assertThat(delta.members()).isEmpty();
			assertThat(delta.rows()).isEmpty();
			assertThat(delta.data()).isEmpty();
		}
	}

	@Provide
	Arbitrary<Integer> sizes() {
		return Arbitraries.of(5, 64, 65, 300);
	}

	private static List<NodeId> ids(Tables tables) {
		return tables.members().live().stream().map(MemberRecord::id).toList();
	}

	private static Fingerprint sum(Collection<Fingerprint> sums) {
		return sums.stream().reduce(Fingerprint.ZERO, Fingerprint::plus);
	}

}
