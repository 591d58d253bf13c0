package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.clusterboot.internal.spring.cache.KeyUse.Loader;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/** Tests the two bounds of {@link SharedCache} on two members with one clock. */
class SharedCacheTests {

	private static final Duration BOUND = FakeMember.BOUND;

	private final Replica one = new Replica();

	private final Replica two = new Replica();

	SharedCacheTests() {
		this.one.member.others = this.two.shared::onMessage;
		this.two.member.others = this.one.shared::onMessage;
	}

	private void pass(Duration time) {
		this.one.member.now.addAndGet(time.toNanos());
		this.two.member.now.addAndGet(time.toNanos());
	}

	@Test
	void oldValueThatIsLoadedAfterItsEvictionEndsWithTheBound() {
		this.one.cache().evict("a");
		pass(BOUND.minusMillis(1));
		for (Replica replica : List.of(this.one, this.two)) {
			replica.load("a", "old");
			replica.load("b", "unchanged");
			assertThat(replica.read("a")).isEqualTo("old");
		}
		pass(Duration.ofMillis(1));
		for (Replica replica : List.of(this.one, this.two)) {
			assertThat(replica.read("a")).isNull();
			assertThat(replica.read("b")).isEqualTo("unchanged");
			replica.load("a", "new");
		}
		pass(BOUND.multipliedBy(2));
		assertThat(List.of(this.one.read("a"), this.two.read("a"))).containsOnly("new");
	}

	@Test
	void oldValueThatIsLoadedLateEndsWithTheBoundAlthoughTheCachesWereIdle() {
		pass(BOUND.multipliedBy(4));
		this.two.member.lag = Duration.ofSeconds(3);
		this.one.cache().evict("a");
		pass(BOUND.minusSeconds(2));
		this.two.load("a", "old");
		assertThat(this.two.read("a")).isEqualTo("old");
		pass(Duration.ofSeconds(2));
		assertThat(this.two.read("a")).isNull();
	}

	@Test
	void memberThatIsAloneKeepsWhatItPuts() {
		this.one.member.alone = true;
		Cache kept = this.one.cache();
		kept.clear();
		kept.put("a", 1);
		kept.put("a", 2);
		kept.putIfAbsent("b", new Object());
		pass(BOUND.multipliedBy(2));
		assertThat(this.one.read("a")).isEqualTo(2);
		assertThat(this.one.read("b")).isNotNull();
	}

	@Test
	void putThatFollowsALaterWriteOfAnotherMemberEndsWithTheBound() {
		this.two.cache().put("a", "new");
		pass(BOUND.multipliedBy(2));
		assertThat(this.one.read("b")).isNull();
		this.one.cache().put("a", "old");
		assertThat(this.one.read("a")).isEqualTo("old");
		pass(BOUND);
		assertThat(this.one.read("a")).isNull();
	}

	@Test
	void handWrittenLoadsOfTheSameValueStay() {
		this.one.missAndPut("a", new Price("ACME", List.of(7L)));
		this.two.missAndPut("a", new Price("ACME", List.of(7L)));
		pass(BOUND.multipliedBy(2));
		assertThat(this.one.read("a")).isNotNull().isEqualTo(this.two.read("a"));
	}

	@Test
	void writeAfterAMissReachesTheOtherMemberWithinTheBound() {
		this.two.load("a", "old");
		this.two.load("b", "old");
		this.one.missAndPut("a", "new");
		this.one.cache().putIfAbsent("b", "new");
		pass(BOUND);
		assertThat(List.of("a", "b")).map(this.two::read).containsOnlyNulls();
		assertThat(List.of("a", "b")).map(this.one::read).containsOnly("new");
	}

	@Test
	void valuesThatAlwaysDifferCostEachMemberOneLoadForEachBound() {
		AtomicInteger tokens = new AtomicInteger();
		for (int second = 0; second < 30 * BOUND.toSeconds(); second++) {
			for (Replica replica : List.of(this.one, this.two)) {
				if (replica.read("token") == null) {
					replica.cache().put("token", tokens.incrementAndGet());
				}
			}
			pass(Duration.ofSeconds(1));
		}
		assertThat(tokens).hasValueLessThanOrEqualTo(2 * 30);
	}

