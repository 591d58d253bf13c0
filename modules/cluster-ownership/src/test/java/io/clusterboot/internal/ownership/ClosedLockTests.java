package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import com.google.protobuf.MessageLite;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.time.LeaseTimes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.clusterboot.internal.ownership.ClaimKind.LOCK;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the leader refuses no attempt because of a hold that has ended before.
 */
class ClosedLockTests {

	private final Processes processes = new Processes(4, false, new Capacity(1024));

	private final Processes.Process holder = this.processes.get(2);

	private final Processes.Process asker = this.processes.get(3);

	private final Processes.Process waiter = this.processes.get(4);

	private final List<Runnable> delayed = new ArrayList<>();

	private long hold;

	@BeforeEach
	void acquire() {
		this.processes.all.values().forEach((process) -> process.release(process.claim(LOCK, "registered")));
		this.hold = this.holder.claim(LOCK, "stock");
		this.processes.all.values().forEach((process) -> process.outputs.clear());
	}

	@Test
	void anAttemptThatOvertakesTheReleaseGetsTheLock() {
		delay((message) -> isReportOf(2, message));
		this.holder.release(this.hold);
		this.asker.claim(LOCK, "stock");
		this.processes.pass(400);
		deliver();
		assertOnlyAnswer(SessionOutput.Granted.class);
	}

	@Test
	void aLostReleaseAndALostCheckAreRepeated() {
		this.processes.silent.add(2);
		this.holder.release(this.hold);
		this.asker.claim(LOCK, "stock");
		this.processes.silent.clear();
		this.processes.pass(50);
		assertOnlyAnswer(SessionOutput.Granted.class);
	}

	@Test
	void aReleaseBehindSeveralBatchesCounts() {
		delay((message) -> isReportOf(2, message));
		IntStream.range(0, 100).forEach((i) -> this.holder.claim(LOCK, "other-" + i));
		this.holder.release(this.hold);
		this.asker.claim(LOCK, "stock");
		deliver();
		assertOnlyAnswer(SessionOutput.Granted.class);
	}

	@Test
	void aWaiterThatGetsTheLockMeanwhileIsTheReason() {
		long next = this.waiter.claim(LOCK, "stock");
		delay((message) -> isReportOf(2, message));
		this.holder.release(this.hold);
		this.asker.claim(LOCK, "stock");
		deliver();
		assertThat(this.asker.outputs).singleElement()
			.isInstanceOfSatisfying(SessionOutput.Waiting.class,
					(waiting) -> assertThat(waiting.owner().getToken()).isEqualTo(this.waiter.token(next)));
	}

	@Test
	void aGrantToAnAttemptThatHasGivenUpIsNoReason() {
		long abandoned = this.waiter.claim(LOCK, "stock");
		delay((message) -> isReportOf(2, message) || isReportOf(4, message));
		this.holder.release(this.hold);
		this.asker.claim(LOCK, "stock");
		this.waiter.release(abandoned);
		deliver();
		assertOnlyAnswer(SessionOutput.Granted.class);
	}

	@Test
	void aHolderOnASlowLinkNeedsOnlyOneRoundTrip() {
		delay((message) -> isReportOf(2, message));
		this.asker.claim(LOCK, "stock");
		this.processes.pass(200);
		assertThat(this.asker.outputs).isEmpty();
		this.delayed.get(0).run();
		this.processes.exchange();
		assertOnlyAnswer(SessionOutput.Waiting.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "frozen", "deaf", "cut off", "crashed" })
	void aHolderThatDoesNotAnswerStillHasTheLock(String fault) {
		switch (fault) {
			case "frozen" -> this.processes.all.remove(2);
			case "deaf" -> this.processes.deaf.add(2);
			case "cut off" -> this.processes.cutOff(2);
			default -> this.processes.kill(2);
		}
		this.asker.claim(LOCK, "stock");
		this.processes.pass(550);
		assertOnlyAnswer(SessionOutput.Waiting.class);
		assertThat(this.asker.isValid()).isTrue();
	}

	@Test
	void aHolderThatHasMissedTwoRenewalsIsNotAsked() {
		this.processes.silent.add(2);
		this.processes.pass(2 * LeaseTimes.RENEWAL_MS);
		this.asker.claim(LOCK, "stock");
		assertOnlyAnswer(SessionOutput.Waiting.class);
	}

	@Test
	void aFreeLockAndALongWaitNeedNoFurtherMessage() {
		int before = sent();
		this.asker.release(this.asker.claim(LOCK, "free"));
		assertThat(sent() - before).as("claim, grant and release").isEqualTo(3);
		before = sent();
		this.asker.session.claim(LOCK, "stock", Checkpoint.NONE, true, this.processes.now);
		this.processes.exchange();
		assertThat(sent() - before).as("claim and answer").isEqualTo(2);
	}

	/** Attempts give up long before a check would end by its timeout. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	@Tag("slow")
	@Tag("patient")
	void noOrderOrRepetitionOfMessagesMakesAnEndedHoldTheReason(int seed) {
		Random random = new Random(seed);
		Map<Processes.Process, Attempt> attempts = new HashMap<>();
		Set<Long> granted = new HashSet<>();
		long closed = 0;
		int refusals = 0;
		this.holder.release(this.hold);
		delay((message) -> true);
		for (int step = 0; step < 10_000; step++) {
			Processes.Process process = this.processes.get(1 + random.nextInt(4));
			Attempt attempt = attempts.get(process);
			if (attempt == null) {
				attempts.put(process, new Attempt(process.claim(LOCK, "stock"), closed));
			}
			else if (random.nextInt(process.outputs.isEmpty() ? 10 : 3) == 0) {
				for (SessionOutput output : process.outputs) {
					if (output instanceof SessionOutput.Waiting waiting) {
						assertThat(waiting.owner().getToken()).isGreaterThan(attempt.closedBefore());
						refusals++;
					}
				}
				granted.add(process.token(attempt.claim()));
				closed = Math.max(closed, process.token(attempt.claim()));
				process.release(attempts.remove(process).claim());
				process.outputs.clear();
			}
			for (int i = (this.delayed.size() + 3) / 4; i > 0; i--) {
				int next = random.nextInt(this.delayed.size());
				((random.nextInt(10) == 0) ? this.delayed.get(next) : this.delayed.remove(next)).run();
			}
			this.processes.pass(1);
		}
		assertThat(granted).hasSizeGreaterThan(50);
		assertThat(refusals).isGreaterThan(50);
	}

	private void assertOnlyAnswer(Class<? extends SessionOutput> type) {
		assertThat(this.asker.outputs).singleElement().isInstanceOf(type);
	}

	private int sent() {
		return this.processes.all.values().stream().mapToInt((process) -> process.sent).sum();
	}

	private void delay(Predicate<MessageLite> condition) {
		this.processes.carrier = (message, receiver) -> {
			if (condition.test(message)) {
				this.delayed.add(() -> receiver.accept(message));
			}
			else {
				receiver.accept(message);
			}
		};
	}

	private void deliver() {
		while (!this.delayed.isEmpty()) {
			this.delayed.remove(0).run();
			this.processes.exchange();
		}
	}

	private static boolean isReportOf(int process, MessageLite message) {
		return message instanceof OwnershipReport report && report.getProcess() == process;
	}

	private record Attempt(long claim, long closedBefore) {
	}

}
