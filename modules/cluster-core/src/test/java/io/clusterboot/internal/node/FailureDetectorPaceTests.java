package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how often node 1 of six probes the others, and what it does if one is slow. Its
 * neighbours on the first ring are the nodes 2 and 6.
 */
class FailureDetectorPaceTests {

	private static final NodeId ACTIVE = Some.node(2);

	private static final NodeId PASSIVE = Some.node(4);

	private final List<Output> outputs = new ArrayList<>();

	private final Map<NodeId, Integer> probes = new HashMap<>();

	private final Map<NodeId, Long> delays = new HashMap<>();

	private final List<Answer> answers = new ArrayList<>();

	private final Set<NodeId> voters = new HashSet<>();

	private Membership membership;

	private Links links;

	private FailureDetector detector;

	private int dials;

	private long now;

	FailureDetectorPaceTests() {
		start(ClusterSettings.builder().build());
	}

	private void start(ClusterSettings settings) {
		this.membership = SomeMembership.of(settings, this.outputs::add);
		this.links = new Links(this.membership, 1);
		this.membership.update(Some.up(6).live());
		SomeMembership.seenByAll(this.membership);
		for (NodeId peer : Some.nodes(2, 3, 4, 5, 6)) {
			this.links.dial(peer, 0, this.now);
			this.links.onLinkOpened(this.links.to(peer));
		}
		this.detector = new FailureDetector(this.membership, this.links, this.now);
		this.detector.observe(Set.copyOf(Some.nodes(2, 3, 4, 5, 6)), (id) -> false, this.now);
		runFor(70_000);
		this.probes.clear();
		this.dials = 0;
	}

	@Test
	void onlyTheFirstRingIsProbedWithEachBeat() {
		runFor(30_000);
		assertThat(this.probes.get(ACTIVE)).isBetween(28, 32);
		assertThat(this.probes.get(PASSIVE)).isBetween(2, 3);
		assertThat(row().version()).isZero();
	}

	@Test
	void votesReplaceProbes() {
		this.voters.add(ACTIVE);
		runFor(30_000);
		assertThat(this.probes.get(ACTIVE)).isBetween(2, 4);
		this.voters.clear();
		runFor(30_000);
		assertThat(this.probes.get(ACTIVE)).isGreaterThan(30);
		assertThat(row().version()).isZero();
	}

	@Test
	void anOverdueHeartbeatRaisesOneAlertBeforeTheAccusation() {
		silence(ACTIVE);
		runFor(2000);
		assertThat(row().version()).isOne();
		assertThat(row().subjects()).isEmpty();
		runFor(2700);
		assertThat(row().version()).isEqualTo(2);
		assertThat(row().accuses(ACTIVE)).isTrue();
	}

	@Test
	void aNodeThatIsLateItselfRaisesNoEarlyAlert() {
		for (int i = 0; i < 20; i++) {
			this.membership.timing.lateness().add(150, this.now);
		}
		silence(ACTIVE);
		runFor(3000);
		assertThat(row().version()).isZero();
	}

	@Test
	void aPassiveSubjectHasTheAcceptablePauseToAcknowledgeAnAlert() {
		silence(PASSIVE);
		this.detector.onRowsChanged(null, this.now);
		Some.nodes(2, 3, 5, 6).forEach((peer) -> this.detector.onFrame(peer, this.now));
		runFor(2990);
		assertThat(row().subjects()).isEmpty();
		runFor(400);
		assertThat(row().subjects()).containsOnlyKeys(PASSIVE);
	}

	@Test
	void aPassiveSubjectThatWasLateHasLongerUntilTwoObserversAccuseIt() {
		answerAnAlertAfter(1500);

		accuseBy(ACTIVE);
		runFor(4000);
		assertThat(row().subjects()).isEmpty();

		accuseBy(Some.node(6));
		runFor(1100);
		assertThat(row().subjects()).containsOnlyKeys(PASSIVE);
	}

	@Test
	void aLateAnswerAtMostDoublesTheWait() {
		answerAnAlertAfter(2500);

		alertWithoutAnswer();
		runFor(6400);

		assertThat(row().subjects()).containsOnlyKeys(PASSIVE);
	}

	@Test
	void aLateAnswerIsForgottenAfterAMinuteOfPromptOnes() {
		answerAnAlertAfter(1500);
		runFor(75_000);

		alertWithoutAnswer();
		runFor(3400);

		assertThat(row().subjects()).containsOnlyKeys(PASSIVE);
	}

