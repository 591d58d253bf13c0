package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when node 1 dials its subject node 2 again, and when it probes node 2 after its
 * return.
 */
class LinksTests {

	private static final NodeId PEER = Some.node(2);

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(this.outputs::add);

	private final Links links = new Links(this.membership, 1);

	@Test
	void aDialThatTimedOutIsRepeatedAlmostAtOnce() {
		assertThat(dialledAgain(Disconnect.UNREACHABLE, 2000)).isEqualTo(2050);
	}

	@Test
	void aDialThatFailedIsRepeatedAfterOneSecond() {
		assertThat(dialledAgain(Disconnect.UNREACHABLE, 0)).isEqualTo(1000);
		assertThat(dialledAgain(Disconnect.REFUSED, 0)).isEqualTo(1000);
		assertThat(dialledAgain(Disconnect.SECURITY, 700)).isEqualTo(1700);
	}

	@Test
	void manyPeersThatRefuseAreDialledInTurns() {
		Set<NodeId> crashed = Set.copyOf(Some.nodes(2, 3, 4, 5, 6, 7, 8, 9));
		this.links.setWanted(crashed, Set.of(), 0);
		this.links.tick(0);
		for (Link link : this.links.all()) {
			this.links.remove(link);
			this.links.retry(link, Disconnect.REFUSED, false, 0);
		}
		assertThat(this.links.deadline()).isEqualTo(4000);
	}

	@Test
	void aPeerThatResetOrClosedTheLinkIsDialledSooner() {
		assertThat(dialledAgain(Disconnect.RESET, 10)).isEqualTo(60);
		assertThat(dialledAgain(Disconnect.CLOSED, 10)).isEqualTo(310);
	}

	@Test
	void aSilentMemberThatReturnsIsProbedAtOnce() {
		this.membership.update(Some.up(2).live());
		FailureDetector failureDetector = new FailureDetector(this.membership, this.links, 0);
		this.links.setWanted(Set.of(PEER), Set.of(), 0);
		this.links.dial(PEER, 0, 0);
		Link link = this.links.to(PEER);
		assertThat(link).isNotNull();
		this.links.onLinkOpened(link);
		failureDetector.observe(Set.of(PEER), (id) -> false, 0);
		long now = 0;
		while (!failureDetector.isCutOff()) {
			now = Math.max(now + 1, Math.min(failureDetector.deadline(), now + 100));
			failureDetector.onWakeUp(now, now);
			failureDetector.tick(now);
			assertThat(now).isLessThan(20_000);
		}
		now += 1500;
		failureDetector.onWakeUp(now, now);
		failureDetector.tick(now);
		this.links.dial(PEER, now, now);
		this.links.onLinkOpened(this.links.to(PEER));
		this.outputs.clear();
		failureDetector.onFrame(PEER, now + 1);
		failureDetector.tick(now + 1);
		assertThat(this.outputs).hasSize(1)
			.first()
			.isInstanceOfSatisfying(Output.Send.class,
					(send) -> assertThat(send.frame()).isInstanceOf(Frame.Probe.class));
	}

	/** The time at which node 2 is dialled again after a dial at 0 that failed. */
	private long dialledAgain(Disconnect reason, long failedAt) {
		Links links = new Links(this.membership, 1);
		links.setWanted(Set.of(PEER), Set.of(), 0);
		links.dial(PEER, 0, 0);
		Link link = links.to(PEER);
		assertThat(link).isNotNull();
		links.remove(link);
		links.retry(link, reason, false, failedAt);
		links.tick(failedAt);
		assertThat(links.to(PEER)).isNull();
		long due = links.deadline();
		links.tick(due);
		assertThat(links.to(PEER)).isNotNull();
		return due;
	}

}
