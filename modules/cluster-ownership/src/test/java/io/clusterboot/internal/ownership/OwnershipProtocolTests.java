package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipPosition;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.time.LeaseTimes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the rules of {@link Session} and {@link Coordinator}. Each rule has a test that
 * fails without it.
 */
class OwnershipProtocolTests {

	private static final ClaimKind LOCK = ClaimKind.LOCK;

	private static final ClaimKind SINGLETON = ClaimKind.SINGLETON;

	private final Processes processes = new Processes(3);

	@Test
	void aKeyHasOneOwnerAndGoesToTheNextOneWhenItIsReleased() {
		long first = this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		assertThat(this.processes.get(2).token(first)).isPositive();
		this.processes.pass(60_000);
		assertThat(this.processes.get(3).token(second)).isZero();
		this.processes.get(2).release(first);
		assertThat(this.processes.get(3).token(second)).isGreaterThan(this.processes.get(2).token(first));
	}

	@Test
	void aNewLeaderPassesOnAnInheritedCheckpointUnlessALaterOneIsKnown() {
		this.processes.lead(0);
		Checkpoint later = new Checkpoint(7, 3, "not started");
		for (int number : List.of(2, 3)) {
			this.processes.get(number).session.claim(SINGLETON, "job",
					(number == 2) ? new Checkpoint(7, 2, "started") : later, false, this.processes.now);
		}
		this.processes.lead(1);
		this.processes.pass(2 * LeaseTimes.PLAIN.end());
		assertThat(this.processes.get(2).outputs).filteredOn(SessionOutput.Granted.class::isInstance)
			.map(SessionOutput.Granted.class::cast)
			.singleElement()
			.satisfies((granted) -> {
				assertThat(granted.checkpoint()).isEqualTo(later);
				assertThat(granted.released()).as("the former owner lost the key").isFalse();
			});
	}

	@Test
	void aLockMayHaveTheNameOfASingleton() {
		long singleton = this.processes.get(2).claim(SINGLETON, "report");
		long lock = this.processes.get(2).claim(LOCK, "report");
		assertThat(this.processes.get(2).token(lock)).isGreaterThan(this.processes.get(2).token(singleton));
	}

	@Test
	void anOwnerStartsNoWorkWithoutAnAnswerAndGivesUpTheKeyBeforeAnotherProcessHasIt() {
		long first = this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.silent.add(2);
		this.processes.pass(LeaseTimes.VALIDITY_MS);
		assertThat(this.processes.get(2).isValid()).isFalse();
		assertThat(this.processes.get(2).hasLost(first)).isFalse();
		this.processes.pass(LeaseTimes.INTERRUPTION_DELAY_MS);
		assertThat(this.processes.get(2).hasLost(first)).isTrue();
		assertThat(this.processes.get(3).token(second)).isZero();
		this.processes.pass(LeaseTimes.STOP_TIMEOUT_MS - 10);
		assertThat(this.processes.get(3).token(second)).isZero();
		this.processes.pass(500);
		assertThat(this.processes.get(3).token(second)).isPositive();
	}

	@Test
	void anOwnerKeepsItsKeyWhenTheLeaderChanges() {
		long first = this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.lead(0);
		this.processes.pass(2000);
		this.processes.lead(3);
		this.processes.pass(60_000);
		assertThat(this.processes.get(2).isValid()).isTrue();
		assertThat(this.processes.get(2).hasLost(first)).isFalse();
		assertThat(this.processes.get(3).token(second)).isZero();
	}

	@Test
	void aNewLeaderKnowsWhetherClaimsWaitForFormerOwners() {
		this.processes.get(1).claim(SINGLETON, "job");
		this.processes.kill(1);
		this.processes.lead(2);
		Coordinator leader = this.processes.get(2).coordinator;
		assertThat(leader.awaitsFormerOwners(this.processes.now)).as("without a claim").isFalse();
		long claim = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.pass(LeaseTimes.PLAIN.end() - 100);
		assertThat(leader.awaitsFormerOwners(this.processes.now)).isTrue();
		this.processes.pass(200);
		assertThat(leader.awaitsFormerOwners(this.processes.now)).isFalse();
		assertThat(this.processes.get(3).token(claim)).isPositive();
	}

