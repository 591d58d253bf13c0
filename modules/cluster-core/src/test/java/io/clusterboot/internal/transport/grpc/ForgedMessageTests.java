package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests messages that are within all limits but have forged content. A node that accepts
 * them still sends only messages that others can decode, which {@link EmbeddedNode}
 * checks.
 */
class ForgedMessageTests {

	private static final NodeId MEMBER = FrameFuzzTests.NODES.get(1);

	private static final NodeId NEXT_INCARNATION = FrameFuzzTests.NODES.get(3);

	@Test
	void theLargestRemovalsCounterDoesNotOverflow() {
		EmbeddedNode node = new EmbeddedNode(EmbeddedNode.settings());
		EmbeddedNode.InboundLink inbound = member(node);
		Delta forged = new Delta(List.of(), List.of(), Long.MAX_VALUE, List.of(), List.of());
		inbound.receive(new FrameCodec().encode(new Frame.Gossip(1, 0, forged, SeenSet.complete(Fingerprint.ZERO))));
		Response answer = node.ask(join(node, NEXT_INCARNATION));
		assertThat(answer).isInstanceOfSatisfying(Response.Welcome.class, (welcome) -> {
			assertThat(welcome.state().removals()).isEqualTo(Long.MAX_VALUE);
			assertThat(welcome.state().tombstones()).contains(MEMBER);
		});
	}

	@Test
	void aJoinWithTheAddressOfTheContactedNodeIsRejected() {
		EmbeddedNode node = new EmbeddedNode(EmbeddedNode.settings());
		Object before = node.state();
		Response answer = node.ask(join(node, new NodeId(EmbeddedNode.SELF.address(), 99)));
		assertThat(answer).isInstanceOfSatisfying(Response.Rejected.class,
				(rejected) -> assertThat(rejected.reason()).isEqualTo(Rejection.WRONG_ADDRESS));
		assertThat(node.state()).isEqualTo(before);
		assertThat(node.hasEnded()).isFalse();
	}

	@Test
	void aJoinForAnotherIncarnationOrAnotherClusterIsRejected() {
		EmbeddedNode node = new EmbeddedNode(EmbeddedNode.settings());
		NodeId before = new NodeId(EmbeddedNode.SELF.address(), 1);
		assertThat(node.ask(join(node.clusterId, before, MEMBER))).isInstanceOfSatisfying(Response.Rejected.class,
				(rejected) -> assertThat(rejected.reason()).isEqualTo(Rejection.WRONG_INCARNATION));
		assertThat(node.ask(join(new ClusterId(5, 5), EmbeddedNode.SELF, MEMBER)))
			.isInstanceOf(Response.Rejected.class);
		assertThat(node.protocol.snapshot(1).members()).hasSize(1);
	}

	@Test
	void aRejectionWithTheMaximumFloorDoesNotChangeTheIncarnation() {
		EmbeddedNode node = new EmbeddedNode(looking());
		assertThat(node.answer(CallCodec.encode(
				new Response.Clustered(new GroupSummary(node.clusterId, true, true, 1, MEMBER), MEMBER, false), null)))
			.isTrue();
		assertThat(node
			.answer(CallCodec.encode(new Response.Rejected(Rejection.STALE_INCARNATION, "a\nb", Long.MAX_VALUE), null)))
			.isTrue();
		assertThat(node.protocol.self()).isEqualTo(EmbeddedNode.SELF);
	}

	private static EmbeddedNode.InboundLink member(EmbeddedNode node) {
		assertThat(node.ask(join(node, MEMBER))).isInstanceOf(Response.Welcome.class);
		EmbeddedNode.InboundLink inbound = node.open();
		inbound.receive(new FrameCodec().encode(new Frame.Hello(greeting(MEMBER), node.clusterId, EmbeddedNode.SELF)));
		assertThat(inbound.isAccepted()).isTrue();
		return inbound;
	}

	/** The settings of a node that waits for another seed node. */
	private static ClusterSettings looking() {
		return EmbeddedNode.settings()
			.toBuilder()
			.seedNodes(List.of(EmbeddedNode.SELF.address(), MEMBER.address()))
			.build();
	}

	private static byte[] join(EmbeddedNode node, NodeId id) {
		return join(node.clusterId, EmbeddedNode.SELF, id);
	}

	private static byte[] join(ClusterId clusterId, NodeId contact, NodeId id) {
		return CallCodec.encode(new Request.Join(greeting(id), clusterId, contact, new TreeSet<>(), "1.0", Map.of(),
				EmbeddedNode.settings().groupSettings()), null);
	}

	private static Greeting greeting(NodeId id) {
		return Greeting.of(EmbeddedNode.settings().name(), id);
	}

}
