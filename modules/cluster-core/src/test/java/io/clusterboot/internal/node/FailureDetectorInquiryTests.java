package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when node 1, which observes node 2, requests indirect probes from three of the
 * nodes 3 to 6, and when it accuses node 2.
 */
class FailureDetectorInquiryTests {

	private static final NodeId SUBJECT = Some.node(2);

	private static final NodeId ORPHAN = Some.node(6);

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(this.outputs::add);

	private final Links links = new Links(this.membership, 1);

	private final Map<Long, NodeId> peers = new HashMap<>();

	private final FailureDetector failureDetector;

	private long now;

	FailureDetectorInquiryTests() {
		this.membership.update(Some.up(6).live());
		this.failureDetector = new FailureDetector(this.membership, this.links, 0);
		for (NodeId peer : Some.nodes(2, 3, 4, 5, 6)) {
			this.links.dial(peer, 0, 0);
			Link link = this.links.to(peer);
			this.links.onLinkOpened(link);
			this.peers.put(link.id, peer);
		}
		this.failureDetector.observe(Set.of(SUBJECT), (id) -> false, 0);
		for (int second = 0; second < 100; second++) {
			runUntil(second * 1000L);
			this.failureDetector.onProbe(SUBJECT, this.now);
		}
	}

	@Test
	void indirectProbesAreRequestedBeforeTheSubjectIsAccused() {
		long asked = waitFor(() -> !requests().isEmpty());
		assertThat(requests()).hasSize(3);
		requests().forEach((request) -> reply(request, Frame.IndirectProbeOutcome.SILENT));
		assertThat(evidence()).isNull();
		long accused = waitFor(() -> evidence() != null);
		assertThat(evidence()).isEqualTo(Evidence.UNREACHABLE);
		assertThat(accused - asked).isEqualTo(700);
		assertThat(accused - 99_000).isBetween(4400L, 4700L);
	}

	@Test
	void aSubjectThatAnswersInTheMeantimeIsNotAccused() {
		waitFor(() -> !requests().isEmpty());
		List<Frame.IndirectProbeRequest> requests = requests();
		this.failureDetector.onFrame(SUBJECT, this.now + 100);
		requests.forEach((request) -> reply(request, Frame.IndirectProbeOutcome.SILENT));
		runUntil(this.now + 3000);
		assertThat(evidence()).isNull();
	}

	@Test
	void aSuccessfulIndirectProbeDoesNotShortenTheInquiry() {
		long asked = waitFor(() -> !requests().isEmpty());
		reply(requests().get(0), Frame.IndirectProbeOutcome.REACHED);
		assertThat(evidence()).isNull();
		assertThat(waitFor(() -> evidence() != null) - asked).isEqualTo(700);
		assertThat(evidence()).isEqualTo(Evidence.LINK);
	}

