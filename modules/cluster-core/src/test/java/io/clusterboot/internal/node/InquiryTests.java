package io.clusterboot.internal.node;

import java.util.List;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link IndirectProbes.Inquiry}.
 */
class InquiryTests {

	private static final List<NodeId> ASKED = Some.nodes(1, 2, 3);

	@Test
	void aSuccessfulIndirectProbeIsEvidenceOfABadLink() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, false, 1000);
		inquiry.onFailed(Some.node(1), false);
		assertThat(inquiry.finding(0)).isNull();
		inquiry.onReached(Some.node(2));
		assertThat(inquiry.finding(0)).isEqualTo(Evidence.LINK);
		assertThat(inquiry.isUnanswered()).isFalse();
	}

	@Test
	void aSuccessfulIndirectProbeOutweighsEvidenceOfACrash() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, true, 1000);
		inquiry.onFailed(Some.node(1), true);
		inquiry.onReached(Some.node(2));
		assertThat(inquiry.finding(0)).isEqualTo(Evidence.LINK);
	}

	@Test
	void aSubstituteReplacesOnlyAHelperThatHasNotAnswered() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, true, 1000);
		inquiry.onFailed(Some.node(1), false);
		inquiry.askInstead(Some.node(1), Some.node(4));
		inquiry.askInstead(Some.node(2), Some.node(5));
		assertThat(inquiry.isWaitingFor(Some.node(2))).isFalse();
		assertThat(inquiry.isWaitingFor(Some.node(4))).isFalse();
		assertThat(inquiry.isWaitingFor(Some.node(5))).isTrue();
		inquiry.onFailed(Some.node(3), false);
		assertThat(inquiry.finding(0)).isNull();
		inquiry.onFailed(Some.node(5), false);
		assertThat(inquiry.finding(0)).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void anInquiryWithoutSuccessLeadsToAnAccusation() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, false, 1000);
		ASKED.forEach((id) -> inquiry.onFailed(id, false));
		assertThat(inquiry.finding(0)).isEqualTo(Evidence.UNREACHABLE);
	}

	@Test
	void aRefusedConnectionOfAnyNodeIsEvidenceOfACrash() {
		IndirectProbes.Inquiry own = new IndirectProbes.Inquiry(ASKED, true, 1000);
		ASKED.forEach((id) -> own.onFailed(id, false));
		assertThat(own.finding(0)).isEqualTo(Evidence.CRASHED);
		IndirectProbes.Inquiry theirs = new IndirectProbes.Inquiry(ASKED, false, 1000);
		theirs.onFailed(Some.node(1), false);
		theirs.onFailed(Some.node(2), true);
		theirs.onFailed(Some.node(3), false);
		assertThat(theirs.finding(0)).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void aMissingAnswerCountsAsAFailureAfterTheDeadline() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, false, 1000);
		inquiry.onFailed(Some.node(1), false);
		assertThat(inquiry.finding(999)).isNull();
		assertThat(inquiry.finding(1000)).isEqualTo(Evidence.UNREACHABLE);
		assertThat(inquiry.isUnanswered()).isFalse();
	}

	@Test
	void anInquiryIsUnansweredUntilTheFirstAnswer() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, false, 1000);
		assertThat(inquiry.isUnanswered()).isTrue();
		inquiry.onFailed(Some.node(3), false);
		assertThat(inquiry.isUnanswered()).isFalse();
	}

	@Test
	void anInquiryWithoutHelpersHasAFindingAtOnce() {
		IndirectProbes.Inquiry silent = new IndirectProbes.Inquiry(List.of(), false, 1000);
		assertThat(silent.finding(0)).isEqualTo(Evidence.UNREACHABLE);
		assertThat(silent.isUnanswered()).isFalse();
		assertThat(new IndirectProbes.Inquiry(List.of(), true, 1000).finding(0)).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void unexpectedAndRepeatedAnswersAreIgnored() {
		IndirectProbes.Inquiry inquiry = new IndirectProbes.Inquiry(ASKED, false, 1000);
		inquiry.onReached(Some.node(7));
		inquiry.onFailed(Some.node(7), true);
		assertThat(inquiry.isUnanswered()).isTrue();
		inquiry.onFailed(Some.node(1), false);
		inquiry.onReached(Some.node(1));
		inquiry.onFailed(Some.node(1), true);
		assertThat(inquiry.finding(999)).isNull();
		assertThat(inquiry.finding(1000)).isEqualTo(Evidence.UNREACHABLE);
	}

}