	@Test
	void theFactorStretchesThePause() {
		start(ClusterSettings.builder().timeoutFactor(3).build());
		silence(ACTIVE);
		runFor(9400);
		assertThat(row().subjects()).isEmpty();
		runFor(3500);
		assertThat(row().accuses(ACTIVE)).isTrue();
	}

	@Test
	void answersThatArriveAfterTheNextProbeClearASubject() {
		silence(ACTIVE);
		runFor(4700);
		assertThat(row().accuses(ACTIVE)).isTrue();
		this.delays.put(ACTIVE, 1500L);
		this.detector.onFrame(ACTIVE, this.now);
		runFor(4000);
		assertThat(row().subjects()).isEmpty();
		assertThat(this.dials).isZero();
	}

	@Test
	void eachRepeatedDialToAnAccusedSubjectWaitsLonger() {
		silence(ACTIVE);
		runFor(10_000);
		assertThat(this.dials).isGreaterThan(1);
		runFor(20_000);
		this.dials = 0;
		runFor(20_000);
		assertThat(this.dials).isBetween(1, 3);
	}

	@Test
	void aNewSubjectHasTenSecondsForItsFirstHandshake() {
		observeAnew(ACTIVE);
		runFor(9000);
		assertThat(row().subjects()).isEmpty();
		runFor(2500);
		assertThat(row().accuses(ACTIVE)).isTrue();
	}

	@Test
	void aNewSubjectWhoseFirstDialFailsHasNoFurtherTime() {
		observeAnew(ACTIVE);
		runFor(2000);
		this.links.remove(this.links.to(ACTIVE));
		this.links.dial(ACTIVE, 0, this.now);
		runFor(4500);
		assertThat(row().accuses(ACTIVE)).isTrue();
	}

	private void answerAnAlertAfter(long millis) {
		alertWithoutAnswer();
		runFor(millis);
		this.delays.remove(PASSIVE);
		this.detector.onFrame(PASSIVE, this.now);
	}

	private void accuseBy(NodeId observer) {
		ObservationRow row = this.membership.tables().row(observer).next(Map.of(PASSIVE, Evidence.UNREACHABLE));
		this.membership.merge(new Delta(List.of(), List.of(), 0, List.of(row), List.of()), null);
		alertWithoutAnswer();
	}

	private void alertWithoutAnswer() {
		silence(PASSIVE);
		this.detector.onRowsChanged(null, this.now);
		Some.nodes(2, 3, 5, 6).forEach((peer) -> this.detector.onFrame(peer, this.now));
	}

	private void observeAnew(NodeId peer) {
		Set<NodeId> all = Set.copyOf(this.detector.subjects());
		this.detector.observe(all.stream().filter((id) -> !id.equals(peer)).collect(Collectors.toSet()), (id) -> false,
				this.now);
		silence(peer);
		this.links.remove(this.links.to(peer));
		this.links.dial(peer, 0, this.now);
		this.detector.observe(all, (id) -> false, this.now);
	}

	private void silence(NodeId peer) {
		this.delays.put(peer, Long.MAX_VALUE / 2);
	}

	private ObservationRow row() {
		return this.membership.tables().row(this.membership.self);
	}

	private void runFor(long millis) {
		for (long end = this.now + millis; this.now < end;) {
			this.now += 10;
			if (this.now % 800 == 0) {
				this.voters.forEach((peer) -> {
					this.detector.onFrame(peer, this.now);
					this.detector.onVote(peer, this.now);
				});
			}
			this.detector.onWakeUp(this.now, this.now);
			this.detector.tick(this.now);
			this.outputs.forEach(this::onOutput);
			this.outputs.clear();
			this.answers.removeIf(this::deliver);
		}
	}

	private void onOutput(Output output) {
		if (output instanceof Output.Send send && send.frame() instanceof Frame.Probe probe) {
			NodeId peer = this.links.get(send.link()).peer;
			this.probes.merge(peer, 1, Integer::sum);
			this.answers.add(new Answer(peer, probe.sequence(), this.now + this.delays.getOrDefault(peer, 0L)));
		}
		else if (output instanceof Output.Dial) {
			this.dials++;
		}
	}

	private boolean deliver(Answer answer) {
		if (answer.at() > this.now) {
			return false;
		}
		this.detector.onFrame(answer.peer(), this.now);
		this.detector.onProbeAck(answer.peer(), answer.sequence(), this.now);
		return true;
	}

	private record Answer(NodeId peer, long sequence, long at) {
	}

}