	@Test
	void eachOfManyWritesAfterAMissReachesAMemberThatAlsoWrites() {
		for (int price = 0; price < 10; price += 2) {
			this.one.missAndPut("a", price);
			pass(BOUND);
			this.two.missAndPut("a", price + 1);
			pass(BOUND);
		}
	}

	@Test
	void evictionKeepsItsKeyIfTheTransactionReusesTheList() {
		this.two.load(List.of(1L), "old");
		new TransactionTemplate(new Database()).executeWithoutResult((status) -> {
			List<Long> batch = new ArrayList<>(List.of(1L));
			this.one.cache().evict(batch);
			batch.clear();
		});
		assertThat(this.two.read(List.of(1L))).isNull();
	}

	@Test
	void eachOfManyWritesAfterAMissReachesAMemberThatLoadsItself() {
		for (int price = 0; price < 10; price++) {
			this.one.target.clear();
			this.one.missAndPut("a", price);
			pass(BOUND);
			this.two.missAndPut("a", price);
			pass(BOUND);
		}
	}

	@Test
	void loadsThatCannotBeComparedEvictNothing() {
		Object plainKey = new Object();
		for (Replica replica : List.of(this.one, this.two)) {
			replica.load("other", "unchanged");
			replica.missAndPut(plainKey, 1);
			replica.missAndPut("large", new byte[1 << 20]);
			replica.member.assumptions.add(Assumption.PUT_IS_LOAD);
			replica.missAndPut("closed", new Object());
		}
		pass(BOUND.multipliedBy(2));
		assertThat(List.of(plainKey, "other", "large", "closed")).allMatch((key) -> this.one.read(key) != null)
			.allMatch((key) -> this.two.read(key) != null);
	}

	@Test
	void loadThatAsksTheManagerAgainEvictsNothing() {
		for (Replica replica : List.of(this.one, this.two)) {
			assertThat(replica.cache().get("a")).isNull();
			replica.cache().put("a", "same");
		}
		pass(BOUND.multipliedBy(2));
		assertThat(List.of(this.one.read("a"), this.two.read("a"))).containsOnly("same");
	}

	@Test
	void longTransactionLoadsEachValueOnceForEachChange() {
		Database database = new Database();
		TransactionObserver.observe(database);
		AtomicInteger loads = new AtomicInteger();
		new TransactionTemplate(database).executeWithoutResult((status) -> {
			CompletableFuture.runAsync(this.two.cache()::clear).join();
			IntStream.range(0, 1000).forEach((row) -> this.one.cache().get(row % 20, loads::incrementAndGet));
			assertThat(loads).hasValue(20);
			CompletableFuture.runAsync(() -> this.two.cache().evict(7)).join();
			this.one.cache().evict(8);
			IntStream.range(0, 1000).forEach((row) -> this.one.cache().get(row % 20, loads::incrementAndGet));
			assertThat(loads).hasValue(22);
			assertThat(TransactionSynchronizationManager.getSynchronizations()).hasSize(1);
		});
		assertThat(this.one.read(1)).isNull();
	}

	@Test
	void transactionThatChangesTooManyKeysClearsOnce() {
		this.two.load("other", "old");
		new TransactionTemplate(new Database()).executeWithoutResult(
				(status) -> IntStream.rangeClosed(0, PendingChanges.CAPACITY).forEach(this.one.cache()::evict));
		assertThat(this.one.member.invalidations).containsExactly(CacheMessage.Invalidation.ofAllKeys("prices"));
		assertThat(this.two.read("other")).isNull();
	}

	@Test
	void transactionThatForgetsAnEvictionStillKeepsItsPuts() {
		new TransactionTemplate(new Database()).executeWithoutResult((status) -> {
			this.one.cache().evict("a");
			CompletableFuture.runAsync(() -> this.one.load("a", "old")).join();
			IntStream.range(0, 12_000).forEach((key) -> this.one.cache().put(key, "new"));
		});
		assertThat(this.one.read("a")).isNull();
		pass(BOUND);
		assertThat(IntStream.range(0, 12_000)).allMatch((key) -> this.one.read(key) != null);
	}

