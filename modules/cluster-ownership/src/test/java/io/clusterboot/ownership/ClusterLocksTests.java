package io.clusterboot.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.HeldLock;
import io.clusterboot.internal.ownership.LockName;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterLocks} with real nodes.
 */
class ClusterLocksTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private final TestNodes nodes = new TestNodes();

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void oneThreadOfTheClusterHoldsALock() throws Exception {
		ClusterNode first = this.nodes.start();
		ClusterNode second = this.nodes.start();
		try (ClusterLock lock = first.locks().tryAcquire("invoice", Patience.LIMIT)) {
			assertThat(lock).isNotNull();
			assertThat(lock.isHeld()).isTrue();
			assertThat(second.locks().tryAcquire("invoice", Duration.ZERO)).isNull();
			assertThat(second.locks().tryAcquire("invoice", Duration.ofMillis(50))).isNull();
			try (ClusterLock other = second.locks().tryAcquire("other", Patience.LIMIT)) {
				assertThat(other).isNotNull();
			}
		}
		try (ClusterLock lock = second.locks().tryAcquire("invoice", Patience.LIMIT)) {
			assertThat(lock).isNotNull();
		}
	}

	@Test
	void aThreadThatHoldsALockCanAcquireItAgain() throws Exception {
		ClusterNode node = this.nodes.start();
		ClusterLock outer = node.locks().tryAcquire("invoice", Patience.LIMIT);
		ClusterLock inner = node.locks().tryAcquire("invoice", Patience.LIMIT);
		assertThat(inner).isNotNull();
		assertThat(outer).isNotNull();
		assertThat(inner.token()).isEqualTo(outer.token());
		inner.close();
		inner.close();
		assertThat(CompletableFuture.supplyAsync(() -> isFree(node)).get(Patience.SECONDS, TimeUnit.SECONDS)).isFalse();
		outer.close();
		assertThat(CompletableFuture.supplyAsync(() -> isFree(node)).get(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
	}

	private static boolean isFree(ClusterNode node) {
		try (ClusterLock lock = node.locks().tryAcquire("invoice", Duration.ZERO)) {
			return lock != null;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void aWaitingThreadCanBeInterrupted() throws Exception {
		ClusterNode node = this.nodes.start();
		try (ClusterLock lock = node.locks().tryAcquire("invoice", Patience.LIMIT)) {
			assertThat(lock).isNotNull();
			CompletableFuture<Throwable> outcome = new CompletableFuture<>();
			Thread waiting = new Thread(() -> {
				try {
					node.locks().tryAcquire("invoice", Patience.LIMIT);
					outcome.complete(null);
				}
				catch (InterruptedException ex) {
					outcome.complete(ex);
				}
			});
			waiting.start();
			TestNodes.await("the thread waits", () -> waiting.getState() == Thread.State.TIMED_WAITING);
			waiting.interrupt();
			assertThat(outcome.get(Patience.SECONDS, TimeUnit.SECONDS)).isInstanceOf(InterruptedException.class);
		}
		assertThat(isFree(node)).isTrue();
	}

	@Test
	@Tag("slow")
	void manyThreadsOfThreeMembersTakeTurnsWithRisingTokens() throws Exception {
		List<ClusterNode> members = List.of(this.nodes.start(), this.nodes.start(), this.nodes.start());
		AtomicInteger inside = new AtomicInteger();
		AtomicLong token = new AtomicLong();
		CountDownLatch start = new CountDownLatch(1);
		List<CompletableFuture<Void>> threads = new ArrayList<>();
		for (int i = 0; i < 9; i++) {
			ClusterNode member = members.get(i % 3);
			CompletableFuture<Void> done = new CompletableFuture<>();
			threads.add(done);
			new Thread(() -> {
				try {
					start.await();
					for (int j = 0; j < 100; j++) {
						try (ClusterLock lock = member.locks().tryAcquire("shared", LONG)) {
							assertThat(lock).isNotNull();
							assertThat(inside.incrementAndGet()).isEqualTo(1);
							assertThat(token.getAndSet(lock.token())).isLessThan(lock.token());
							inside.decrementAndGet();
						}
					}
					done.complete(null);
				}
				catch (Throwable ex) {
					done.completeExceptionally(ex);
				}
			}).start();
		}
		start.countDown();
		CompletableFuture.allOf(threads.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMemberLeavesWhileOneOfItsThreadsWaitsForALock() throws Exception {
		ClusterNode first = this.nodes.start();
		ClusterNode second = this.nodes.start(Duration.ofMinutes(5));
		try (ClusterLock lock = first.locks().tryAcquire("invoice", Patience.LIMIT)) {
			assertThat(lock).isNotNull();
			FutureTask<ClusterLock> attempt = new FutureTask<>(
					() -> second.locks().tryAcquire("invoice", Duration.ofMinutes(5)));
			Thread waiting = new Thread(attempt);
			waiting.start();
			TestNodes.await("the thread waits", () -> waiting.getState() == Thread.State.TIMED_WAITING);
			CompletableFuture.runAsync(second::close).get(Patience.SECONDS, TimeUnit.SECONDS);
			assertThat(attempt).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withMessageContaining("leaves the cluster");
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> second.locks().tryAcquire("other", Duration.ofMinutes(5)))
				.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(LockNotAcquiredException.Reason.STOPPED));
		}
		assertThat(isFree(first)).isTrue();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMemberLeavesWithALockThatItKeepsAfterItsWork() throws Exception {
		this.nodes.start();
		ClusterNode second = this.nodes.start(Duration.ofMinutes(5));
		HeldLock lock = ((DefaultClusterLocks) second.locks()).tryClaim(LockName.ofKey("invoice"), Patience.LIMIT,
				Duration.ZERO);
		assertThat(lock).isNotNull();
		CompletableFuture<Void> left = CompletableFuture.runAsync(second::close);
		assertThat(left).as("work runs under the lock").isNotDone();
		lock.keep();
		left.get(Patience.SECONDS, TimeUnit.SECONDS);
	}

	@Test
	@Tag("slow")
	void theHolderIsInterruptedBeforeAnotherMemberGetsALockWithAnExpiredLease() throws Exception {
		ClusterNode first = this.nodes.start();
		ClusterNode second = this.nodes.start();
		Future<Boolean> held = holdUntilInterrupted(second);
		second.cluster().leave();
		try (ClusterLock lock = first.locks().tryAcquire("invoice", LONG)) {
			assertThat(lock).isNotNull();
			assertThat(held).isDone();
			assertThat(held.get()).isFalse();
		}
	}

	@Test
	void theHolderIsInterruptedWhenItsNodeStops() throws Exception {
		ClusterNode node = this.nodes.start(Duration.ofMillis(100));
		Future<Boolean> held = holdUntilInterrupted(node);
		node.close();
		assertThat(held).succeedsWithin(Patience.LIMIT).isEqualTo(false);
	}

	/** Returns whether the lock is still held after the interruption. */
	private static Future<Boolean> holdUntilInterrupted(ClusterNode node) throws InterruptedException {
		CountDownLatch acquired = new CountDownLatch(1);
		FutureTask<Boolean> work = new FutureTask<>(() -> {
			try (ClusterLock lock = node.locks().tryAcquire("invoice", Patience.LIMIT)) {
				assertThat(lock).isNotNull();
				acquired.countDown();
				assertThatExceptionOfType(InterruptedException.class).isThrownBy(new CountDownLatch(1)::await);
				return lock.isHeld();
			}
		});
		new Thread(work).start();
		assertThat(acquired.await(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
		return work;
	}

	@Test
	@Tag("slow")
	void aLockWhoseLeaseIsOverdueIsNotReportedAsLostAtOnce() throws Exception {
		this.nodes.start();
		ClusterNode second = this.nodes.start();
		ClusterLock lock = second.locks().tryAcquire("invoice", LONG);
		assertThat(lock).isNotNull();
		second.cluster().leave();
		TestNodes.await("the lease is overdue", () -> !lock.isHeld());
		assertThat(((DefaultClusterLocks) second.locks()).release(LockName.ofKey("invoice"))).isTrue();
	}

	@Test
	void anyThreadFreesTheLockOfAThreadThatHasEnded() throws Exception {
		ClusterNode node = this.nodes.start();
		FutureTask<ClusterLock> twice = new FutureTask<>(() -> {
			node.locks().acquire("invoice", Patience.LIMIT);
			return node.locks().acquire("invoice", Patience.LIMIT);
		});
		Thread holder = new Thread(twice);
		holder.start();
		holder.join();
		assertThat(isFree(node)).isFalse();
		twice.get().close();
		assertThat(isFree(node)).isTrue();
		assertThat(((DefaultClusterLocks) node.locks()).held()).isZero();
	}

	@Test
	void noAcquisitionOfAThreadThatHasEndedIsHeldAfterOneIsClosed() throws Exception {
		ClusterLocks locks = this.nodes.start().locks();
		FutureTask<List<ClusterLock>> twice = new FutureTask<>(
				() -> List.of(locks.acquire("invoice", Patience.LIMIT), locks.acquire("invoice", Patience.LIMIT)));
		Thread thread = new Thread(twice);
		thread.start();
		thread.join();
		twice.get().get(1).close();
		try (ClusterLock next = locks.acquire("invoice", Patience.LIMIT)) {
			assertThat(next.isHeld()).isTrue();
			assertThat(twice.get().get(0).isHeld()).isFalse();
		}
	}

	@Test
	void anyThreadFreesTheLockOfAThreadThatIsAboutToEnd() throws Exception {
		ClusterNode node = this.nodes.start();
		FutureTask<ClusterLock> acquired = new FutureTask<>(() -> node.locks().acquire("invoice", Patience.LIMIT));
		Thread closing = Thread.currentThread();
		new Thread(() -> {
			acquired.run();
			while (closing.getState() != Thread.State.TIMED_WAITING) {
				Thread.onSpinWait();
			}
		}).start();
		acquired.get().close();
		assertThat(isFree(node)).isTrue();
	}

	@Test
	void aShortAttemptGetsAFreeLock() throws Exception {
		this.nodes.start();
		ClusterLocks locks = this.nodes.start().locks();
		locks.acquire("first", Patience.LIMIT).close();
		for (Duration timeout : List.of(Duration.ofNanos(1), Duration.ZERO, Duration.ofSeconds(Long.MIN_VALUE),
				Duration.ofSeconds(Long.MAX_VALUE))) {
			try (ClusterLock lock = locks.tryAcquire("invoice", timeout)) {
				assertThat(lock).as("with %s", timeout).isNotNull();
			}
		}
	}

	@Test
	void onlyTheThreadThatAcquiredALockReleasesIt() throws Exception {
		ClusterNode node = this.nodes.start();
		try (ClusterLock lock = node.locks().tryAcquire("invoice", Patience.LIMIT)) {
			assertThat(lock).isNotNull();
			assertThatExceptionOfType(Exception.class)
				.isThrownBy(() -> CompletableFuture.runAsync(lock::close).get(Patience.SECONDS, TimeUnit.SECONDS))
				.withCauseInstanceOf(IllegalMonitorStateException.class);
		}
	}

}
