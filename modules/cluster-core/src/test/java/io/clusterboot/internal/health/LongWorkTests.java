package io.clusterboot.internal.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the stages of long work under a clock of the test. */
class LongWorkTests {

	private static final WatchdogSettings SETTINGS = new WatchdogSettings(Duration.ofMinutes(1), Duration.ofHours(3),
			null, null, Duration.ofSeconds(30));

	private final LongWork longWork = new LongWork();

	private final List<WatchedWork> running = new ArrayList<>();

	private Duration now = Duration.ZERO;

	@Test
	void workIsSlowThenInterruptedOnceAndStuckAfterTheGracePeriod() {
		Work work = new Work("a\nb", 60, null);
		assertThat(at(59)).isEmpty();
		assertThat(at(60)).containsExactly(
				new Problem(Problem.Type.SLOW_WORK, "Work is slow: a\\nb has been busy for 60 s, without a thread"));
		assertThat(work.interrupts).isZero();
		// the grace period counts from the interrupt, however late that is
		assertThat(at(20_000)).extracting(Problem::type).containsExactly(Problem.Type.SLOW_WORK);
		assertThat(at(20_029)).extracting(Problem::type).containsExactly(Problem.Type.SLOW_WORK);
		assertThat(at(20_030)).extracting(Problem::type).containsExactly(Problem.Type.STUCK_WORK);
		assertThat(at(20_031)).extracting(Problem::type).containsExactly(Problem.Type.STUCK_WORK);
		assertThat(work.interrupts).isOne();
		this.running.clear();
		assertThat(at(20_032)).isEmpty();
	}

	@Test
	void theLossOfAKeyCountsOnlyWhileAnotherMemberCouldTakeTheWork() {
		new Work("job", 60, null).lost = true;
		assertThat(at(1)).isEmpty();
		this.longWork.setAlone(() -> true);
		assertThat(at(1000)).extracting(Problem::type).containsExactly(Problem.Type.SLOW_WORK);
		this.longWork.setAlone(() -> false);
		assertThat(at(1001)).extracting(Problem::type).containsExactly(Problem.Type.SLOW_WORK);
		assertThat(at(1031)).extracting(Problem::type).containsExactly(Problem.Type.STUCK_WORK);
	}

	@Test
	void theLongestTimeAlsoAppliesToTheOnlyMember() {
		new Work("job", 60, null).lost = true;
		this.longWork.setAlone(() -> true);
		at(20_000);
		assertThat(at(20_030)).extracting(Problem::type).containsExactly(Problem.Type.STUCK_WORK);
	}

	@Test
	void aLockWithinALongJobIsSlowOnlyWithThatJob() {
		Work job = new Work("job", 7200, Thread.currentThread());
		Work lock = new Work("lock", 60, job.thread());
		assertThat(at(3600)).isEmpty();
		assertThat(at(7200)).hasSize(2).anyMatch((problem) -> problem.message().contains(lock.describe()));
	}

	@Test
	void stuckWorkComesFirstAmongThousandsOfSlowOnes() {
		List<Work> all = IntStream.range(0, 25_000).mapToObj((i) -> new Work("lock " + i, 60, null)).toList();
		all.get(777).lost = true;
		assertThat(at(1)).isEmpty();
		List<Problem> problems = at(60);
		assertThat(problems).hasSize(11);
		assertThat(problems.get(0).message()).startsWith("Work is stuck: lock 777");
		assertThat(problems.get(10).message()).contains("24990 more");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aPauseOfTheProcessDoesNotUseUpTheGracePeriod() throws InterruptedException {
		Work work = new Work("job", 60, null);
		work.lost = true;
		BlockingQueue<List<Problem>> checks = new LinkedBlockingQueue<>();
		try (Watchdog watchdog = new Watchdog()) {
			watchdog.watchWork(this.running::stream);
			watchdog.configure(new WatchdogSettings(Duration.ofMinutes(1), null, null, null, Duration.ofMillis(300)),
					(problems) -> {
						checks.add(problems);
						LockSupport.parkNanos(100_000_000);
					});
			watchdog.start();
			assertThat(checks.take()).isEmpty();
			assertThat(checks.take()).isEmpty();
			assertThat(checks.take()).extracting(Problem::type).containsExactly(Problem.Type.STUCK_WORK);
		}
	}

	private List<Problem> at(long seconds) {
		this.now = Duration.ofSeconds(seconds);
		return this.longWork.check(this.running, SETTINGS, this.now.toNanos());
	}

	private final class Work implements WatchedWork {

		private final String name;

		private final long slowAfterSeconds;

		private final Thread thread;

		private boolean lost;

		private int interrupts;

		Work(String name, long slowAfterSeconds, Thread thread) {
			this.name = name;
			this.slowAfterSeconds = slowAfterSeconds;
			this.thread = thread;
			LongWorkTests.this.running.add(this);
		}

		@Override
		public String describe() {
			return this.name;
		}

		@Override
		public Duration age() {
			return LongWorkTests.this.now;
		}

		@Override
		public Thread thread() {
			return this.thread;
		}

		@Override
		public Duration slowAfter(WatchdogSettings settings) {
			return Duration.ofSeconds(this.slowAfterSeconds);
		}

		@Override
		public Duration longestTime(WatchdogSettings settings) {
			return settings.maxRunTime();
		}

		@Override
		public boolean hasLostKey() {
			return this.lost;
		}

		@Override
		public boolean excusesLocks() {
			return this.name.equals("job");
		}

		@Override
		public void interrupt() {
			this.interrupts++;
		}

	}

}
