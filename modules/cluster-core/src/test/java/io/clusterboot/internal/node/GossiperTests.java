package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

import io.clusterboot.MemberLoad;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Gossiper}: what node 1 sends to node 2, and when.
 */
class GossiperTests {

	private static final NodeId PEER = Some.node(2);

	private static final NodeId REPORTER = Some.node(3);

	private static final MemberLoad LOAD = new MemberLoad(1, 1, 1, 1);

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(this.outputs::add);

	private final Links links = new Links(this.membership, 1);

	private boolean late;

	private final Gossiper gossiper = new Gossiper(this.membership, this.links, (millis) -> this.late ? 2 * millis : 0);

	@Test
	void aNewLinkSendsTheSeenSetWithoutAnyChange() {
		this.membership.update(Some.up(2).live());
		Link link = open();
		flush();
		assertThat(gossip()).singleElement().satisfies((frame) -> {
			assertThat(frame.delta().members()).isEmpty();
			assertThat(frame.seen().covers(this.membership.seen())).isTrue();
		});
		assertThat(link.outbox.owesAcknowledgement()).isFalse();
	}

	@Test
	void aNewLinkSendsNothingWhenAllMembersHaveSeenTheState() {
		this.membership.update(Some.up(2).live());
		this.membership.mergeSeen(SeenSet.single(this.membership.tables().members().fingerprint(), 2, 1));
		assertThat(this.membership.seen().isComplete()).isTrue();
		open();
		flush();
		assertThat(gossip()).isEmpty();
	}

	@Test
	void aNewLoadWaitsForOthers() {
		Link link = openInClusterOfFifty();
		changeData(NodeData::withLoad, LOAD, 100);
		assertThat(this.gossiper.deadline()).isEqualTo(2100);
		changeData(NodeData::withLoad, new MemberLoad(2, 2, 2, 2), 1500);
		this.gossiper.flush(2100);
		assertThat(gossip()).singleElement().satisfies((frame) -> assertThat(frame.delta().data()).hasSize(1));
		this.gossiper.onGossipAck(link, 1, 2101);
		assertThat(this.gossiper.deadline()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void aLoadThatThePeerHasSentIsOnlyAcknowledged() {
		Link link = openInClusterOfFifty();
		changeData(NodeData::withLoad, LOAD, 100);
		Delta same = data(this.membership.tables().data(REPORTER));
		this.gossiper.onGossip(link, new Frame.Gossip(1, 0, same, this.membership.seen()), 200);
		flush();
		assertThat(this.outputs).last().isEqualTo(new Output.Send(link.id, new Frame.GossipAck(1)));
		assertThat(this.gossiper.deadline()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void newMetadataDoesNotWait() {
		openInClusterOfFifty();
		changeData(NodeData::withMetadata, Map.of("zone", "a"), 100);
		assertThat(this.gossiper.deadline()).isEqualTo(100);
	}

	@Test
	void aLateNodeCollectsChangesForLongerUnlessARowHasChanged() {
		Link link = openInClusterOfFifty();
		this.late = true;
		changeData(NodeData::withMetadata, Map.of("zone", "a"), 100);
		this.gossiper.flush(100);
		this.gossiper.onGossipAck(link, 1, 101);
		changeData(NodeData::withMetadata, Map.of("zone", "b"), 102);
		assertThat(this.gossiper.deadline()).isEqualTo(1125);
		this.gossiper.onTablesChanged(new Tables.Changes(Set.of(), Set.of(), Set.of(REPORTER), Set.of(), false), null,
				103);
		assertThat(this.gossiper.deadline()).isEqualTo(125);
	}

	private Link openInClusterOfFifty() {
		this.membership.update(Some.up(50).live());
		SomeMembership.seenByAll(this.membership);
		this.membership.merge(data(NodeData.of(REPORTER, 1, Map.of())), null);
		this.gossiper.onTablesChanged(Tables.Changes.NONE, null, 0);
		return open();
	}

	private <V> void changeData(BiFunction<NodeData, V, NodeData> change, V value, long now) {
		this.membership.merge(data(change.apply(this.membership.tables().data(REPORTER), value)), null);
		this.gossiper.onTablesChanged(new Tables.Changes(Set.of(), Set.of(), Set.of(), Set.of(REPORTER), false), null,
				now);
	}

	private static Delta data(NodeData data) {
		return new Delta(List.of(), List.of(), 0, List.of(), List.of(data));
	}

	private Link open() {
		this.links.dial(PEER, 0, 0);
		Link link = this.links.to(PEER);
		assertThat(link).isNotNull();
		this.links.onLinkOpened(link);
		this.gossiper.onLinkOpened(link, 0);
		return link;
	}

	private void flush() {
		long due = this.gossiper.deadline();
		this.gossiper.flush((due != Long.MAX_VALUE) ? due : 1000);
	}

	private List<Frame.Gossip> gossip() {
		return this.outputs.stream()
			.filter(Output.Send.class::isInstance)
			.map((output) -> ((Output.Send) output).frame())
			.filter(Frame.Gossip.class::isInstance)
			.map(Frame.Gossip.class::cast)
			.toList();
	}

}