	@Test
	void tooManyWritesAfterAMissReachTheOtherMemberAfterALateCommit() {
		new TransactionTemplate(new Database()).executeWithoutResult((status) -> {
			IntStream.rangeClosed(0, PendingChanges.CAPACITY).forEach((key) -> this.one.missAndPut(key, "new"));
			pass(BOUND);
			CompletableFuture.runAsync(() -> this.two.load(PendingChanges.CAPACITY, "old")).join();
		});
		assertThat(this.two.read(PendingChanges.CAPACITY)).isNull();
	}

	@Test
	void keyThatCannotTravelIsFoundByItsFieldsOrByItsHashCode() {
		Shelf withAnotherCode = new Shelf(1, "", 7);
		Shelf withAnotherField = new Shelf(2, "read", 2);
		List.of(withAnotherCode, withAnotherField, Locale.ITALY).forEach((key) -> this.two.load(key, "old"));
		this.one.missAndPut(new Shelf(1, "", 1), "new");
		this.one.missAndPut(new Shelf(2, "written", 2), "new");
		pass(BOUND);
		assertThat(List.of(withAnotherCode, withAnotherField, Locale.ITALY)).map(this.two::read)
			.containsExactly(null, null, "old");
	}

	@Test
	void hitReadsNoOtherKeysToFindOneThatCannotTravel() {
		List<Shelf> others = IntStream.range(1, 100).mapToObj((number) -> new Shelf(number, "", number)).toList();
		others.forEach((key) -> this.two.load(key, "unchanged"));
		this.one.missAndPut(Locale.ITALY, "new");
		this.two.load(Locale.ITALY, "old");
		IntStream.range(0, 1000).forEach((key) -> this.two.load(key, "unchanged"));
		others.forEach((key) -> key.read = false);
		pass(BOUND);
		assertThat(this.two.read(Locale.ITALY)).isNull();
		assertThat(others).noneMatch((key) -> key.read);
	}

	@Test
	void writeAfterAMissReachesTheOtherKeysOfAnotherVersion() {
		this.two.member.versionsDiffer = true;
		this.two.load("7", "old");
		this.one.missAndPut(7L, "new");
		pass(BOUND);
		assertThat(this.two.read("7")).isNull();
	}

	@Test
	void changedParameterIsNoticedAlthoughBothMembersUseBothTypes() {
		Loader byEmail = new Loader("byEmail", "", "String");
		this.one.shared.keys().declare(KeyUse.of("shop", List.of(), List.of(byEmail, new Loader("byId", "", "Long"))));
		this.two.shared.keys()
			.declare(KeyUse.of("shop", List.of(), List.of(byEmail, new Loader("byId", "", "String"))));
		this.one.load("ann@example.com", "unchanged");
		this.one.load(8L, "old");
		this.two.load("7", "old");
		this.one.cache().evict(7L);
		this.two.cache().evict("8");
		pass(BOUND);
		assertThat(this.two.read("7")).isNull();
		assertThat(this.one.read(8L)).isNull();
	}

	@Test
	void evictionWithoutAKeyUseClearsTheCache() {
		this.two.load("nail", "old");
		this.two.shared
			.onMessage(new CacheMessage.Invalidation("prices", new KeyCodec().encode("v2:nail").orElseThrow()));
		pass(BOUND);
		assertThat(this.two.read("nail")).isNull();
	}

	@Test
	void manyRollbacksToSavepointsLoseNoEvictionAndOnlyTheEarlierPuts() {
		this.two.load("a", "old");
		new TransactionTemplate(new Database()).executeWithoutResult((status) -> {
			this.one.cache().put("a", "undone");
			for (int row = 0; row < 100_000; row++) {
				TransactionSynchronizationManager.getSynchronizations()
					.forEach((each) -> each.savepointRollback("row"));
			}
			this.one.cache().put("b", "committed");
		});
		assertThat(List.of(this.one, this.two)).map((replica) -> replica.read("a")).containsOnlyNulls();
		assertThat(this.one.read("b")).isEqualTo("committed");
	}

