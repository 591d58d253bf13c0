package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link IndirectProbeResponder}.
 */
class IndirectProbeResponderTests {

	private static final NodeId OBSERVER = Some.node(2);

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(this.outputs::add);

	private final Links links = new Links(this.membership, 1);

	private final IndirectProbeResponder responder = new IndirectProbeResponder(this.membership, this.links,
			new FailureDetector(this.membership, this.links, 0));

	@Test
	void repliesThatItCannotReachARemovedMember() {
		assertThat(replies(Some.node(3))).containsExactly(Frame.IndirectProbeOutcome.SILENT);
	}

	@Test
	void doesNotReplyAboutMemberThatItDoesNotKnowYet() {
		assertThat(replies(Some.node(9))).isEmpty();
	}

	private List<Frame.IndirectProbeOutcome> replies(NodeId subject) {
		this.membership.update(Some.up(3).live());
		this.membership.merge(new Delta(List.of(), Some.nodes(3), 1, List.of(), List.of()), null);
		this.links.dial(OBSERVER, 0, 0);
		Link link = this.links.to(OBSERVER);
		this.links.onLinkOpened(link);
		this.responder.onRequest(link, new Frame.IndirectProbeRequest(1, subject), 0);
		this.responder.tick(10_000);
		return this.outputs.stream()
			.filter((output) -> output instanceof Output.Send send && send.frame() instanceof Frame.IndirectProbeReply)
			.map((output) -> ((Frame.IndirectProbeReply) ((Output.Send) output).frame()).outcome())
			.toList();
	}

}