	@Test
	void anOwnerTurnsToANewLeaderEvenIfItsFirstReportIsLost() {
		long claim = this.processes.get(2).claim(SINGLETON, "job");
		this.processes.hold();
		this.processes.lead(3);
		this.processes.held.clear();
		this.processes.deliver();
		long checkpoint = this.processes.get(2).session.record(claim, "02:00", this.processes.now);
		this.processes.exchange();
		assertThat(this.processes.get(2).outputs).contains(new SessionOutput.BackedUp(claim, checkpoint));
	}

	@Test
	void aNewLeaderWaitsForAProcessThatMayOwnTheKey() {
		this.processes.get(2).claim(SINGLETON, "job");
		this.processes.cutOff(2);
		this.processes.lead(3);
		long second = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.pass(LeaseTimes.VALIDITY_MS + LeaseTimes.PLAIN.gracePeriod());
		assertThat(this.processes.get(3).token(second)).isZero();
		this.processes.pass(500);
		assertThat(this.processes.get(3).token(second)).isPositive();
	}

	@Test
	void aProcessThatWasRemovedLosesItsKeyAlthoughItStillReports() {
		long first = this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.remove(2);
		this.processes.pass(LeaseTimes.VALIDITY_MS + LeaseTimes.PLAIN.gracePeriod());
		assertThat(this.processes.get(2).hasLost(first)).isTrue();
		this.processes.pass(500);
		assertThat(this.processes.get(3).token(second)).isPositive();
	}

	@Test
	void aNewLeaderDoesNotWaitIfAllProcessesAnswer() {
		this.processes.lead(3);
		long claim = this.processes.get(3).claim(LOCK, "invoice");
		assertThat(this.processes.get(3).token(claim)).isPositive();
	}

	@Test
	void aProcessIgnoresAGrantOfAFormerLeader() {
		this.processes.get(2).claim(LOCK, "other");
		this.processes.hold();
		long late = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.held.remove(0).run();
		Runnable grant = this.processes.held.remove(0);
		this.processes.deliver();
		this.processes.lead(3);
		grant.run();
		assertThat(this.processes.get(2).outputs).contains(new SessionOutput.Granted(late,
				this.processes.get(2).token(late), Checkpoint.NONE, true, new Vacancy(0, false), 0));
		assertThat(this.processes.get(2).token(late)).isGreaterThan(2L << 20);
	}

	@Test
	void aProcessIgnoresAGrantOfAnEarlierTermOfTheSameLeader() {
		this.processes.get(2).claim(LOCK, "other");
		this.processes.hold();
		long late = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.held.remove(0).run();
		Runnable grant = this.processes.held.remove(0);
		this.processes.lead(0);
		this.processes.lead(1);
		long first = this.processes.get(3).claim(LOCK, "invoice");
		this.processes.deliver();
		this.processes.pass(1000);
		assertThat(this.processes.get(3).token(first)).isPositive();
		grant.run();
		assertThat(this.processes.get(2).token(late)).isZero();
	}

	@Test
	void aPausedProcessDoesNotReturnToAKeyWhoseLeaseHasEnded() {
		this.processes.get(2).claim(SINGLETON, "job");
		Processes.Process paused = this.processes.all.remove(2);
		this.processes.lead(3);
		this.processes.pass(12_000);
		this.processes.all.put(2, paused);
		this.processes.publish();
		this.processes.pass(1000);
		assertThat(this.processes.get(3).coordinator.owners(this.processes.now)).isEmpty();
	}

	@Test
	void aProcessLosesAKeyThatASecondLeaderGrantedWithoutAQuorum() {
		this.processes.get(2).claim(SINGLETON, "job");
		Processes.Process process = this.processes.get(3);
		long second = process.claim(SINGLETON, "job");
		long now = this.processes.now;
		OwnershipGrant.Builder grant = OwnershipGrant.newBuilder().setNumber(second).setToken(9L << 20);
		process.session.onRegistration(Processes.node(2),
				OwnershipRegistration.newBuilder().setRegistration(8L << 20).build(), now);
		process.session.onAnswer(Processes.node(2),
				OwnershipAnswer.newBuilder()
					.setRegistration(8L << 20)
					.setNumber(1)
					.setSentAt(now)
					.setHighest(9L << 20)
					.addGrants(grant)
					.setPosition(OwnershipPosition.newBuilder().setSent(1).setReceived(1).setWhole(true))
					.build(),
				now);
		assertThat(process.token(second)).isPositive();
		this.processes.pass(LeaseTimes.VALIDITY_MS);
		assertThat(process.hasLost(second)).isTrue();
	}