	@Test
	void rollbackOfAReadOnlyTransactionKeepsItsLoads() {
		TransactionTemplate readOnly = new TransactionTemplate(new Database());
		readOnly.setReadOnly(true);
		readOnly.executeWithoutResult((status) -> {
			this.one.load("a", "committed");
			status.setRollbackOnly();
		});
		assertThat(this.one.read("a")).isEqualTo("committed");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void moreLoadsThanWaitForTheirReviewAllStay() {
		int keys = 3 * Reviews.CAPACITY / 2;
		for (int key = 0; key < keys; key++) {
			this.one.missAndPut(key, "same");
			this.two.missAndPut(key, "same");
		}
		pass(BOUND);
		assertThat(IntStream.range(0, keys)).allMatch((key) -> this.two.read(key) != null);
	}

	@Test
	void aBurstMakesNoReviewRunEarlyThatCoversManyChanges() {
		CoveredCache local = this.one.shared.local();
		AtomicInteger runs = new AtomicInteger();
		assertThat(this.one.read("a")).isNull();
		local.reviewOnTime((version) -> runs.incrementAndGet());
		for (int change = 0; change < 2 * Reviews.CAPACITY; change++) {
			local.review((version) -> {
			});
		}
		assertThat(runs).hasValue(0);
		pass(BOUND);
		assertThat(this.one.read("a")).isNull();
		assertThat(runs).hasValue(1);
	}

	@Test
	void loadCountsFromTheStartOfItsTransaction() {
		Database database = new Database();
		TransactionObserver.observe(database);
		TransactionTemplate inner = new TransactionTemplate(database);
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		new TransactionTemplate(database).executeWithoutResult((status) -> {
			this.one.shared
				.onMessage(new CacheMessage.Invalidation("prices", new KeyCodec().encode("a").orElseThrow()));
			pass(BOUND.multipliedBy(2));
			this.one.read("a");
			inner.executeWithoutResult((nested) -> this.one.load("c", "new"));
			this.one.load("a", "old");
			inner.executeWithoutResult((nested) -> assertThat(this.one.read("a")).isNull());
		});
		assertThat(this.one.read("a")).isNull();
		pass(BOUND.multipliedBy(2));
		assertThat(this.one.read("c")).isEqualTo("new");
	}

	@Test
	void transactionThatClearsCanFillTheCacheAgain() {
		Database database = new Database();
		TransactionObserver.observe(database);
		new TransactionTemplate(database).executeWithoutResult((status) -> {
			this.one.cache().clear();
			this.one.load("a", "new");
			assertThat(this.one.read("a")).isEqualTo("new");
		});
	}

	@Test
	void loadOfATransactionWhoseStartIsUnknownCountsFromItsFirstUseOfACache() {
		this.two.cache().evict("b");
		pass(BOUND.multipliedBy(2));
		this.one.read("c");
		new TransactionTemplate(new Database()).executeWithoutResult((status) -> {
			this.one.load("b", "new");
			CompletableFuture.runAsync(() -> this.two.cache().evict("a")).join();
			this.one.load("a", "old");
		});
		assertThat(this.one.read("a")).isNull();
		pass(BOUND);
		assertThat(this.one.read("b")).isEqualTo("new");
	}

	@Test
	void valueFromAnOldSnapshotDoesNotServeTheNextTransactionOfItsRequest() throws Exception {
		Database database = new Database();
		TransactionObserver.observe(database);
		AtomicInteger loads = new AtomicInteger();
		Runnable read = () -> this.two.cache().get("a", loads::incrementAndGet);
		inRequest(() -> {
			new TransactionTemplate(database).executeWithoutResult((status) -> {
				CompletableFuture.runAsync(() -> this.one.cache().evict("a")).join();
				read.run();
				read.run();
			});
			assertThat(loads).hasValue(1);
			for (int step = 0; step < 10; step++) {
				new TransactionTemplate(database).executeWithoutResult((status) -> read.run());
			}
			assertThat(loads).hasValue(2);
		});
	}

	private static void inRequest(Runnable work) throws Exception {
		ServletContext servlets = mock();
		WebRequests.Servlets.observe(servlets);
		ArgumentCaptor<Filter> filter = ArgumentCaptor.captor();
		verify(servlets).addFilter(anyString(), filter.capture());
		filter.getValue().doFilter(null, null, (request, response) -> work.run());
	}

	@Test
	void loadCountsFromTheStartOfItsWebRequest() throws Exception {
		inRequest(() -> {
			this.one.cache().evict("a");
			pass(BOUND.multipliedBy(2));
			this.one.load("a", "new");
			this.two.load("a", "old");
			assertThat(this.two.read("a")).isEqualTo("old");
		});
		assertThat(this.one.read("a")).isEqualTo("new");
		assertThat(this.two.read("a")).isNull();
	}

	@Test
	void keyOfAnotherShapeClearsTheCacheIfVersionsDiffer() {
		this.two.member.versionsDiffer = true;
		for (Object other : List.of(7, "7", new SimpleKey(7L, "EU"), new SimpleKey(7L, 1L, 2L), List.of(7L))) {
			pass(BOUND);
			this.two.load(7L, "old");
			this.two.load(new SimpleKey(7L, 1L), "old");
			this.one.cache().evict(new SimpleKey(8L, 2L));
			assertThat(this.two.read(7L)).isEqualTo("old");
			this.one.cache().evict(other);
			pass(BOUND);
			assertThat(this.two.read(7L)).as("after the eviction of %s", other).isNull();
		}
	}

	@Test
	void textThatOtherCodeHasBuiltClearsTheCacheIfVersionsDiffer() {
		this.two.member.versionsDiffer = true;
		this.two.load("nail", "old");
		this.one.cache().evict("v2:nail");
		pass(BOUND);
		assertThat(this.two.read("nail")).isNull();
		this.two.load("nail", "old");
		this.one.missAndPut("v2:nail", "new");
		pass(BOUND);
		assertThat(this.two.read("nail")).isNull();
	}

	@Test
	void otherKeysOfTheSameVersionClearNothing() {
		this.two.shared.keys().declareNamed(true);
		this.one.shared.keys().declareNamed(true);
		this.two.load("nail", "unchanged");
		List.of("screw", 7L, SimpleKey.EMPTY, new Price("A", List.of())).forEach(this.one.cache()::evict);
		pass(BOUND);
		assertThat(this.two.read("nail")).isEqualTo("unchanged");
	}

	@Test
	void noEntryOutlivesTheAgeLimitAndNotAllEndAtOnce() {
		AtomicInteger regionClearings = new AtomicInteger();
		this.one.shared.local().addRegion(new SharedRegion.Storage() {
			@Override
			public void invalidate() {
				throw new AssertionError("An expiry must not reject the loads of running transactions");
			}

			@Override
			public void expire() {
				regionClearings.incrementAndGet();
			}
		});
		List<Integer> keys = IntStream.range(0, 100).boxed().toList();
		for (int round = 1; round <= 3; round++) {
			keys.forEach((key) -> this.one.load(key, "old"));
			pass(FakeMember.MAX_AGE.minusSeconds(60));
			assertThat(keys).map(this.one::read).containsOnly("old");
			pass(Duration.ofSeconds(30));
			assertThat(keys).map(this.one::read).contains("old").containsNull();
			pass(Duration.ofSeconds(30));
			assertThat(keys).map(this.one::read).containsOnlyNulls();
			assertThat(regionClearings).hasValue(round);
		}
		assertThat(this.one.member.invalidations).isEmpty();
	}

	@Test
	void ageLimitLeavesAShorterExpiryOfCaffeineAlone() {
		for (long minutes : List.of(10L, 11L)) {
			Cache target = new CaffeineCache("other",
					Caffeine.newBuilder().expireAfterWrite(minutes, TimeUnit.MINUTES).build());
			Cache view = this.one.member.share(target).viewOf(target);
			view.get("a", () -> "old");
			pass(FakeMember.MAX_AGE);
			assertThat(view.get("a") != null).isEqualTo(minutes == 10);
		}
	}

	@Test
	void transactionLoadsManyValues() {
		Database database = new Database();
		TransactionObserver.observe(database);
		new TransactionTemplate(database)
			.executeWithoutResult((status) -> IntStream.range(0, 100_000).forEach((key) -> this.one.load(key, "new")));
		assertThat(this.one.read(99_999)).isEqualTo("new");
	}

	@Test
	void lateReviewRejectsNoLoadOfALaterTransaction() {
		Database database = new Database();
		TransactionObserver.observe(database);
		this.two.cache().clear();
		pass(BOUND.multipliedBy(30));
		new TransactionTemplate(database).executeWithoutResult((status) -> this.one.load("a", "new"));
		assertThat(this.one.read("a")).isEqualTo("new");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void readerThatHoldsALockOfTheProviderDoesNotWaitForAReviewThatNeedsIt() throws Exception {
		this.one.cache().evict("a");
		pass(BOUND);
		Thread reviewer = new Thread(() -> this.one.read("b"));
		reviewer.setDaemon(true);
		CompletableFuture<?> computed = CompletableFuture.runAsync(() -> {
			synchronized (this.one.provider) {
				reviewer.start();
				await().until(() -> reviewer.getState() == Thread.State.BLOCKED);
				this.one.read("b");
			}
		});
		assertThat(computed).succeedsWithin(BOUND);
		reviewer.join();
	}

	@Test
	void uncommittedValuesServeOnlyTransactionsThatAcceptThem() {
		this.one.member.assumptions.add(Assumption.NO_DIRTY_READS);
		TransactionTemplate dirty = new TransactionTemplate(new Database());
		dirty.setIsolationLevel(TransactionDefinition.ISOLATION_READ_UNCOMMITTED);
		dirty.executeWithoutResult((status) -> this.one.load("a", "uncommitted"));
		assertThat(this.one.read("a")).isNull();
		dirty.executeWithoutResult((status) -> assertThat(this.one.read("a")).isEqualTo("uncommitted"));
		this.two.cache().evict("a");
		dirty.executeWithoutResult((status) -> assertThat(this.one.read("a")).isNull());
	}

	record Price(String symbol, List<Long> cents) {
	}

	/** Its hash code stands for one that differs in each process. */
	@SuppressWarnings("InconsistentHashCode") // it only notes the call
	static final class Shelf {

		final int number;

		final String note;

		final transient int code;

		transient boolean read;

		Shelf(int number, String note, int code) {
			this.number = number;
			this.note = note;
			this.code = code;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Shelf shelf && shelf.number == this.number && shelf.code == this.code;
		}

		@Override
		public int hashCode() {
			this.read = true;
			return this.code;
		}

	}

	private static final class Replica {

		private final FakeMember member = new FakeMember();

		private final Object provider = new Object();

		private final Cache target = new ConcurrentMapCache("prices") {

			@Override
			public void evict(Object key) {
				synchronized (Replica.this.provider) {
					super.evict(key);
				}
			}

		};

		private final SharedCache shared = this.member.share(this.target);

		Cache cache() {
			return this.shared.viewOf(this.target);
		}

		Object read(Object key) {
			return cache().get(key, Object.class);
		}

		void load(Object key, Object value) {
			cache().get(key, () -> value);
		}

		void missAndPut(Object key, Object value) {
			Cache cache = cache();
			assertThat(cache.get(key)).isNull();
			cache.put(key, value);
		}

	}

	@SuppressWarnings("serial")
	private static final class Database extends AbstractPlatformTransactionManager {

		@Override
		protected Object doGetTransaction() {
			return new Object();
		}

		@Override
		protected boolean isExistingTransaction(Object transaction) {
			return TransactionSynchronizationManager.isActualTransactionActive();
		}

		@Override
		protected Object doSuspend(Object transaction) {
			return transaction;
		}

		@Override
		protected void doResume(Object transaction, Object suspended) {
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
