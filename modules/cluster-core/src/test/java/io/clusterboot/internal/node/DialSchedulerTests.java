package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DialScheduler}.
 */
class DialSchedulerTests {

	private final DialScheduler dials = new DialScheduler();

	private final List<Link> links = new ArrayList<>();

	@Test
	void eightPeersAreDialledAtOnceWhileTheOverlayIsStable() {
		plan(20, 1000);
		assertThat(due(999)).isEmpty();
		assertThat(deadline(999)).isEqualTo(1000);
		assertThat(due(1000)).hasSize(8);
	}

	@Test
	void aPendingDialDelaysFurtherDialsForUpToOneSecond() {
		plan(20, 1000);
		IntStream.range(100, 108).forEach((number) -> link(number, false, 1000));
		assertThat(due(1999)).isEmpty();
		assertThat(deadline(1999)).isEqualTo(2000);
		assertThat(due(2000)).hasSize(8);
	}

	@Test
	void aNodeWithThreeLinksPostponesDialsWhileTheOverlayChanges() {
		IntStream.range(100, 103).forEach((number) -> link(number, true, 900));
		plan(5, 1000);
		this.dials.onOverlayChanged(10, 900);
		this.dials.onOverlayChanged(10, 1000);
		assertThat(due(1000)).isEmpty();
		assertThat(deadline(1000)).isEqualTo(1200);
		assertThat(due(1200)).hasSize(5);
	}

	@Test
	void aNodeWithTwoLinksDialsAtOnceWhileTheOverlayChanges() {
		IntStream.range(100, 102).forEach((number) -> link(number, true, 900));
		plan(5, 1000);
		this.dials.onOverlayChanged(10, 900);
		this.dials.onOverlayChanged(10, 1000);
		assertThat(due(1000)).hasSize(5);
	}

	@Test
	void aSingleChangeOfTheOverlayDelaysNoDial() {
		IntStream.range(100, 103).forEach((number) -> link(number, true, 900));
		plan(1, 1000);
		this.dials.onOverlayChanged(10, 0);
		this.dials.onOverlayChanged(10, 1000);
		assertThat(due(1000)).hasSize(1);
	}

	@Test
	void aNodeWithFewNeighboursDialsAtOnceWhileTheOverlayChanges() {
		IntStream.range(100, 103).forEach((number) -> link(number, true, 900));
		plan(2, 1000);
		this.dials.onOverlayChanged(4, 900);
		this.dials.onOverlayChanged(5, 1000);
		assertThat(due(1000)).hasSize(2);
	}

	@Test
	void noDialIsPostponedByMoreThanASecond() {
		IntStream.range(100, 103).forEach((number) -> link(number, true, 900));
		plan(1, 1000);
		this.dials.onOverlayChanged(10, 900);
		for (long now = 1000; now < 2000; now += 100) {
			this.dials.onOverlayChanged(10, now);
			assertThat(due(now)).isEmpty();
		}
		this.dials.onOverlayChanged(10, 2000);
		assertThat(due(2000)).hasSize(1);
	}

	@Test
	void theLongestWaitingPeerIsDialledFirst() {
		this.dials.plan(Some.node(1), 1000);
		this.dials.plan(Some.node(2), 500);
		assertThat(due(1000)).containsExactly(Some.node(2), Some.node(1));
	}

	@Test
	void aDelayedNodeWaitsLongerForInboundLinks() {
		this.dials.plan(Some.node(1), 3000);
		this.dials.postpone(400);
		assertThat(due(3399)).isEmpty();
		assertThat(due(3400)).hasSize(1);
	}

	private List<NodeId> due(long now) {
		return this.dials.dueDials(this.links, open(), now);
	}

	private long deadline(long now) {
		return this.dials.deadline(this.links, open(), now);
	}

	private int open() {
		return (int) this.links.stream().filter((link) -> link.open).count();
	}

	private void plan(int count, long at) {
		IntStream.rangeClosed(1, count).forEach((number) -> this.dials.plan(Some.node(number), at));
	}

	private void link(int number, boolean open, long createdAt) {
		NodeId peer = Some.node(number);
		Link link = new Link(number, peer, true, createdAt);
		link.open = open;
		this.links.add(link);
	}

}
