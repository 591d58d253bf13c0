package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import javax.cache.configuration.MutableConfiguration;

import com.example.contract.caches.Caches;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets threads on three members load, put and evict at random, with transactions and
 * cuts, and checks that no read returns a value that was replaced longer ago than the
 * bound. The writes move on to new keys all the time, so that no later write hides a
 * stale value. {@code -Dcache.seed} repeats the choices, but not the timing.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class StalenessBoundTests {

	private static final Duration BOUND = Duration.ofSeconds(2);

	private static final long NANOS_PER_KEY = Duration.ofMillis(10).toNanos();

	/** Hits of keys whose last write is older than the bound. */
	private static final int HITS_BEFORE_CUT = 500;

	private final long seed = Long.getLong("cache.seed", 1);

	private final Database database = new Database();

	private final LongAdder checkedHits = new LongAdder();

	private final LongAccumulator stalest = new LongAccumulator(Math::max, 0);

	private long startNanos;

	private volatile boolean running = true;

	@Test
	@Tag("slow")
	void noReadIsStalerThanTheBoundAroundOneCut() throws Exception {
		run(1);
	}

	@Test
	@Tag("long")
	void noReadIsStalerThanTheBoundAroundManyCuts() throws Exception {
		run(14);
	}

	private void run(int cuts) throws Exception {
		System.out.println("StalenessBoundTests: -Dcache.seed=" + this.seed);
		Random random = new Random(this.seed);
		ExecutorService threads = Executors.newCachedThreadPool();
		try (CacheMembers cluster = new CacheMembers()) {
			List<ApplicationContext> members = List.of(start(cluster, () -> Caches.caffeine(true)),
					start(cluster, () -> Caches.jcache(new MutableConfiguration<>())),
					start(cluster, ConcurrentMapCacheManager::new));
			this.startNanos = System.nanoTime();
			List<Future<?>> users = new ArrayList<>();
			for (ApplicationContext member : members) {
				for (int count = 0; count < 4; count++) {
					users.add(threads.submit(new User(member, new Random(random.nextLong()))));
				}
			}
			for (int cut = 0; cut < cuts; cut++) {
				// The cut clears the caches, and with them what the races have left
				long hits = this.checkedHits.sum() + HITS_BEFORE_CUT;
				continueFor(BOUND.toMillis() + random.nextInt(1000), users);
				while (this.checkedHits.sum() < hits) {
					continueFor(50, users);
				}
				cluster.cutOff(members.get(random.nextInt(members.size())));
				continueFor((cut % 2 == 0) ? BOUND.toMillis() + 1000 + random.nextInt(2000) : random.nextInt(2000),
						users);
				cluster.heal();
			}
			continueFor(BOUND.toMillis(), users);
			this.running = false;
			for (Future<?> user : users) {
				user.get(Patience.or(Duration.ofSeconds(30)).toSeconds(), TimeUnit.SECONDS);
			}
		}
		finally {
			this.running = false;
			threads.shutdownNow();
		}
		System.out.printf(Locale.ROOT, "measured: stalest read %d ms (limit: %d ms), %d hits of old keys, %d writes%n",
				this.stalest.get() / 1_000_000, BOUND.toMillis(), this.checkedHits.sum(),
				this.database.replacedAt.size());
		assertThat(Duration.ofNanos(this.stalest.get())).as("staleness during a cut").isGreaterThan(BOUND.dividedBy(4));
	}

	/** The time is the load of the test, and ends early with the failure of a user. */
	private static void continueFor(long millis, List<Future<?>> users) throws Exception {
		Thread.sleep(millis);
		for (Future<?> user : users) {
			if (user.isDone()) {
				user.get();
			}
		}
	}

	private ApplicationContext start(CacheMembers cluster, Supplier<CacheManager> manager) {
		return cluster.start((beans) -> {
			beans.registerBean(CacheManager.class, manager);
			beans.registerBean(Prices.class, () -> new Prices(this.database));
		}, "clusterboot.cache.max-staleness=" + BOUND.toMillis() + "ms", "clusterboot.downing.stable-after=10m",
				"clusterboot.downing.crash-stable-after=10m");
	}

	private final class User implements Runnable {

		private final Database database = StalenessBoundTests.this.database;

		private final Prices prices;

		private final boolean asynchronous;

		private final Random random;

		User(ApplicationContext member, Random random) {
			this.prices = member.getBean(Prices.class);
			this.asynchronous = !(member.getBean(CacheManager.class) instanceof JCacheCacheManager);
			this.random = random;
		}

		@Override
		public void run() {
			while (StalenessBoundTests.this.running) {
				long newest = (System.nanoTime() - StalenessBoundTests.this.startNanos) / NANOS_PER_KEY;
				long key = newest + this.random.nextInt(3);
				int choice = this.random.nextInt(20);
				if (choice < 3) {
					write(key);
				}
				else if (choice < 5) {
					new TransactionTemplate(this.database).executeWithoutResult((status) -> read(key));
				}
				else if (choice < 9) {
					read(key);
				}
				else {
					readOld(newest);
				}
				LockSupport.parkNanos(this.random.nextInt(500_000));
			}
		}

		private void readOld(long newest) {
			long keysPerBound = BOUND.toNanos() / NANOS_PER_KEY;
			long age = this.random.nextLong(keysPerBound * 3 / 2);
			long loads = this.database.loadsOfThread.get().sum();
			read(newest - age);
			if (age > keysPerBound && this.database.loadsOfThread.get().sum() == loads) {
				StalenessBoundTests.this.checkedHits.increment();
			}
		}

		private void read(long key) {
			long asked = System.nanoTime();
			String value = switch (this.random.nextInt(this.asynchronous ? 4 : 2)) {
				case 0 -> this.prices.get(key);
				case 1 -> this.prices.getOnce(key);
				case 2 -> this.prices.getLater(key).join();
				default -> this.prices.getLaterOnce(key).join();
			};
			long staleness = asked - this.database.replacedAt.getOrDefault(value, asked);
			StalenessBoundTests.this.stalest.accumulate(staleness);
			assertThat(Duration.ofNanos(staleness)).as("%s with seed %d", value, StalenessBoundTests.this.seed)
				.isLessThanOrEqualTo(BOUND);
		}

		private void write(long key) {
			Write write = new Write(key, key + ":" + Long.toHexString(this.random.nextLong()));
			if (this.random.nextBoolean()) {
				change(write);
			}
			else {
				new TransactionTemplate(this.database).executeWithoutResult((status) -> {
					change(write);
					if (this.random.nextBoolean()) {
						read(key);
					}
					Database.delay();
					if (this.random.nextInt(3) == 0) {
						status.setRollbackOnly();
					}
				});
			}
			this.database.replacedAt.put(write.obsolete, System.nanoTime());
		}

		private void change(Write write) {
			if (this.random.nextBoolean()) {
				this.prices.put(write.key, write);
			}
			else {
				this.prices.evict(write.key, write);
			}
		}

	}

	static final class Write {

		private final long key;

		private final String value;

		/** The value that it has replaced, or its own after a rollback. */
		private String obsolete;

		Write(long key, String value) {
			this.key = key;
			this.value = value;
			this.obsolete = value;
		}

	}

	/** Reads see what is committed, and the write of their own transaction. */
	@SuppressWarnings("serial")
	static final class Database extends AbstractPlatformTransactionManager {

		private final Map<Long, String> rows = new ConcurrentHashMap<>();

		/** For each value, when the call returned that made it obsolete. */
		private final Map<String, Long> replacedAt = new ConcurrentHashMap<>();

		@SuppressWarnings("ThreadLocalUsage") // each test has its own database
		private final ThreadLocal<Write> uncommitted = new ThreadLocal<>();

		@SuppressWarnings("ThreadLocalUsage")
		private final ThreadLocal<LongAdder> loadsOfThread = ThreadLocal.withInitial(LongAdder::new);

		static void delay() {
			LockSupport.parkNanos(ThreadLocalRandom.current().nextInt(3_000_000));
		}

		String read(long key) {
			this.loadsOfThread.get().increment();
			Write own = this.uncommitted.get();
			return (own != null && own.key == key) ? own.value : this.rows.getOrDefault(key, key + ":first");
		}

		void write(Write write) {
			this.uncommitted.set(write);
			if (!TransactionSynchronizationManager.isActualTransactionActive()) {
				doCommit(null);
			}
		}

		@Override
		protected Object doGetTransaction() {
			return new Object();
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
			Write write = this.uncommitted.get();
			this.uncommitted.remove();
			if (write != null) {
				write.obsolete = Objects.requireNonNullElse(this.rows.put(write.key, write.value),
						write.key + ":first");
				delay();
			}
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
			this.uncommitted.remove();
		}

	}

	@CacheConfig("prices")
	static class Prices {

		private final Database database;

		Prices(Database database) {
			this.database = database;
		}

		@Cacheable
		public String get(long key) {
			String value = this.database.read(key);
			Database.delay();
			return value;
		}

		@Cacheable(sync = true)
		public String getOnce(long key) {
			return get(key);
		}

		@Cacheable
		public CompletableFuture<String> getLater(long key) {
			return new CompletableFuture<String>().completeOnTimeout(this.database.read(key), 2, TimeUnit.MILLISECONDS);
		}

		@Cacheable(sync = true)
		public CompletableFuture<String> getLaterOnce(long key) {
			return getLater(key);
		}

		@CachePut(key = "#key")
		public String put(long key, Write write) {
			this.database.write(write);
			return write.value;
		}

		@CacheEvict(key = "#key")
		public void evict(long key, Write write) {
			this.database.write(write);
		}

	}

}
