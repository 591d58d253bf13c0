package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.time.LeaseTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a late leader costs the owners, and how a timeout factor helps them. */
class LateLeaderTests {

	@Test
	void aClaimDuringALapseIsGrantedAsSoonAsTheTermContinues() {
		Processes processes = new Processes(2);
		Processes.Process owner = processes.get(2);
		owner.claim(ClaimKind.SINGLETON, "job");
		processes.vote(0);
		processes.pass(3000);
		long lock = owner.claim(ClaimKind.LOCK, "account");
		processes.pass(100);
		assertThat(owner.isValid()).isFalse();
		assertThat(owner.token(lock)).isZero();
		processes.deaf.add(1);
		processes.vote();
		processes.pass(60);
		assertThat(owner.token(lock)).isPositive();
	}

	@Test
	void answersThatAreTooLateToStartWorkKeepRunningWorkFromBeingInterrupted() {
		Processes processes = new Processes(2);
		Processes.Process owner = processes.get(2);
		long job = owner.claim(ClaimKind.SINGLETON, "job");
		List<Runnable> late = new ArrayList<>();
		processes.carrier = (message, receiver) -> {
			if (message instanceof OwnershipAnswer) {
				late.add(() -> receiver.accept(message));
			}
			else {
				receiver.accept(message);
			}
		};
		processes.pass(LeaseTimes.RENEWAL_MS + LeaseTimes.VALIDITY_MS + 100);
		late.get(0).run();
		processes.pass(LeaseTimes.INTERRUPTION_DELAY_MS - 200);
		assertThat(owner.isValid()).isFalse();
		assertThat(owner.hasLost(job)).isFalse();
		processes.pass(200);
		assertThat(owner.hasLost(job)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 4 })
	void workThatIsInterruptedLateStillHasItsTimeToEnd(int factor) {
		Processes processes = new Processes(3, false, Capacity.DEFAULT, factor);
		Processes.Process owner = processes.get(2);
		long job = owner.claim(ClaimKind.SINGLETON, "job");
		long next = processes.get(3).claim(ClaimKind.SINGLETON, "job");
		processes.deaf.add(2);
		processes.pass(factor * (LeaseTimes.VALIDITY_MS + LeaseTimes.INTERRUPTION_DELAY_MS) - 100);

		processes.now += factor * 1100L;
		processes.pass(factor * LeaseTimes.STOP_TIMEOUT_MS - 100);

		assertThat(owner.hasLost(job)).isTrue();
		assertThat(processes.get(3).token(next)).isZero();
		processes.pass(factor * LeaseTimes.VALIDITY_MS);
		assertThat(processes.get(3).token(next)).isPositive();
	}

	@Test
	void aClaimDoesNotWaitForTheLateAnswerToAnEarlierOne() {
		Processes processes = new Processes(2);
		Processes.Process late = processes.get(2);
		late.claim(ClaimKind.SINGLETON, "job");
		processes.deaf.add(2);
		late.claim(ClaimKind.LOCK, "first");
		late.claim(ClaimKind.LOCK, "second");
		processes.pass(LeaseTimes.RENEWAL_MS);
		assertThat(processes.get(1).coordinator.owners(processes.now)).extracting(OwnershipKey::getKey)
			.contains("second");
	}

	@Test
	void aSilentLeaderGetsHardlyMoreReportsThanOneThatAnswers() {
		Processes processes = new Processes(2);
		Processes.Process owner = processes.get(2);
		owner.claim(ClaimKind.SINGLETON, "job");
		processes.deaf.add(1);
		owner.sent = 0;
		owner.claim(ClaimKind.LOCK, "account");
		processes.pass(5 * LeaseTimes.RENEWAL_MS);
		assertThat(owner.sent).isBetween(5, 9);
	}

	@Test
	void aFactorStretchesTheLeaseTheInterruptionAndTheTakeover() {
		Processes processes = new Processes(3, false, Capacity.DEFAULT, 4);
		Processes.Process owner = processes.get(2);
		long job = owner.claim(ClaimKind.SINGLETON, "job");
		long next = processes.get(3).claim(ClaimKind.SINGLETON, "job");
		processes.silent.add(2);
		processes.pass(9990);
		assertThat(owner.isValid()).isTrue();
		processes.pass(14_000);
		assertThat(owner.isValid()).isFalse();
		assertThat(owner.hasLost(job)).isFalse();
		processes.pass(6600);
		assertThat(owner.hasLost(job)).isTrue();
		assertThat(processes.get(3).token(next)).isZero();
		processes.pass(20);
		assertThat(processes.get(3).token(next)).isPositive();
	}

	@Test
	void aLeaderWaitsTheTimeThatReleasedVotersGuard() {
		assertThat(LeaseTimes.PLAIN.end()).isEqualTo(7650);
	}

}
