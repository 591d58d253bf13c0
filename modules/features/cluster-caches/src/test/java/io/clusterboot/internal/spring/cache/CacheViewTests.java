package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.clusterboot.internal.spring.cache.CacheMessage.Invalidation;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueRetrievalException;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link CacheView} and the rules behind it, with one race in each.
 */
@Timeout(value = Patience.SECONDS, threadMode = ThreadMode.SEPARATE_THREAD)
class CacheViewTests {

	private static final Duration BOUND = FakeMember.BOUND;

	private static final Invalidation OF_A = new Invalidation("prices", new KeyCodec().encode("a").orElseThrow());

	private static final Invalidation OF_ALL = Invalidation.ofAllKeys("prices");

	private final FakeMember member = new FakeMember();

	private final List<Invalidation> sent = this.member.invalidations;

	private Cache target = new CaffeineCache("prices",
			Caffeine.newBuilder().maximumSize(100_000).recordStats().buildAsync(), true);

	private final AtomicLong now = this.member.now;

	private SharedCache shared = this.member.share(this.target);

	private Cache view() {
		return this.shared.viewOf(this.target);
	}

	private Cache transactionAware() {
		return Decorators.replaceTarget(new TransactionAwareCacheDecorator(this.target), view());
	}

	private Object stored(Object key) {
		return this.target.get(key, Object.class);
	}

	@Test
	void loadsEvictNothing() throws Exception {
		Cache view = view();
		assertThat(view.retrieve("a")).isNull();
		CompletableFuture.runAsync(() -> view.put("a", 1)).get();
		view().get("b", () -> 2);
		view().retrieve("c", () -> CompletableFuture.completedFuture(3)).get();
		view().putIfAbsent("d", 4);
		assertThat(List.of("a", "b", "c", "d")).map(this::stored).containsExactly(1, 2, 3, 4);
		assertThat(this.sent).isEmpty();
	}

	@Test
	void loadWhoseMethodChangesItsKeyEvictsNothing() {
		List<String> key = new CopyOnWriteArrayList<>(List.of("b", "a"));
		Cache view = view();
		view.get(key);
		key.sort(null);
		view.put(key, 1);
		assertThat(this.sent).isEmpty();
	}

	@Test
	void keptViewTellsManyLoadsFromAWrite() {
		Cache kept = view();
		List.of("a", "b", "c").forEach(kept::get);
		List.of("b", "c").forEach((key) -> kept.put(key, 1));
		assertThat(this.sent).isEmpty();
		view().get("a", () -> 1);
		kept.put("a", kept.get("a", Integer.class) + 1);
		assertThat(this.sent).containsExactly(OF_A);
	}

	@Test
	void keptViewDoesNotLendALaterMissToAnEarlierLoad() throws Exception {
		Cache kept = view();
		kept.get("a");
		this.shared.onMessage(OF_A);
		CompletableFuture.runAsync(() -> kept.get("a")).get();
		kept.put("a", "old");
		assertThat(stored("a")).isNull();
	}

	@Test
	void loadWhoseMissAKeptViewHasForgottenIsStillChecked() {
		Cache kept = view();
		kept.get("a");
		this.shared.onMessage(OF_A);
		for (int key = 0; key < Misses.CAPACITY; key++) {
			kept.get(key);
		}
		kept.put("a", "old");
		assertThat(stored("a")).isNull();
		assertThat(this.sent).containsExactly(OF_A);
	}

	@Test
	void writeThatPassesForARejectedLoadLeavesNoOldValue() {
		Cache kept = view();
		kept.get("a");
		this.shared.onMessage(OF_A);
		view().get("a", () -> "old");
		kept.put("a", "new");
		assertThat(stored("a")).isNull();
	}

	@Test
	void eachSubscriptionToAReactiveLoadIsALoad() {
		Cache view = view();
		assertThat(view.retrieve("a")).isNull();
		view.put("a", "old");
		view.put("a", "old");
		assertThat(stored("a")).isEqualTo("old");
		this.shared.onMessage(OF_A);
		view.put("a", "old");
		view.put("a", "old");
		assertThat(stored("a")).isNull();
		assertThat(this.sent).isEmpty();
	}

	@Test
	void rejectedWriteIsRejectedAgain() {
		Cache view = view();
		this.shared.onMessage(OF_A);
		view.put("a", "old");
		view.put("a", "old");
		assertThat(stored("a")).isNull();
	}

	@Test
	void ownChangesRejectNoPutOfAKeptView() throws Exception {
		Cache view = view();
		view().clear();
		view.get("a");
		view.evict("a");
		view.put("a", 1);
		assertThat(stored("a")).isEqualTo(1);
		CompletableFuture.runAsync(() -> view.put("a", 2)).get();
		assertThat(stored("a")).isEqualTo(2);
	}

