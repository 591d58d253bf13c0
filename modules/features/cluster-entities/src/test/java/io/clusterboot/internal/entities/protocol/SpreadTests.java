package io.clusterboot.internal.entities.protocol;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityIds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Spread}. */
class SpreadTests {

	private static final Spread.Loans NO_LOANS = new Spread.Loans(new NodeId[Shards.COUNT], Set.of());

	private final SplittableRandom random = new SplittableRandom(75);

	@Test
	void sixteenIdsOnThreeHostsAreNeverMoreThanSevenOnOne() {
		for (int round = 0; round < 500; round++) {
			IdList ids = randomIds(16);
			List<NodeId> hosts = randomHosts(3);
			assertThat(loads(ids, plan(ids, randomHolders(hosts), hosts), hosts)).allMatch((load) -> load <= 7);
		}
	}

	@Test
	void aRangeOfSixteenIsAsEvenAsPossible() {
		IdList ids = new IdList(EntityIds.range(16).list());
		for (int round = 0; round < 200; round++) {
			List<NodeId> hosts = randomHosts(3);
			assertThat(loads(ids, plan(ids, randomHolders(hosts), hosts), hosts)).containsExactlyInAnyOrder(5, 5, 6);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aPlanThatIsCarriedOutStays() {
		for (int round = 0; round < 100; round++) {
			IdList ids = randomIds(this.random.nextInt(2000));
			List<NodeId> hosts = randomHosts(1 + this.random.nextInt(50));
			NodeId[] plan = plan(ids, randomHolders(hosts), hosts);
			assertThat(plan(ids, plan, hosts)).isEqualTo(plan);
			assertThat(loads(ids, plan, hosts).stream().mapToInt(Integer::intValue).sum()).isEqualTo(ids.size());
		}
	}

	@Test
	void onlyTheShareOfANewHostMoves() {
		IdList ids = new IdList(EntityIds.range(16).list());
		List<NodeId> hosts = randomHosts(4);
		NodeId[] before = plan(ids, new NodeId[Shards.COUNT], hosts.subList(0, 3));
		NodeId[] after = plan(ids, before, hosts);
		assertThat(IntStream.range(0, Shards.COUNT).filter((shard) -> !Objects.equals(before[shard], after[shard])))
			.isNotEmpty()
			.allMatch((shard) -> hosts.get(3).equals(after[shard]));
	}

	@Test
	void typesWithOneIdChooseDifferentHosts() {
		List<NodeId> hosts = randomHosts(3);
		IdList ids = new IdList(List.of("0"));
		assertThat(IntStream.range(0, 16)
			.mapToObj((type) -> Spread.plan("Type" + type, ids, new NodeId[Shards.COUNT], NO_LOANS, hosts,
					new int[3])[Shards.of("0")]))
			.containsAll(hosts);
	}

	@Test
	void hasNoPlanWithoutAHost() {
		assertThat(plan(randomIds(16), randomHolders(randomHosts(2)), List.of())).containsOnlyNulls();
	}

	private static NodeId[] plan(IdList ids, NodeId[] holders, List<NodeId> hosts) {
		return Spread.plan("Worker", ids, holders, NO_LOANS, hosts, new int[hosts.size()]);
	}

	private static List<Integer> loads(IdList ids, NodeId[] plan, List<NodeId> hosts) {
		return hosts.stream()
			.map((host) -> IntStream.range(0, Shards.COUNT)
				.filter((shard) -> host.equals(plan[shard]))
				.map((shard) -> ids.of(shard).size())
				.sum())
			.toList();
	}

	private IdList randomIds(int count) {
		return new IdList(this.random.longs(count).mapToObj(String::valueOf).toList());
	}

	private List<NodeId> randomHosts(int count) {
		return Stream.generate(() -> new NodeId(new NodeAddress("host-" + this.random.nextLong(1L << 60), 7946), 1))
			.limit(count)
			.toList();
	}

	/** Some hosts hold all shards, and some shards have no holder. */
	private NodeId[] randomHolders(List<NodeId> hosts) {
		int holding = 1 + this.random.nextInt(hosts.size());
		NodeId[] holders = new NodeId[Shards.COUNT];
		Arrays.setAll(holders,
				(shard) -> (this.random.nextInt(5) == 0) ? null : hosts.get(this.random.nextInt(holding)));
		return holders;
	}

}
