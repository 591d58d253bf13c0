package io.clusterboot.internal.agreement;

import java.util.List;
import java.util.Set;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TombstoneCollector}.
 */
class TombstoneCollectorTests {

	private static final NodeId GONE = Some.node(9);

	private static final MemberTable MEMBERS = Some.up(3).merge(List.of(), Set.of(GONE), 1).table();

	private final TombstoneCollector collector = new TombstoneCollector();

	@Test
	void aTombstoneIsForgettableAMinuteAfterAllMembersHaveSeenTheRemoval() {
		assertThat(observe(MEMBERS, 1000)).isEmpty();
		assertThat(observe(MEMBERS, 60_999)).isEmpty();
		assertThat(observe(MEMBERS, 61_000)).containsExactly(GONE);
	}

	@Test
	void aTombstoneIsKeptUntilAllMembersHaveSeenTheRemoval() {
		SeenSet allButOne = Some.seen(MEMBERS, 0, 1);
		assertThat(this.collector.observe(MEMBERS, allButOne, 0).tombstones()).isEmpty();
		assertThat(this.collector.observe(MEMBERS, allButOne, 3_600_000).tombstones()).isEmpty();
		assertThat(observe(MEMBERS, 3_600_000)).isEmpty();
		assertThat(observe(MEMBERS, 3_660_000)).containsExactly(GONE);
	}

	@Test
	void aMemberThatJoinedMeanwhileMustHaveSeenTheRemovalToo() {
		observe(MEMBERS, 0);
		MemberTable joined = MEMBERS.merge(List.of(Some.member(4, MemberStatus.JOINING)), List.of(), 0).table();
		assertThat(this.collector.observe(joined, Some.seen(joined, 0, 1, 2), 60_000).tombstones()).isEmpty();
		assertThat(observe(joined, 60_001)).containsExactly(GONE);
	}

	@Test
	void eachTombstoneWaitsItsOwnMinute() {
		observe(MEMBERS, 0);
		MemberTable more = MEMBERS.merge(List.of(), Some.nodes(8), 2).table();
		assertThat(observe(more, 30_000)).isEmpty();
		assertThat(observe(more, 60_000)).containsExactly(GONE);
		assertThat(observe(more.forget(Set.of(GONE)), 90_000)).containsExactly(Some.node(8));
	}

	@Test
	void aTombstoneThatReturnsWaitsAnotherMinute() {
		observe(MEMBERS, 0);
		assertThat(observe(MEMBERS, 60_000)).containsExactly(GONE);
		assertThat(observe(MEMBERS, 70_000)).isEmpty();
		assertThat(observe(MEMBERS, 130_000)).containsExactly(GONE);
	}

	@Test
	void forgettableTombstonesIncludeTheRemovalsCounter() {
		observe(MEMBERS, 0);
		MemberTable more = MEMBERS.merge(List.of(), Some.nodes(8), 2).table();
		assertThat(this.collector.observe(more, SeenSet.complete(more.fingerprint()), 60_000))
			.isEqualTo(new TombstoneCollector.Forgettable(List.of(GONE), 1));
	}

	private List<NodeId> observe(MemberTable members, long now) {
		return this.collector.observe(members, SeenSet.complete(members.fingerprint()), now).tombstones();
	}

}