	@Test
	void cacheThatLoadsFromAnotherIsClearedWithIt() {
		this.member.cutOff();
		Cache other = new ConcurrentMapCache("outer");
		Cache inner = view();
		Cache outer = this.member.share(other).viewOf(other);
		Callable<Long> load = () -> inner.get("a", this.now::get);
		inner.get("a", this.now::get);
		this.now.set(BOUND.toNanos() / 2);
		assertThat(outer.get("a", load)).isZero();
		this.now.set(BOUND.toNanos());
		assertThat(outer.get("a", load)).isEqualTo(BOUND.toNanos());
	}

	@Test
	void loadThatAnInvalidationOvertakesIsNotStored() {
		for (Invalidation invalidation : List.of(OF_A, OF_ALL)) {
			Cache view = view();
			view.get("a");
			CompletableFuture<Object> loading = new CompletableFuture<>();
			CompletableFuture<Object> retrieved = view().retrieve("a", () -> loading);
			this.shared.onMessage(invalidation);
			view.put("a", "old");
			loading.complete("old");
			assertThat(retrieved).isCompletedWithValue("old");
			assertThat(stored("a")).isNull();
		}
	}

	/** Caffeine alone blocks the eviction, and its clearing overlooks the load. */
	@Test
	void invalidationNeitherWaitsForASynchronizedLoadNorOverlooksIt() throws Exception {
		this.target = new CaffeineCache("prices", Caffeine.newBuilder().maximumSize(10).build());
		this.shared = this.member.share(this.target);
		for (Invalidation invalidation : List.of(OF_A, OF_ALL)) {
			this.target.clear();
			CompletableFuture<String> database = new CompletableFuture<>();
			FutureTask<String> first = startWaiting(() -> view().get("a", database::get));
			this.shared.onMessage(invalidation);
			assertThat(view().get("a", () -> "new")).isEqualTo("new");
			database.complete("old");
			assertThat(first.get()).isEqualTo("old");
			assertThat(stored("a")).isEqualTo("new");
		}
	}

	@Test
	void concurrentCallersShareOneLoadAndRetryAfterItsFailure() throws Exception {
		CompletableFuture<String> failing = new CompletableFuture<>();
		CompletableFuture<String> working = new CompletableFuture<>();
		FutureTask<String> first = startWaiting(() -> view().get("a", failing::get));
		FutureTask<String> second = startWaiting(() -> view().get("a", working::get));
		failing.completeExceptionally(new IllegalStateException());
		assertThat(first).failsWithin(BOUND).withThrowableThat().withCauseInstanceOf(ValueRetrievalException.class);
		while (working.getNumberOfDependents() == 0) {
			Thread.onSpinWait();
		}
		FutureTask<String> third = startWaiting(() -> view().get("a", () -> "third"));
		CompletableFuture<String> fourth = view().retrieve("a", () -> CompletableFuture.completedFuture("fourth"));
		working.complete("second");
		assertThat(List.of(second.get(), third.get(), fourth.get())).containsOnly("second");
	}

	@Test
	void synchronizedLoadCountsOneMissAndCachesNull() {
		assertThat(view().<Object>get("a", () -> null)).isNull();
		assertThat(view().<Object>get("a", () -> "again")).isNull();
		assertThat(((CaffeineCache) this.target).getNativeCache().stats().missCount()).isOne();
	}

	@Test
	void asynchronousLoadSurvivesTheCancellationOfACallerAndForgetsAFailure() {
		CompletableFuture<Object> loading = new CompletableFuture<>();
		view().retrieve("a", () -> loading).cancel(true);
		CompletableFuture<Object> second = view().retrieve("a", CompletableFuture::new);
		loading.completeExceptionally(new ArithmeticException());
		assertThat(second).failsWithin(BOUND).withThrowableThat().withCauseInstanceOf(ArithmeticException.class);
		assertThatExceptionOfType(ArithmeticException.class).isThrownBy(() -> view().retrieve("a", () -> {
			throw new ArithmeticException();
		}).join());
		assertThat(view().retrieve("a", () -> CompletableFuture.completedFuture(1))).isCompletedWithValue(1);
	}

	@Test
	void loaderThatReadsItsOwnKeyDoesNotWaitForItself() {
		assertThat(view().get("a", () -> view().get("a", () -> 1) + 1)).isEqualTo(2);
	}

	@Test
	void eachKindOfChangeIsSent() {
		view().put("a", 1);
		assertThat(view().evictIfPresent("a")).isTrue();
		assertThat(view().evictIfPresent("a")).isFalse();
		view().evict("a");
		view().clear();
		assertThat(view().invalidate()).isFalse();
		view().evict(new Object());
		assertThat(this.sent).containsExactly(OF_A, OF_A, OF_A, OF_A, OF_ALL, OF_ALL, OF_ALL);
	}

