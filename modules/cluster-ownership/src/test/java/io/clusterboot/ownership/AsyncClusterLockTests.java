package io.clusterboot.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException.Reason;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AsyncClusterLock} with real nodes.
 */
@Timeout(2 * Patience.SECONDS)
class AsyncClusterLockTests {

	private static final Duration LONG = Duration.ofSeconds(30);

	private final TestNodes nodes = new TestNodes();

	private final ClusterNode node = this.nodes.start(Duration.ofMillis(100));

	private final ClusterLocks locks = this.node.locks();

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void attemptsOfOneThreadTakeTurns() throws Exception {
		AtomicInteger inside = new AtomicInteger();
		List<CompletableFuture<Integer>> all = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			all.add(this.locks.withLock("invoice", Patience.LIMIT, (lock) -> {
				inside.incrementAndGet();
				return CompletableFuture.supplyAsync(inside::getAndDecrement,
						CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS));
			}));
		}
		assertThat(all).map(CompletableFuture::join).containsOnly(1);
	}

	@Test
	void anyThreadClosesTheLock() throws Exception {
		AsyncClusterLock lock = this.locks.acquireAsync("invoice", Patience.LIMIT).get();
		assertThat(lock.isHeld()).isTrue();
		assertThat(((DefaultClusterLocks) this.locks).held()).isOne();
		assertThat(this.locks.tryAcquire("invoice", Duration.ZERO)).isNull();
		CompletableFuture.runAsync(lock::close).get();
		lock.close();
		assertThat(lock.isHeld()).isFalse();
		assertThat(lock.whenLost()).isNotDone();
		assertFree();
	}

	@Test
	void aCallbackMayBlockOnAnotherLock() throws Exception {
		AsyncClusterLock first = this.locks.acquireAsync("invoice", Patience.LIMIT).get();
		CompletableFuture<String> thread = this.locks.acquireAsync("invoice", Patience.LIMIT).thenApply((lock) -> {
			this.locks.acquireAsync("other", Patience.LIMIT).join().close();
			lock.close();
			return Thread.currentThread().getName();
		});
		first.close();
		TestNodes.await("the callback has ended", thread::isDone);
		assertThat(thread).isCompletedWithValue("cluster-lock");
	}

	@Test
	void anAttemptFailsWithItsReason() throws Exception {
		AsyncClusterLock lock = this.locks.acquireAsync("invoice", Patience.LIMIT).get();
		assertRefused(this.locks.acquireAsync("invoice", Duration.ZERO), Reason.HELD);
		assertRefused(this.locks.acquireAsync("invoice", Duration.ofMillis(100)), Reason.HELD);
		CompletableFuture<AsyncClusterLock> waiting = this.locks.acquireAsync("invoice", Duration.ofDays(1));
		CompletableFuture<Void> lost = lock.whenLost();
		this.node.close();
		assertRefused(waiting, Reason.STOPPED);
		assertRefused(this.locks.acquireAsync("other", Patience.LIMIT), Reason.STOPPED);
		assertThat(lost).succeedsWithin(Patience.LIMIT);
		assertThat(lock.isHeld()).isFalse();
	}

	@Test
	void anAttemptThatItsCallerEndsLeavesTheQueue() throws Exception {
		AsyncClusterLock lock = this.locks.acquireAsync("invoice", Patience.LIMIT).get();
		DefaultClusterLocks counting = (DefaultClusterLocks) this.locks;
		this.locks.acquireAsync("invoice", Patience.LIMIT).cancel(true);
		this.locks.acquireAsync("invoice", Patience.LIMIT).completeExceptionally(new TimeoutException());
		this.locks.withLock("invoice", Patience.LIMIT, (held) -> new CompletableFuture<>()).cancel(true);
		assertThat(counting.attempts()).as("attempts that have ended").isEqualTo(4);
		lock.close();
		assertFree();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aCancellationAtAnyMomentLeavesTheLockFree() throws Exception {
		assertFree();
		for (int i = 0; i < 500; i++) {
			CompletableFuture<AsyncClusterLock> attempt = this.locks.acquireAsync("invoice", Patience.LIMIT);
			LockSupport.parkNanos(i * 1000L);
			if (!attempt.cancel(true)) {
				attempt.get().close();
			}
			CompletableFuture<String> work = this.locks.withLock("invoice", Patience.LIMIT,
					(lock) -> CompletableFuture.completedFuture("done"));
			LockSupport.parkNanos(i * 1000L);
			work.cancel(true);
		}
		assertFree();
	}

	@Test
	void workThatHasBegunKeepsTheLockAfterACancellation() throws Exception {
		CompletableFuture<AsyncClusterLock> begun = new CompletableFuture<>();
		CompletableFuture<String> work = new CompletableFuture<>();
		CompletableFuture<String> result = this.locks.withLock("invoice", Patience.LIMIT, (lock) -> {
			begun.complete(lock);
			return work;
		});
		AsyncClusterLock lock = begun.get();
		result.cancel(true);
		assertThat(lock.isHeld()).isTrue();
		work.complete("done");
		assertFree();
	}

	@Test
	void workThatThrowsReleasesTheLock() throws Exception {
		List<AsyncClusterLock> handles = new ArrayList<>();
		CompletableFuture<String> result = this.locks.withLock("invoice", Patience.LIMIT, (lock) -> {
			handles.add(lock);
			throw new ArithmeticException();
		});
		assertThat(result).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(ArithmeticException.class);
		assertThat(handles).singleElement().matches((lock) -> !lock.isHeld());
	}

	@Test
	void aDroppedHandleIsReleased() throws Exception {
		CompletableFuture<Void> lost = this.locks.acquireAsync("invoice", Patience.LIMIT).get().whenLost();
		TestNodes.await("the handle is collected", () -> {
			System.gc();
			return lost.isDone();
		});
		assertFree();
	}

	@Test
	@Tag("slow")
	void theHolderLearnsOfTheLossBeforeAnotherMemberGetsTheLock() throws Exception {
		ClusterNode second = this.nodes.start();
		AsyncClusterLock lock = second.locks().acquireAsync("invoice", LONG).get();
		CompletableFuture<Void> lost = lock.whenLost();
		second.cluster().leave().get();
		this.locks.acquire("invoice", LONG).close();
		assertThat(lost).isCompleted();
		lock.close();
	}

	private void assertFree() throws InterruptedException {
		this.locks.acquire("invoice", Patience.LIMIT).close();
		TestNodes.await("no lock counts as held", () -> ((DefaultClusterLocks) this.locks).held() == 0);
	}

	private static void assertRefused(CompletableFuture<AsyncClusterLock> attempt, Reason reason) {
		assertThat(attempt).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(LockNotAcquiredException.class,
					(failure) -> assertThat(failure.reason()).isEqualTo(reason));
	}

}
