package com.example.contract.shutdown;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** Running work keeps its keys at a shutdown, and a task on standby does not delay it. */
@Tag("slow")
class LocksAtShutdownContractTests {

	private static final String LONG_PHASES = "spring.lifecycle.timeout-per-shutdown-phase=1m";

	@RegisterExtension
	final Members members = new Members();

	@ParameterizedTest
	@ValueSource(classes = { Job.class, LockingTask.class })
	void workKeepsItsKeyAfterThePhasesHaveTimedOut(Class<?> type) {
		ConfigurableApplicationContext context = this.members.start((beans) -> beans.register(type, Work.class),
				"spring.lifecycle.timeout-per-shutdown-phase=20ms",
				"spring.task.scheduling.shutdown.await-termination=true",
				"spring.task.scheduling.shutdown.await-termination-period=1m");
		Work work = context.getBean(Work.class);
		Cluster cluster = context.getBean(Cluster.class);
		assertThat(work.begun).succeedsWithin(Duration.ofSeconds(20));
		CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
		try {
			await().during(Duration.ofMillis(1300))
				.until(() -> cluster.state().member(cluster.self()).orElseThrow().status() == MemberStatus.UP);
		}
		finally {
			work.mayEnd.countDown();
		}
		assertThat(closed).succeedsWithin(Duration.ofSeconds(20));
		assertThat(work.endedWithKey).isCompletedWithValue(true);
	}

	@Test
	void aTaskOnStandbyFailsButOneThatIsNextInLineGetsItsLock() throws Exception {
		ClusterLocks active = this.members.start(Object.class).getBean(ClusterLocks.class);
		try (AsyncClusterLock lasting = active.acquireAsync("import", Patience.LIMIT).get()) {
			AsyncClusterLock brief = active.acquireAsync("order", Patience.LIMIT).get();
			ConfigurableApplicationContext member = this.members.start(Object.class, LONG_PHASES);
			Future<?> standby = waitFor(lasting.name(), member);
			Future<?> next = waitFor(brief.name(), member);
			CompletableFuture<Void> released = Steps.reached(member, Steps.BEFORE_EXECUTORS).thenRun(brief::close);
			ClusterLocks locks = member.getBean(ClusterLocks.class);
			Future<?> unrelated = Steps.begin(Steps.tasksOf(member), () -> {
				while (!standby.isDone()) {
					try (ClusterLock lock = locks.acquire("report", Patience.LIMIT)) {
						Steps.work(200);
					}
					Steps.work(300);
				}
				return null;
			});
			assertThat(Steps.stop(member)).succeedsWithin(Duration.ofSeconds(20));
			assertThat(unrelated).succeedsWithin(Patience.LIMIT);
			assertThat(released).isCompleted();
			assertThat(next).succeedsWithin(Patience.LIMIT).isEqualTo(true);
			assertThatException().isThrownBy(standby::get)
				.havingCause()
				.isInstanceOfSatisfying(LockNotAcquiredException.class,
						(refusal) -> assertThat(refusal.reason()).isEqualTo(LockNotAcquiredException.Reason.STOPPED));
		}
	}

	@Test
	void anAttemptWaitsForAsLongAsWorkOfItsMemberHoldsTheLock() throws Exception {
		ConfigurableApplicationContext member = this.members.start(Object.class, "clusterboot.shutdown-lock-wait=1s");
		AsyncClusterLock first = member.getBean(ClusterLocks.class).acquireAsync("order", Patience.LIMIT).get();
		Future<?> second = waitFor("order", member);
		CompletableFuture<Void> stopped = Steps.stop(member);
		Steps.work(1500);
		first.close();
		assertThat(stopped).succeedsWithin(Patience.LIMIT);
		assertThat(second).succeedsWithin(Patience.LIMIT).isEqualTo(true);
	}

	private static Future<Boolean> waitFor(String name, ApplicationContext member) {
		ClusterLocks locks = member.getBean(ClusterLocks.class);
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		Future<Boolean> attempt = Steps.begin(Steps.tasksOf(member), () -> {
			thread.complete(Thread.currentThread());
			try (ClusterLock lock = locks.acquire(name, Duration.ofHours(1))) {
				return lock.isHeld();
			}
		});
		Members.await(() -> thread.get().getState() == Thread.State.TIMED_WAITING);
		return attempt;
	}

	@EnableScheduling
	static class Work {

		final CompletableFuture<Void> begun = new CompletableFuture<>();

		final CountDownLatch mayEnd = new CountDownLatch(1);

		final CompletableFuture<Boolean> endedWithKey = new CompletableFuture<>();

		void run(BooleanSupplier hasKey) throws InterruptedException {
			this.begun.complete(null);
			this.mayEnd.await();
			this.endedWithKey.complete(hasKey.getAsBoolean());
		}

	}

	record Job(Work work) {

		@Scheduled(initialDelay = 0)
		@OnOneMember("job")
		void run() throws InterruptedException {
			this.work.run(JobRun.current()::isOwner);
		}

	}

	record LockingTask(Work work, ClusterLocks locks) {

		@Scheduled(initialDelay = 0)
		void run() throws InterruptedException {
			try (ClusterLock lock = this.locks.tryAcquire("stock", Patience.LIMIT)) {
				this.work.run(lock::isHeld);
			}
		}

	}

}