	@Test
	void writeThatTheProviderRejectsStillEvictsEverywhere() {
		this.target = new ConcurrentMapCache("prices", false);
		this.shared = this.member.share(this.target);
		view().get("a", () -> "old");
		assertThatIllegalArgumentException().isThrownBy(() -> view().put("a", null));
		assertThat(stored("a")).isNull();
		assertThat(this.sent).containsExactly(OF_A);
	}

	@Test
	void evictionInATransactionIsRepeatedAndSentAtItsEnd() {
		for (boolean commit : List.of(true, false)) {
			this.sent.clear();
			inTransaction(commit, () -> {
				view().evict("a");
				view().get("a", () -> "loaded meanwhile");
				assertThat(this.sent).isEmpty();
			});
			assertThat(stored("a")).isNull();
			assertThat(this.sent).containsExactly(OF_A);
		}
	}

	@Test
	void writeInATransactionIsKeptOnlyIfItIsCommitted() {
		inTransaction(true, () -> view().put("a", 1));
		assertThat(stored("a")).isEqualTo(1);
		inTransaction(false, () -> view().put("a", 2));
		assertThat(stored("a")).isNull();
		inTransaction(true, () -> {
			view().put("a", 3);
			TransactionSynchronizationManager.getSynchronizations().forEach((each) -> each.savepointRollback("nested"));
		});
		assertThat(stored("a")).isNull();
	}

	@Test
	void deferredPutsOfATransactionAwareCacheAreChecked() {
		inTransaction(true, () -> {
			Cache load = transactionAware();
			load.get("a");
			load.put("a", "old");
			this.shared.onMessage(OF_A);
			transactionAware().put("b", "new");
		});
		assertThat(stored("a")).isNull();
		assertThat(stored("b")).isEqualTo("new");
		assertThat(this.sent).hasSize(1);
	}

	@Test
	void loadDoesNotOutliveARollback() {
		CompletableFuture<Object> loading = new CompletableFuture<>();
		Cache later = view();
		inTransaction(false, () -> {
			Cache view = view();
			view.get("a");
			view.put("a", "uncommitted");
			view().putIfAbsent("b", "uncommitted");
			view().get("c", () -> "uncommitted");
			assertThat(view().retrieve("d", () -> loading)).isNotDone();
			assertThat(later.retrieve("e")).isNull();
		});
		loading.complete("uncommitted");
		later.put("e", "uncommitted");
		assertThat(List.of("a", "b", "c", "d", "e")).map(this::stored).containsOnlyNulls();
		assertThat(this.sent).isEmpty();
	}

	@Test
	void synchronizedLoadOfATransactionAwareCacheDoesNotOutliveARollback() {
		inTransaction(false, () -> {
			transactionAware().evict("a");
			transactionAware().get("a", () -> "uncommitted");
			transactionAware().retrieve("b", () -> CompletableFuture.completedFuture("uncommitted")).join();
		});
		inTransaction(true, () -> transactionAware().get("c", () -> "committed"));
		assertThat(List.of("a", "b", "c")).map(this::stored).containsExactly(null, null, "committed");
		assertThat(this.sent).isEmpty();
	}

	@Test
	void memberThatIsNotCurrentClearsOncePerBound() {
		this.member.cutOff();
		this.target.put("a", -1L);
		assertThat(view().get("a", this.now::get)).isZero();
		this.now.set(BOUND.toNanos() - 1);
		assertThat(view().get("a", this.now::get)).isZero();
		this.now.set(BOUND.toNanos());
		assertThat(view().get("a", this.now::get)).isEqualTo(BOUND.toNanos());
	}

	@Test
	void evictionThatFailsMakesTheNextReadClear() {
		AtomicBoolean broken = new AtomicBoolean(true);
		this.target = new ConcurrentMapCache("prices") {

			@Override
			public void evict(Object key) {
				if (broken.getAndSet(false)) {
					throw new IllegalStateException();
				}
			}

		};
		this.shared = this.member.share(this.target);
		view().get("a", () -> "old");
		assertThatIllegalStateException().isThrownBy(() -> this.shared.onMessage(OF_A));
		assertThat(view().get("a")).isNull();
	}

	private static FutureTask<String> startWaiting(Callable<String> call) throws InterruptedException {
		FutureTask<String> task = new FutureTask<>(call);
		Thread thread = new Thread(task);
		thread.setDaemon(true);
		thread.start();
		while (thread.getState() != Thread.State.WAITING && !task.isDone()) {
			Thread.sleep(1);
		}
		return task;
	}

	private static void inTransaction(boolean commit, Runnable work) {
		TransactionSynchronizationManager.initSynchronization();
		TransactionSynchronizationManager.setActualTransactionActive(true);
		try {
			work.run();
			if (commit) {
				TransactionSynchronizationUtils.triggerAfterCommit();
			}
			TransactionSynchronizationUtils.triggerAfterCompletion(commit ? TransactionSynchronization.STATUS_COMMITTED
					: TransactionSynchronization.STATUS_ROLLED_BACK);
		}
		finally {
			TransactionSynchronizationManager.clear();
		}
	}

}
