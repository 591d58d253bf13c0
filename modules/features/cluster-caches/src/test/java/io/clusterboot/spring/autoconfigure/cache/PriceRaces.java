package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import javax.cache.configuration.MutableConfiguration;
import javax.sql.DataSource;

import com.example.contract.caches.Caches;
import com.zaxxer.hikari.HikariDataSource;
import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.autoconfigure.cache.PriceRow.Call;
import io.clusterboot.spring.autoconfigure.cache.PriceRow.Place;
import io.clusterboot.spring.autoconfigure.cache.PriceRow.Point;
import io.clusterboot.spring.autoconfigure.cache.Shop.Priced;
import io.clusterboot.spring.autoconfigure.cache.Shop.Uncached;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

import static io.clusterboot.spring.autoconfigure.cache.PriceHistory.BOUND;
import static io.clusterboot.spring.autoconfigure.cache.PriceRow.anyOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Lets calls on three members race for rows of one database. A further write would hide a
 * stale value, so each race has a new row, which then rests for the bound and is read on
 * each member. The clearing after a start or a cut would hide one too, so a round has
 * separate phases. The pauses only provoke races: on a slow machine, a race can be
 * missed, but no correct read fails.
 */
final class PriceRaces implements AutoCloseable {

	private static final int RACES_OF_UNCACHED_ROWS = 40;

	/** How long a call waits for another one, which its row lock may block. */
	private static final Duration WAIT_FOR_OTHER_CALL = Duration.ofMillis(700);

	private static final List<Duration> SHORT_PAUSES = List.of(Duration.ZERO, Duration.ofMillis(3),
			Duration.ofMillis(100), Duration.ofMillis(300));

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final List<Manager> MANAGERS = List.of(new Manager("caffeine", false, () -> Caches.caffeine(false)),
			new Manager("async-caffeine", true, () -> Caches.caffeine(true)),
			new Manager("transaction-aware-jcache", false, () -> Caches.jcache(new MutableConfiguration<>())),
			new Manager("map", true, ConcurrentMapCacheManager::new));

	private final String database;

	private final SplittableRandom random;

	private final HikariDataSource pool = new HikariDataSource();

	private final NetworkCut network = new NetworkCut();

	/** The newest first. */
	private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

	private final ExecutorService threads = Executors.newCachedThreadPool(new CustomizableThreadFactory("t"));

	private final List<Shop> shops = new CopyOnWriteArrayList<>();

	private final Queue<PriceHistory> histories = new ConcurrentLinkedQueue<>();

	private final AtomicLong ids = new AtomicLong(PriceRow.CONSTANT_ID);

	private final int firstManager;

	PriceRaces(String database, String url, String user, SplittableRandom random) {
		this.database = database;
		this.random = random;
		this.firstManager = random.nextInt(MANAGERS.size());
		this.pool.setJdbcUrl(url);
		this.pool.setUsername(user);
		this.pool.setMinimumIdle(10);
		this.pool.setMaximumPoolSize(90);
		this.pool.setConnectionTimeout(TIMEOUT.toMillis());
	}

	/** Runs at least one round, and returns the histories with a stale read. */
	List<PriceHistory> run(Duration duration) {
		for (int count = 0; count < 3; count++) {
			this.shops.add(start());
		}
		new PriceRow(Uncached.class, PriceRow.CONSTANT_ID, new PriceHistory()).insert(this.shops.get(0));
		long begun = System.nanoTime();
		do {
			writeDuringAShutdown();
			raceWithoutFaults();
			raceDuringACut();
		}
		while (System.nanoTime() - begun < duration.toNanos());
		System.out.println(this.database + ": " + this.histories.size() + " rows, all read after a rest");
		return this.histories.stream().filter(PriceHistory::isViolated).toList();
	}

	private Shop start() {
		Manager manager = MANAGERS.get((this.firstManager + this.started.size()) % MANAGERS.size());
		AnnotationConfigServletWebServerApplicationContext member = new AnnotationConfigServletWebServerApplicationContext();
		TestPropertyValues
			.of("server.address=127.0.0.1", "server.port=0", "spring.task.execution.pool.core-size=20",
					"clusterboot.name=" + this.database, "clusterboot.host=127.0.0.1", "clusterboot.port=0",
					"clusterboot.cache.names=prices", "clusterboot.hibernate.enabled=true",
					"clusterboot.cache.max-staleness=" + BOUND.toMillis() + "ms",
					"clusterboot.downing.stable-after=10m", "clusterboot.downing.crash-stable-after=10m")
			.and(this.shops.isEmpty() ? "schema=create-only"
					: "clusterboot.seed-nodes=" + NetworkCut.addressOf(this.shops.get(0).context()))
			.applyTo(member);
		member.registerBean(CacheManager.class, manager.factory());
		// The wrapper keeps a member from closing the pool
		member.registerBean(DataSource.class, () -> new DelegatingDataSource(this.pool));
		member.register(Shop.Application.class);
		this.started.addFirst(member);
		this.network.refresh(member);
		member.getBean(DefaultClusterTopics.class).ready().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
		return Shop.of(this.started.size() + "/" + manager.name(), manager.supportsFutures(), member);
	}