	@Test
	void aProcessIgnoresAnAnswerThatArrivesAfterTheEndOfItsLease() {
		this.processes.get(2).claim(LOCK, "other");
		this.processes.hold();
		long late = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.held.remove(0).run();
		Runnable grant = this.processes.held.remove(0);
		this.processes.now += LeaseTimes.VALIDITY_MS;
		grant.run();
		assertThat(this.processes.get(2).token(late)).isZero();
	}

	@Test
	void aProcessThatWasPausedForLongHasLostItsKeys() {
		long first = this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		Processes.Process paused = this.processes.all.remove(2);
		this.processes.pass(12_000);
		assertThat(this.processes.get(3).token(second)).isPositive();
		this.processes.all.put(2, paused);
		paused.claim(LOCK, "anything");
		assertThat(paused.hasLost(first)).isTrue();
		this.processes.pass(5000);
		assertThat(this.processes.get(3).hasLost(second)).isFalse();
	}

	@Test
	void aLeaderThatJoinedLaterWaitsForAProcessThatWasRemovedBefore() {
		long removed = this.processes.get(2).claim(SINGLETON, "job");
		assertThat(this.processes.get(2).token(removed)).isPositive();
		this.processes.remove(2);
		this.processes.revive(4, this.processes.new Process(4, this.processes.now));
		this.processes.leave(1);
		this.processes.lead(4);
		long claim = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.pass(LeaseTimes.VALIDITY_MS + LeaseTimes.PLAIN.gracePeriod());
		assertThat(this.processes.get(3).token(claim)).isZero();
		this.processes.pass(500);
		assertThat(this.processes.get(3).token(claim)).isPositive();
	}

	@Test
	void aNewLeaderWaitsForAnOwnerOfWhichItDoesNotKnowThatItIsUp() {
		long owned = this.processes.get(2).claim(SINGLETON, "job");
		this.processes.join(2);
		this.processes.cutOff(2);
		this.processes.lead(3);
		long claim = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.pass(LeaseTimes.VALIDITY_MS + LeaseTimes.PLAIN.gracePeriod());
		assertThat(this.processes.get(2).token(owned)).isPositive();
		assertThat(this.processes.get(3).token(claim)).isZero();
	}

	@Test
	void aMemberThatIsNotUpYetOwnsNothing() {
		this.processes.join(2);
		long claim = this.processes.get(2).claim(LOCK, "migration");
		this.processes.pass(1000);
		assertThat(this.processes.get(2).token(claim)).isZero();
		this.processes.admit(2);
		this.processes.pass(100);
		assertThat(this.processes.get(2).token(claim)).isPositive();
	}

	@Test
	void aProcessThatJoinsAgainStillReportsSinceWhenItRuns() {
		List<OwnershipReport> reports = new ArrayList<>();
		Session session = new Session(1, () -> 0, Capacity.DEFAULT, 1,
				(to, report) -> reports.add((OwnershipReport) report),
				(claim) -> SessionOutput.recorder(claim, new ArrayList<>()));
		session.claim(SINGLETON, "job", 1000);
		session.onState(memberWith(1), 2000);
		session.onState(memberWith(2), 50_000);
		session.tick(60_000);
		assertThat(reports).extracting(OwnershipReport::getRunningFor).containsExactly(2000L, 60_000L);
	}

	@Test
	void aLeaderWaitsIfAnotherGroupHasHadALeaderBeforeIt() {
		this.processes.leadElsewhere();
		this.processes.lead(1);
		long claim = this.processes.get(2).claim(SINGLETON, "job");
		this.processes.pass(LeaseTimes.PLAIN.end() - 10);
		assertThat(this.processes.get(2).token(claim)).isZero();
		this.processes.pass(100);
		assertThat(this.processes.get(2).token(claim)).isPositive();
	}

	@ParameterizedTest
	@CsvSource({ "false, 7650", "true, 2550" })
	void aRefusedConnectionShortensTheLeaseOnlyOnLoopback(boolean local, long lease) {
		Processes processes = new Processes(3, local);
		processes.get(2).claim(SINGLETON, "job");
		long second = processes.get(3).claim(SINGLETON, "job");
		processes.kill(2);
		processes.pass(lease - 10);
		assertThat(processes.get(3).token(second)).isZero();
		processes.pass(100);
		assertThat(processes.get(3).token(second)).isPositive();
	}