	@Test
	void refusedConnectionsAreReportedAsACrashWithoutWaitingForSilence() {
		runUntil(this.now + 500);
		askedAfterRefusal();
		requests().forEach((request) -> reply(request, Frame.IndirectProbeOutcome.REFUSED));
		assertThat(evidence()).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void aNodeThatIsLateAllTheTimeStillReportsACrash() {
		this.now += 5000;
		this.failureDetector.onNetworkDelay(5000, this.now);
		assertThat(askedAfterRefusal()).hasSize(3);
		this.now += 1500;
		this.failureDetector.onNetworkDelay(1400, this.now);
		this.failureDetector.tick(this.now);
		assertThat(evidence()).as("the answers may be waiting").isNull();
		requests().forEach((request) -> reply(request, Frame.IndirectProbeOutcome.REFUSED));
		assertThat(evidence()).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void aNodeThatHasStoodStillWaitsOneIntervalBeforeItReportsACrash() {
		long due = this.now + 100;
		this.now += 5000;
		long resumed = this.now;
		this.failureDetector.onWakeUp(this.now, due);
		assertThat(askedAfterRefusal()).isEmpty();
		assertThat(waitFor(() -> !requests().isEmpty()) - resumed).isEqualTo(1000);
	}

	@Test
	void anotherIncarnationAtTheAddressIsReportedAtOnceButNotAsACrash() {
		runUntil(this.now + 500);
		this.failureDetector.onProof(SUBJECT, Evidence.UNREACHABLE, this.now);
		this.failureDetector.tick(this.now);
		requests().forEach((request) -> reply(request, Frame.IndirectProbeOutcome.SILENT));
		assertThat(evidence()).isEqualTo(Evidence.UNREACHABLE);
	}

	@Test
	void anotherMemberReplacesAHelperWhoseLinkBreaks() {
		List<NodeId> asked = askedAfterRefusal();
		assertThat(asked).hasSize(3);
		breakLink(asked.get(0));
		assertThat(asked()).hasSize(4).doesNotHaveDuplicates();
		requests().stream().skip(1).forEach((request) -> reply(request, Frame.IndirectProbeOutcome.REFUSED));
		assertThat(evidence()).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void aHelperWithoutAReplacementCountsAsSilent() {
		List<NodeId> asked = askedAfterRefusal();
		breakLink(asked.get(0));
		breakLink(asked.get(1));
		assertThat(asked()).hasSize(4);
		requests().stream().skip(2).forEach((request) -> reply(request, Frame.IndirectProbeOutcome.REFUSED));
		assertThat(evidence()).isNull();
		long begun = this.now;
		assertThat(waitFor(() -> evidence() != null) - begun).isEqualTo(1000);
	}

	@Test
	void aSubjectThatOthersAccuseIsDialledIfThereIsNoLinkToIt() {
		this.outputs.stream()
			.filter((output) -> output instanceof Output.Send send && send.frame() instanceof Frame.Probe)
			.map((output) -> (Frame.Probe) ((Output.Send) output).frame())
			.forEach((probe) -> this.failureDetector.onProbeAck(SUBJECT, probe.sequence(), this.now));
		this.links.remove(this.links.to(SUBJECT));
		this.outputs.clear();
		this.failureDetector.verify(Set.of(SUBJECT), this.now);
		assertThat(this.outputs).filteredOn(Output.Dial.class::isInstance)
			.singleElement()
			.satisfies((dial) -> assertThat(((Output.Dial) dial).address()).isEqualTo(SUBJECT.address()));
	}

	@Test
	void silentNeighboursAreNotAskedIfOthersAreResponsive() {
		this.failureDetector.observe(Set.of(SUBJECT, Some.node(3), Some.node(4)), (id) -> false, this.now);
		waitFor(() -> !requests().isEmpty());
		assertThat(asked()).containsExactlyInAnyOrder(Some.node(5), Some.node(6));
	}

	@Test
	void silentNeighboursAreAskedIfNoneIsResponsive() {
		this.failureDetector.observe(Set.copyOf(Some.nodes(2, 3, 4, 5, 6)), (id) -> false, this.now);
		waitFor(() -> !requests().isEmpty());
		assertThat(asked()).hasSize(3);
	}

	@Test
	void aNewSubjectWithUnreachableObserversIsInvestigatedAfterASecond() {
		long begun = this.now;
		this.failureDetector.observe(Set.of(SUBJECT, ORPHAN), ORPHAN::equals, begun);
		assertThat(waitFor(() -> !requests().isEmpty()) - begun).isEqualTo(1000);
		assertThat(requests()).hasSize(3).allSatisfy((request) -> assertThat(request.subject()).isEqualTo(ORPHAN));
		requests().forEach((request) -> this.failureDetector.onIndirectProbeReply(receiver(request),
				new Frame.IndirectProbeReply(request.inquiry(), ORPHAN, Frame.IndirectProbeOutcome.SILENT), this.now));
		assertThat(evidence(ORPHAN)).isEqualTo(Evidence.UNREACHABLE);
	}

	@Test
	void aSubjectThatHasAnsweredIsNotInvestigatedWhenItsObserversAreUnreachable() {
		this.failureDetector.observe(Set.of(SUBJECT, ORPHAN), (id) -> false, this.now);
		this.failureDetector.onFrame(ORPHAN, this.now + 10);
		this.failureDetector.observe(Set.of(SUBJECT, ORPHAN), ORPHAN::equals, this.now + 20);
		runUntil(this.now + 1500);
		assertThat(requests()).isEmpty();
	}

	@Test
	void aSubjectThatNeverAnsweredIsInvestigatedWhenItsObserversAreUnreachable() {
		this.failureDetector.observe(Set.of(SUBJECT, ORPHAN), (id) -> false, this.now);
		runUntil(this.now + 500);
		long begun = this.now;
		this.failureDetector.observe(Set.of(SUBJECT, ORPHAN), ORPHAN::equals, begun);
		assertThat(waitFor(() -> !requests().isEmpty()) - begun).isEqualTo(1000);
	}

	@Test
	void aSubjectThatOthersAccuseHasTimeToAnswerEachProbe() {
		answerProbesFor(2000);
		letOthersAccuse();
		answerProbesFor(20_000);
		assertThat(requests()).isEmpty();
	}

	@Test
	void aNodeThatKeepsStallingConfirmsWhatOthersHaveReportedForFiveSeconds() {
		letOthersAccuse();
		this.failureDetector.verify(Set.of(SUBJECT), this.now);
		stall(2);
		assertThat(requests()).isEmpty();
		stall(2);
		assertThat(requests()).hasSize(3);
		assertThat(evidence()).as("the answers may be waiting").isNull();
		requests().forEach((request) -> reply(request, Frame.IndirectProbeOutcome.SILENT));
		assertThat(evidence()).isEqualTo(Evidence.UNREACHABLE);
	}

	@Test
	void aNodeThatKeepsStallingWaitsAnewAfterEachFrameOfTheSubject() {
		letOthersAccuse();
		this.failureDetector.verify(Set.of(SUBJECT), this.now);
		stall(2);
		this.failureDetector.onFrame(SUBJECT, this.now);
		stall(3);
		assertThat(requests()).isEmpty();
		stall(1);
		assertThat(requests()).hasSize(3);
	}

	@Test
	void aNodeThatHearsNothingAfterAPauseConfirmsNoEarlierThanWithoutADispute() {
		letOthersAccuse();
		this.failureDetector.verify(Set.of(SUBJECT), this.now);
		stall(4);
		assertThat(requests()).hasSize(3);
		long resumed = this.now - 200;
		assertThat(waitFor(() -> evidence() != null) - resumed).as("2 s without accusations, and an inquiry")
			.isEqualTo(3000);
	}

	@Test
	void aNodeThatKeepsStallingConfirmsACrash() {
		letOthersAccuse();
		this.failureDetector.verify(Set.of(SUBJECT), this.now);
		this.failureDetector.onProof(SUBJECT, Evidence.CRASHED, this.now);
		stall(3);
		requests().forEach((request) -> reply(request, Frame.IndirectProbeOutcome.REFUSED));
		assertThat(evidence()).isEqualTo(Evidence.CRASHED);
	}

	@Test
	void aNodeThatKeepsStallingConfirmsNothingAfterTheDisputeHasEnded() {
		this.failureDetector.verify(Set.of(SUBJECT), this.now);
		stall(2);
		this.failureDetector.verify(Set.of(), this.now);
		stall(10);
		assertThat(requests()).isEmpty();
	}

	/** Stands still for 2 s and runs for 0.2 s, a number of times. */
	private void stall(int times) {
		for (int i = 0; i < times; i++) {
			long due = this.now;
			this.now += 2000;
			this.failureDetector.onWakeUp(this.now, due);
			runUntil(this.now + 200);
		}
	}

	private void letOthersAccuse() {
		this.membership.merge(
				new Delta(List.of(), List.of(), 0,
						List.of(Some.accuses(Some.node(3), SUBJECT), Some.accuses(Some.node(4), SUBJECT)), List.of()),
				null);
		this.membership.judge.judge(this.membership.tables(), this.membership.overlay(), false, this.now);
		assertThat(this.membership.judge.verdict().unstable()).containsExactly(SUBJECT);
	}

	/** Answers each probe of the subject after 10 ms. */
	private void answerProbesFor(long millis) {
		int answered = 0;
		for (long end = this.now + millis; this.now < end;) {
			runUntil(this.now + 10);
			List<Frame.Probe> probes = this.outputs.stream()
				.filter((output) -> output instanceof Output.Send send && send.frame() instanceof Frame.Probe)
				.map((output) -> (Frame.Probe) ((Output.Send) output).frame())
				.toList();
			probes.subList(answered, probes.size())
				.forEach((probe) -> this.failureDetector.onProbeAck(SUBJECT, probe.sequence(), this.now));
			answered = probes.size();
		}
	}

	private List<NodeId> askedAfterRefusal() {
		this.failureDetector.onProof(SUBJECT, Evidence.CRASHED, this.now);
		this.failureDetector.tick(this.now);
		return asked();
	}

	private void breakLink(NodeId peer) {
		this.links.remove(this.links.to(peer));
		this.failureDetector.onLinkBroken(peer, this.now);
	}

	/** The nodes that were asked, in that order. */
	private List<NodeId> asked() {
		return requests().stream().map(this::receiver).toList();
	}

	private NodeId receiver(Frame.IndirectProbeRequest request) {
		return this.outputs.stream()
			.filter((output) -> output instanceof Output.Send send && send.frame() == request)
			.map((output) -> this.peers.get(((Output.Send) output).link()))
			.findFirst()
			.orElseThrow();
	}

	private void reply(Frame.IndirectProbeRequest request, Frame.IndirectProbeOutcome outcome) {
		this.failureDetector.onIndirectProbeReply(receiver(request),
				new Frame.IndirectProbeReply(request.inquiry(), SUBJECT, outcome), this.now);
	}

	private List<Frame.IndirectProbeRequest> requests() {
		return this.outputs.stream()
			.filter(Output.Send.class::isInstance)
			.map((output) -> ((Output.Send) output).frame())
			.filter(Frame.IndirectProbeRequest.class::isInstance)
			.map(Frame.IndirectProbeRequest.class::cast)
			.toList();
	}

	private Evidence evidence() {
		return evidence(SUBJECT);
	}

	private Evidence evidence(NodeId id) {
		return this.membership.tables().row(this.membership.self).subjects().get(id);
	}

	private long waitFor(BooleanSupplier condition) {
		long limit = this.now + 10_000;
		while (!condition.getAsBoolean()) {
			assertThat(this.now).isLessThan(limit);
			step(limit);
		}
		return this.now;
	}

	private void runUntil(long time) {
		while (this.now < time) {
			step(time);
		}
	}

	private void step(long limit) {
		this.now = Math.min(limit, Math.max(this.now + 1, Math.min(this.failureDetector.deadline(), this.now + 100)));
		this.failureDetector.onWakeUp(this.now, this.now);
		this.failureDetector.tick(this.now);
	}

}