	/** One scheduled task and several asynchronous ones write while a member closes. */
	private void writeDuringAShutdown() {
		// The first member is the seed node
		int index = 1 + this.random.nextInt(2);
		Shop closing = this.shops.get(index);
		List<PriceRow> rows = tables(5).stream().map((type) -> newRow(type, "a shutdown")).toList();
		rows.forEach(this::awaitHits);
		CountDownLatch running = new CountDownLatch(rows.size());
		CountDownLatch closes = new CountDownLatch(1);
		closing.context()
			.addApplicationListener((ApplicationListener<ContextClosedEvent>) (event) -> closes.countDown());
		PriceRow scheduled = anyOf(rows, this.random);
		List<CompletableFuture<Void>> writes = new ArrayList<>();
		for (PriceRow row : rows) {
			Call call = row.call(closing, this.random).inTask();
			Duration delay = Duration.ofMillis(this.random.nextInt(1000));
			writes.add(CompletableFuture.runAsync(() -> {
				running.countDown();
				assertThat(waitFor(closes, TIMEOUT)).as("the member closes").isTrue();
				row.history().note(closing.name() + " closes");
				pause(delay);
				call.write();
			}, row.equals(scheduled) ? closing.tasks()::schedule : closing.tasks()::runAsync));
		}
		assertThat(waitFor(running, TIMEOUT)).as("the tasks run").isTrue();
		this.shops.remove(index);
		closing.context().close();
		writes.forEach(CompletableFuture::join);
		rows.forEach((row) -> restAndRead(row, this.random));
		this.shops.add(start());
	}

	/**
	 * Repeats the races until a row that is not written has stayed in each cache of a
	 * member. No clearing has then hidden a stale value there.
	 */
	private void raceWithoutFaults() {
		await("races without a clearing").atMost(TIMEOUT).pollInSameThread().until(() -> {
			PriceRow untouched = newRow(Shop.UNTOUCHED_TABLE, "no race");
			awaitHits(untouched);
			raceInAllTables("no fault", true);
			SplittableRandom random = this.random.split();
			long uncleared = this.shops.stream()
				.filter((
						shop) -> untouched.places().stream().allMatch((place) -> isHit(untouched, shop, place, random)))
				.count();
			System.out.println(this.database + ": " + uncleared + " members have kept their caches during the races");
			return uncleared > 0;
		});
	}

	private void raceDuringACut() {
		Shop cutOff = anyOf(this.shops, this.random);
		this.network.cutOff(cutOff.context());
		raceInAllTables(cutOff.name() + " is cut off", false);
		this.network.heal();
		await("the end of the cut").atMost(TIMEOUT)
			.until(() -> this.shops.stream()
				.map((shop) -> shop.context().getBean(Cluster.class).state())
				.allMatch((state) -> state.agreed() && state.unreachable().isEmpty()));
	}

	/** A table has one race that outlasts the bound, or else two short ones. */
	private void raceInAllTables(String fault, boolean longer) {
		List<CompletableFuture<Void>> races = new ArrayList<>();
		for (Class<? extends Priced> type : tables(RACES_OF_UNCACHED_ROWS)) {
			SplittableRandom random = this.random.split();
			races.add(CompletableFuture.runAsync(() -> {
				pause(Duration.ofMillis(random.nextInt(500)));
				boolean outlastsBound = longer && random.nextBoolean();
				for (int count = (longer && !outlastsBound) ? 2 : 1; count > 0; count--) {
					PriceRow row = newRow(type, fault);
					race(row, random, outlastsBound);
					restAndRead(row, random);
				}
			}, this.threads));
		}
		CompletableFuture.allOf(races.toArray(CompletableFuture[]::new)).join();
	}