	@Test
	void aProcessThatGetsNoAnswersDoesNotKeepItsKeys() {
		this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.deaf.add(2);
		long lock = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.pass(2 * LeaseTimes.PLAIN.end());
		assertThat(this.processes.get(3).token(second)).isPositive();
		this.processes.deaf.clear();
		this.processes.pass(1000);
		assertThat(this.processes.get(2).token(lock)).isPositive();
	}

	@Test
	void aProcessThatEndsSendsItsReleasesWithoutWaitingForAnswers() {
		long first = this.processes.get(2).claim(SINGLETON, "job");
		long second = this.processes.get(3).claim(SINGLETON, "job");
		this.processes.deaf.add(2);
		this.processes.get(2).claim(LOCK, "invoice");
		this.processes.get(2).release(first);
		assertThat(this.processes.get(3).token(second)).isZero();
		this.processes.get(2).session.flushAll(this.processes.now);
		this.processes.exchange();
		assertThat(this.processes.get(3).token(second)).isPositive();
	}

	@Test
	void aTermThatHasBeenHandedOverIsNotContinued() {
		KeyTerm term = this.processes.term();
		this.processes.renew(term.ended());
		this.processes.renew(term);
		long claim = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.pass(20_000);
		assertThat(this.processes.get(2).token(claim)).isZero();
	}

