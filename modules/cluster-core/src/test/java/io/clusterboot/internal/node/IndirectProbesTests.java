package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which of 60 members {@link IndirectProbes} asks.
 */
class IndirectProbesTests {

	private static final NodeId SUSPECT = Some.node(2);

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(this.outputs::add);

	private final Links links = new Links(this.membership, 1);

	private final Set<NodeId> observers;

	IndirectProbesTests() {
		this.membership.update(Some.up(60).live());
		this.observers = this.membership.overlay().observersOf(this.membership.get(SUSPECT));
		this.membership.live()
			.stream()
			.map(MemberRecord::id)
			.filter((id) -> !this.observers.contains(id) && !id.equals(this.membership.self))
			.forEach(this::open);
	}

	@Test
	void asksOnlyMembersThatHaveALinkToTheSuspect() {
		List<NodeId> linked = this.observers.stream()
			.filter((id) -> !id.equals(this.membership.self))
			.limit(2)
			.toList();
		linked.forEach(this::open);
		assertThat(asked()).containsExactlyInAnyOrderElementsOf(linked);
	}

	@Test
	void asksOneOtherMemberIfNoneHasALink() {
		assertThat(asked()).hasSize(1);
	}

	private void open(NodeId peer) {
		this.links.dial(peer, 0, 0);
		this.links.onLinkOpened(this.links.to(peer));
	}

	private List<NodeId> asked() {
		new IndirectProbes(this.membership, this.links, Map.of()).open(SUSPECT, false, 0);
		return this.outputs.stream()
			.filter((output) -> output instanceof Output.Send send
					&& send.frame() instanceof Frame.IndirectProbeRequest)
			.map((output) -> this.links.get(((Output.Send) output).link()).peer)
			.toList();
	}

}