	/** Each member begins a call and is held up in it, while one further call runs. */
	private void race(PriceRow row, SplittableRandom random, boolean outlastsBound) {
		for (Shop shop : this.shops) {
			if (random.nextBoolean()) {
				row.places().forEach(row.call(shop, random)::readOnce);
			}
		}
		CountDownLatch heldUp = new CountDownLatch(this.shops.size());
		CountDownLatch overtaken = new CountDownLatch(1);
		List<CompletableFuture<Void>> calls = new ArrayList<>();
		boolean written = false;
		for (Shop shop : this.shops) {
			Call call = row.call(shop, random);
			Point point = (random.nextInt(3) == 0) ? Point.BEGUN : anyOf(List.of(Point.values()), random);
			Duration delay = anyOf(SHORT_PAUSES, random);
			Hold hold = new Hold(point, () -> {
				if (outlastsBound) {
					// The second wait covers a write that has returned during the first
					pause(BOUND);
					pause(row.history().timeToRest());
				}
				pause(delay);
			}, heldUp, overtaken);
			int kind = random.nextInt(6);
			written |= (kind == 0);
			Runnable work = switch (kind) {
				case 0 -> call.pausing(hold::at)::write;
				case 1 -> () -> poll(row, call, hold);
				default -> call.pausing(hold::at)::read;
			};
			calls.add(CompletableFuture.runAsync(work, this.threads).whenComplete((none, ex) -> hold.arrive()));
		}
		waitFor(heldUp, WAIT_FOR_OTHER_CALL);
		Call overtaking = row.call(anyOf(this.shops, random), random);
		Runnable work = (written && random.nextBoolean()) ? overtaking::read : overtaking::write;
		calls.add(CompletableFuture.runAsync(work, this.threads).whenComplete((none, ex) -> overtaken.countDown()));
		calls.forEach(CompletableFuture::join);
	}

	/** Reads without pause, to meet the moments in which invalidations arrive. */
	private static void poll(PriceRow row, Call call, Hold hold) {
		hold.arrive();
		for (int afterwards = 0; afterwards < 30; afterwards += (hold.overtaken.getCount() == 0) ? 1 : 0) {
			row.places().forEach(call::readOnce);
			pause(Duration.ofMillis(1));
		}
	}

	private void restAndRead(PriceRow row, SplittableRandom random) {
		pause(row.history().timeToRest());
		for (Shop shop : this.shops) {
			row.places().forEach(row.call(shop, random)::readOnce);
		}
	}

	private void awaitHits(PriceRow row) {
		SplittableRandom random = this.random.split();
		for (Shop shop : this.shops) {
			for (Place place : row.places()) {
				await("a hit of " + place + " on " + shop.name()).atMost(TIMEOUT)
					.pollInSameThread()
					.pollInterval(Duration.ofMillis(1))
					.until(() -> isHit(row, shop, place, random));
			}
		}
	}

	private static boolean isHit(PriceRow row, Shop shop, Place place, SplittableRandom random) {
		Call call = row.call(shop, random);
		return !Shop.sendsStatement(() -> call.readOnce(place)) && !call.hasLoaded();
	}

	private static List<Class<? extends Priced>> tables(int uncached) {
		List<Class<? extends Priced>> tables = new ArrayList<>(Shop.CACHED_TABLES);
		tables.remove(Shop.UNTOUCHED_TABLE);
		tables.addAll(Collections.nCopies(uncached, Uncached.class));
		return tables;
	}

	private PriceRow newRow(Class<? extends Priced> type, String circumstance) {
		PriceRow row = new PriceRow(type, this.ids.incrementAndGet(), new PriceHistory());
		row.history().note(this.database + ", " + circumstance);
		row.insert(this.shops.get(0));
		this.histories.add(row.history());
		return row;
	}

	private static void pause(Duration duration) {
		long end = System.nanoTime() + duration.toNanos();
		for (long left = duration.toNanos(); left > 0; left = end - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

	private static boolean waitFor(CountDownLatch latch, Duration timeout) {
		try {
			return latch.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
		this.network.heal();
		try (this.pool) {
			this.started.forEach(ConfigurableApplicationContext::close);
		}
	}

	private record Manager(String name, boolean supportsFutures, Supplier<CacheManager> factory) {
	}

	/** Holds a call at one point until another has overtaken it, and a while longer. */
	private static final class Hold {

		private final Point point;

		private final Runnable pause;

		private final CountDownLatch heldUp;

		private final CountDownLatch overtaken;

		private final AtomicBoolean arrived = new AtomicBoolean();

		Hold(Point point, Runnable pause, CountDownLatch heldUp, CountDownLatch overtaken) {
			this.point = point;
			this.pause = pause;
			this.heldUp = heldUp;
			this.overtaken = overtaken;
		}

		void at(Point reached) {
			if (reached == this.point && !this.arrived.get()) {
				arrive();
				waitFor(this.overtaken, WAIT_FOR_OTHER_CALL);
				this.pause.run();
			}
		}

		void arrive() {
			if (this.arrived.compareAndSet(false, true)) {
				this.heldUp.countDown();
			}
		}

	}

}