	@Test
	void keysAreFreeOnlyAfterATermThatKnewAllOwnersAndLeavesNone() {
		Coordinator coordinator = this.processes.get(1).coordinator;
		assertThat(coordinator.areKeysFree()).as("the term lasts").isFalse();
		long claim = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.lead(0);
		assertThat(coordinator.areKeysFree()).as("a lock is held").isFalse();
		this.processes.lead(1);
		this.processes.get(2).release(claim);
		this.processes.leadElsewhere();
		assertThat(coordinator.areKeysFree()).isTrue();
		this.processes.lead(1);
		this.processes.lead(0);
		assertThat(coordinator.areKeysFree()).as("the other group may have owners").isFalse();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aLeaderUsesNoTokenAboveItsLimitAndAsksForMoreInTime() {
		Processes.Process process = this.processes.get(2);
		long limit = this.processes.term().number() + 70_000;
		this.processes.limitTokens(limit);
		for (int i = 0; i < 69_990; i++) {
			process.release(process.claim(LOCK, "invoice"));
		}
		process.outputs.clear();
		assertThat(this.processes.get(1).tokensUsed).singleElement().isEqualTo(this.processes.term().number() + 65_536);
		List<Long> claims = LongStream.range(0, 20).mapToObj((i) -> process.claim(LOCK, "order-" + i)).toList();
		assertThat(claims.stream().map(process::token)).contains(limit, 0L).allMatch((token) -> token <= limit);
		this.processes.limitTokens(limit + 100);
		this.processes.pass(100);
		assertThat(claims.stream().map(process::token)).doesNotContain(0L);
	}

	@Test
	void aLeaderThatSeesOnlyRefusalsConfirmsNoCheckpointWithoutNewVotes() {
		long owner = this.processes.get(1).claim(SINGLETON, "job");
		this.processes.get(2).claim(SINGLETON, "job");
		this.processes.vote();
		this.processes.kill(2);
		this.processes.kill(3);
		long checkpoint = this.processes.get(1).session.record(owner, "02:00", this.processes.now);
		this.processes.pass(3000);
		assertThat(this.processes.get(1).outputs).doesNotContain(new SessionOutput.BackedUp(owner, checkpoint));
	}

	private static ClusterState memberWith(long incarnation) {
		NodeId self = new NodeId(Processes.node(2).address(), incarnation);
		return ClusterState.builder("test", self)
			.clusterId(new ClusterId(1, 1))
			.members(List.of(Member.builder(self).build()))
			.leader(Processes.node(1))
			.build();
	}

	@Test
	void aLateReportDoesNotReleaseAKeyThatWasGrantedLater() {
		long first = this.processes.get(2).claim(SINGLETON, "other");
		this.processes.hold();
		this.processes.pass(LeaseTimes.RENEWAL_MS);
		Runnable report = this.processes.held.remove(0);
		this.processes.deliver();
		long second = this.processes.get(2).claim(LOCK, "invoice");
		long waiting = this.processes.get(3).claim(LOCK, "invoice");
		report.run();
		this.processes.exchange();
		assertThat(this.processes.get(2).token(first)).isPositive();
		assertThat(this.processes.get(2).token(second)).isPositive();
		assertThat(this.processes.get(3).token(waiting)).isZero();
	}

	@Test
	void lostMessagesAreRepeated() {
		this.processes.hold();
		long first = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.held.clear();
		this.processes.deliver();
		this.processes.pass(1000);
		assertThat(this.processes.get(2).token(first)).isPositive();
		long waiting = this.processes.get(3).claim(LOCK, "invoice");
		this.processes.hold();
		this.processes.get(2).release(first);
		this.processes.held.clear();
		this.processes.deliver();
		this.processes.pass(1000);
		assertThat(this.processes.get(3).token(waiting)).isPositive();
	}

	@Test
	void threadsGetALockInTheOrderInWhichTheyAskedAlsoAfterAChangeOfTheLeader() {
		long owner = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.pass(10);
		long first = this.processes.get(3).claim(LOCK, "invoice");
		this.processes.pass(10);
		long second = this.processes.get(1).claim(LOCK, "invoice");
		this.processes.lead(2);
		this.processes.get(2).release(owner);
		assertThat(this.processes.get(3).token(first)).isPositive();
		assertThat(this.processes.get(1).token(second)).isZero();
		this.processes.get(3).release(first);
		assertThat(this.processes.get(1).token(second)).isPositive();
	}

	@Test
	void aSingletonMovesToAProcessThatStartedAfterItsFormerOwner() {
		Processes.Process newest = this.processes.new Process(4, this.processes.now);
		this.processes.all.put(4, newest);
		this.processes.publish();
		long first = this.processes.get(2).claim(SINGLETON, "job");
		this.processes.get(1).claim(SINGLETON, "job");
		this.processes.get(3).claim(SINGLETON, "job");
		long last = newest.claim(SINGLETON, "job");
		this.processes.get(2).release(first);
		assertThat(newest.token(last)).isPositive();
	}

	@Test
	void anOperatorMovesASingletonToAMember() {
		long first = this.processes.get(1).claim(SINGLETON, "job");
		this.processes.get(2).claim(SINGLETON, "job");
		long target = this.processes.get(3).claim(SINGLETON, "job");
		NodeAddress address = Processes.node(3).address();
		assertThat(this.processes.get(1).coordinator.move("unknown", address, this.processes.now)).isNotNull();
		assertThat(this.processes.get(1).coordinator.move("job", address, this.processes.now)).isNull();
		this.processes.exchange();
		assertThat(this.processes.get(1).outputs).contains(new SessionOutput.Recalled(first));
		this.processes.get(1).release(first);
		assertThat(this.processes.get(3).token(target)).isPositive();
	}

	@Test
	void aCheckpointOutlivesACrashOfTheOwnerThatIsAlsoTheLeader() {
		long first = this.processes.get(1).claim(SINGLETON, "job");
		long second = this.processes.get(2).claim(SINGLETON, "job");
		long saved = this.processes.get(1).session.record(first, "row 17", this.processes.now);
		this.processes.exchange();
		assertThat(this.processes.get(1).outputs).contains(new SessionOutput.BackedUp(first, saved));
		this.processes.kill(1);
		this.processes.lead(3);
		this.processes.pass(8000);
		assertThat(this.processes.get(2).outputs).filteredOn(SessionOutput.Granted.class::isInstance)
			.singleElement()
			.satisfies((output) -> {
				SessionOutput.Granted granted = (SessionOutput.Granted) output;
				assertThat(granted.claim()).isEqualTo(second);
				assertThat(granted.checkpoint().text()).isEqualTo("row 17");
				assertThat(granted.released()).isFalse();
			});
	}

	@Test
	void aLeaderThatIsCutOffWithTheOwnerConfirmsNoCheckpoint() {
		SessionOutput backedUp = recordWhileAnotherProcessIsSilent();
		this.processes.pass(10_000);
		assertThat(this.processes.get(2).outputs).doesNotContain(backedUp);
	}

	@Test
	void aLeaderThatIsCutOffWithTheVoteOfTheWitnessConfirmsNoCheckpoint() {
		SessionOutput backedUp = recordWhileAnotherProcessIsSilent();
		this.processes.vote(10_000);
		this.processes.pass(4500);
		this.processes.cutOff(3);
		this.processes.pass(6000);
		assertThat(this.processes.get(2).outputs).doesNotContain(backedUp);
	}

	@Test
	void aSilentProcessDelaysACheckpointUntilTheVotersHaveRenewedTheTerm() {
		SessionOutput backedUp = recordWhileAnotherProcessIsSilent();
		this.processes.pass(800);
		this.processes.vote();
		this.processes.pass(50);
		assertThat(this.processes.get(2).outputs).contains(backedUp);
	}

	@Test
	void aNewLeaderConfirmsNoCheckpointBeforeAllProcessesHaveReported() {
		long owner = this.processes.get(2).claim(SINGLETON, "job");
		this.processes.get(3).claim(SINGLETON, "job");
		this.processes.silent.add(3);
		this.processes.lead(2);
		this.processes.vote();
		SessionOutput backedUp = new SessionOutput.BackedUp(owner,
				this.processes.get(2).session.record(owner, "02:00", this.processes.now));
		this.processes.pass(1000);
		assertThat(this.processes.get(2).outputs).doesNotContain(backedUp);
		this.processes.silent.remove(3);
		this.processes.pass(400);
		assertThat(this.processes.get(2).outputs).contains(backedUp);
	}

	@Test
	@Tag("slow")
	void aHundredThousandLocksLeaveNothingBehindWhenTheyAreReleased() {
		Processes.Process process = this.processes.get(2);
		for (int i = 0; i < 100_000; i++) {
			process.release(process.claim(LOCK, "invoice-" + i));
		}
		this.processes.pass(LeaseTimes.PLAIN.end());
		assertThat(process.outputs).filteredOn(SessionOutput.Granted.class::isInstance).hasSize(100_000);
		assertThat(process.session).extracting("claims.all").isEqualTo(Map.of());
		assertThat(process.session.deadline()).isEqualTo(Long.MAX_VALUE);
		assertThat(this.processes.get(1).coordinator).extracting("keys").isEqualTo(Map.of());
		assertThat(this.processes.get(1).coordinator.deadline()).isEqualTo(Long.MAX_VALUE);
	}

	private SessionOutput recordWhileAnotherProcessIsSilent() {
		long owner = this.processes.get(2).claim(SINGLETON, "job");
		this.processes.get(1).claim(SINGLETON, "job");
		this.processes.get(3).claim(SINGLETON, "job");
		this.processes.vote();
		this.processes.silent.add(3);
		return new SessionOutput.BackedUp(owner,
				this.processes.get(2).session.record(owner, "02:00", this.processes.now));
	}

	@Test
	void aNewLeaderReportsALockAsTakenWhenItGrantsIt() {
		this.processes.cutOff(1);
		this.processes.lead(3);
		long first = this.processes.get(2).claim(LOCK, "invoice");
		this.processes.pass(10);
		long second = this.processes.get(3).claim(LOCK, "invoice");
		for (int i = 0; i < 1000 && this.processes.get(2).token(first) == 0; i++) {
			this.processes.pass(10);
		}
		assertThat(this.processes.get(2).token(first)).isPositive();
		assertThat(this.processes.get(2).outputs)
			.noneMatch((output) -> output instanceof SessionOutput.Waiting waiting && waiting.claim() == first);
		assertThat(this.processes.get(3).outputs).singleElement()
			.isInstanceOfSatisfying(SessionOutput.Waiting.class, (waiting) -> {
				assertThat(waiting.claim()).isEqualTo(second);
				assertThat(Key.memberOf(waiting.owner())).isEqualTo(Processes.node(2).address());
			});
	}

	@Test
	void aProcessWithoutClaimsSendsNothing() {
		this.processes.pass(60_000);
		assertThat(this.processes.all.values()).allSatisfy((process) -> assertThat(process.sent).isZero());
		this.processes.get(2).release(this.processes.get(2).claim(LOCK, "invoice"));
		this.processes.pass(10_000);
		int sent = this.processes.get(2).sent;
		this.processes.pass(60_000);
		assertThat(this.processes.get(2).sent).isEqualTo(sent);
		assertThat(this.processes.get(2).session.deadline()).isEqualTo(Long.MAX_VALUE);
		assertThat(this.processes.get(1).coordinator.deadline()).isEqualTo(Long.MAX_VALUE);
	}

}
