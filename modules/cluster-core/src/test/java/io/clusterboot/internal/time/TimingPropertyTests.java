package io.clusterboot.internal.time;

import java.time.Duration;
import java.util.List;

import io.clusterboot.internal.Validity;
import io.clusterboot.internal.detection.PhiAccrual;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.FailureDetectorSettings;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the orders between the times of a node, for each factor and degree of lateness.
 */
class TimingPropertyTests {

	private static final int MAX = Validity.MAX_FACTOR;

	@Property
	void leasesHaveTheValuesOfTheReleasesHoweverLateTheNodeIs(@ForAll("nodes") Node node) {
		LeaseTimes leases = node.timing().leases();
		long factor = node.factor();

		assertThat(List.of(leases.validity(), leases.bound(), leases.interruptionDelay(), leases.gracePeriod(),
				leases.end(), leases.witness()))
			.containsExactly(factor * 2500, factor * 2550, factor * 3500, factor * 5000, factor * 7650,
					factor * 10_000);
	}

	@Property
	void workEndsBeforeANodeWithAtLeastItsFactorStopsWaiting(@ForAll @IntRange(min = 1, max = MAX) int one,
			@ForAll @IntRange(min = 1, max = MAX) int other) {
		LeaseTimes granted = new LeaseTimes(Math.min(one, other));
		LeaseTimes awaited = new LeaseTimes(Math.max(one, other));

		assertRising(granted.validity(), awaited.bound());
		assertRising(granted.validity() + granted.interruptionDelay(), granted.validity() + granted.gracePeriod(),
				awaited.end());
	}

	@Property
	void aLeaseOutlastsTheLossOfARenewal(@ForAll("nodes") Node node) {
		LeaseTimes leases = node.timing().leases();

		assertRising(2 * LeaseTimes.RENEWAL_MS, 2 * LeaseTimes.IDLE_RENEWAL_MS, leases.validity());
		assertRising(leases.validity(), leases.witnessOverdue(), 2 * leases.witnessOverdue() + leases.validity(),
				leases.witness());
	}

	@Property
	void aNewLeaderComesBeforeWorkIsInterruptedAndGrantsBeforeCallersGiveUp(@ForAll("nodes") Node node) {
		LeaseTimes leases = node.timing().leases();

		assertRising(LeaseTimes.RENEWAL_MS + leases.bound(), leases.validity() + leases.interruptionDelay());
		assertRising(leases.bound() + leases.end(), leases.failover());
	}

	@Property
	void aHelperAnswersBeforeItsObserverGivesUpAndKeepsItsLinkUntilThen(@ForAll("nodes") Node node) {
		Timing timing = node.timing();

		Timing observer = new Node(node.factor(), 0, node.detector()).timing();
		assertRising(observer.of(PeerWait.PROBE), timing.onBehalf(PeerWait.INDIRECT_PROBE),
				observer.of(PeerWait.INQUIRY), timing.of(PeerWait.CALL), timing.of(PeerWait.DIAL),
				timing.of(PeerWait.NEWS));
	}

	@Property
	void theLeaderWaitsUntilTheObserversHaveSettledADispute(@ForAll("nodes") Node node) {
		Timing timing = node.timing();

		assertRising(timing.of(PeerWait.PROBE) + timing.of(PeerWait.INQUIRY) + timing.of(PeerWait.NEWS),
				timing.of(PeerWait.AGREEMENT));
	}

	@Property
	void aConnectionOutlivesTheStreamsThatWaitForIt(@ForAll("nodes") Node node) {
		Timing timing = node.timing();

		assertRising(timing.of(PeerWait.CALL), timing.of(PeerWait.HANDSHAKE), timing.of(PeerWait.LINK),
				timing.of(PeerWait.CONNECTION), timing.of(PeerWait.SLOW_CONNECTION));
	}

	@Property
	void aFrozenMemberIsSuspectedBeforeItsConnectionIsClosed(@ForAll("nodes") Node node) {
		Timing timing = node.timing();

		assertRising(node.suspicion() + timing.of(PeerWait.INQUIRY), timing.brokenConnection());
	}

	@Property
	void aPauseThatAnOwnerSurvivesClosesNoConnection(@ForAll("nodes") Node node) {
		LeaseTimes leases = node.timing().leases();

		assertRising(leases.validity() + leases.interruptionDelay(), node.timing().brokenConnection());
	}

	@Property
	void withTheDefaultPauseASplitIsNoticedBeforeATieIsBrokenAndANewSubjectHasLonger(@ForAll("nodes") Node any) {
		Node node = new Node(any.factor(), any.delays(), FailureDetectorSettings.DEFAULT);
		Timing timing = node.timing();

		assertRising(node.suspicion() + timing.of(PeerWait.NEWS), timing.of(PeerWait.ELECTION));
		assertRising(node.suspicion(), timing.of(PeerWait.LINK));
	}

	@Property
	void aSplitIsReportedAfterTheDetectionAndBeforeTheDoubtEnds(@ForAll @IntRange(min = 1, max = MAX) int factor) {
		Node node = new Node(factor, 0, FailureDetectorSettings.DEFAULT);
		OutsiderTimes times = node.timing().outsiders();

		assertRising(times.callMs(), node.suspicion(), times.meetMs(), times.startMs(), times.doubtMs());
		// the old connection is given up, and the next one proves to be mute
		assertRising(node.timing().of(PeerWait.NEWS) + node.timing().of(PeerWait.HANDSHAKE)
				+ node.timing().of(PeerWait.CALL), times.meetMs());
		assertRising(times.callMs(), times.holderMs(), times.answersMs(), times.formationMs(), times.startMs());
	}

	@Property
	void eachWaitGrowsWithTheFactorAndAtMostTriplesWithLateness(@ForAll("nodes") Node node, @ForAll PeerWait wait) {
		long configured = node.factor() * wait.baseMs();

		assertThat(node.timing().of(wait)).isEqualTo(configured + configured * Math.min(node.delays(), 12) / 6);
		assertThat(node.timing().longest(wait)).isEqualTo(3 * configured);
	}

	@Property
	void allMembersTogetherActAtMostFiftyTimesInARound(@ForAll Pacing step,
			@ForAll @IntRange(min = 1, max = 1000) int members) {
		assertThat(step.among(1)).isEqualTo(step.ms());
		assertThat(members * Pacing.ROUND.ms()).isLessThanOrEqualTo(50 * step.among(members));
	}

	private static void assertRising(long... times) {
		assertThat(times).isSorted().doesNotHaveDuplicates();
	}

	/** So few that jqwik tries all of them. */
	@Provide
	Arbitrary<Node> nodes() {
		return Combinators
			.combine(Arbitraries.integers().between(1, MAX), Arbitraries.of(0, 1, 6, 20),
					Arbitraries.of(3, 30)
						.map((seconds) -> FailureDetectorSettings.builder()
							.acceptablePause(Duration.ofSeconds(seconds))
							.build()))
			.as(Node::new);
	}

	/** A node that has just been late by half a second a number of times. */
	record Node(int factor, int delays, FailureDetectorSettings detector) {

		Timing timing() {
			Timing timing = new Timing(
					ClusterSettings.builder().timeoutFactor(this.factor).failureDetector(this.detector).build());
			for (int delay = 0; delay < this.delays; delay++) {
				timing.lateness().add(500, 0);
			}
			return timing;
		}

		long suspicion() {
			return new PhiAccrual(this.detector, 0)
				.suspicionAt(timing().stretch(this.detector.acceptablePause().toMillis()));
		}

	}

}
