package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Uses the entities, the cache, the events and the topic of a {@link Shop} all the time,
 * at each node in turn, and checks each result.
 */
final class Customers implements AutoCloseable {

	/** The value of {@code clusterboot.cache.max-staleness} that the nodes need. */
	static final Duration STALENESS_BOUND = Duration.ofMinutes(1);

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/**
	 * Half of the bound. A member that does not understand an eviction keeps a value
	 * until the bound clears its cache, or indefinitely.
	 */
	private static final Duration MAX_STALENESS = STALENESS_BOUND.dividedBy(2);

	/** A prime, so that each node calls each account. */
	private static final int ACCOUNTS = 23;

	private static final String PRICE = "/prices/ACME/RETAIL";

	private static final List<String> TOPICS = List.of("sales", "clusterboot.events");

	private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(3);

	private final Activity deposits = new Activity(50, ACCOUNTS, this::deposit);

	private final Activity prices = new Activity(250, 3, this::raisePrice);

	private final Activity sales = new Activity(250, 3, this::sell);

	private final List<Activity> activities = List.of(this.deposits, this.prices, this.sales);

	/** Each round holds the read lock, so that no node stops while a round uses it. */
	private final ReadWriteLock rounds = new ReentrantReadWriteLock(true);

	private final List<ClusterProcess> nodes = new CopyOnWriteArrayList<>();

	/** The builds of the caller and the host of each deposit. */
	private final Set<List<Build>> routes = ConcurrentHashMap.newKeySet();

	/** What each process has recorded for each topic. */
	private final Map<Subscriber, List<String>> records = new HashMap<>();

	private final Shop shop;

	private final AppendedLines lines;

	private volatile Duration longestStaleness = Duration.ZERO;

	Customers(Shop shop) {
		this.shop = shop;
		this.lines = new AppendedLines(shop.file("sales"));
	}

	/** Uses a node as soon as it is ready. */
	void add(ClusterProcess node) {
		Fleet.until(() -> node.isReady() && records(node, "sales").contains("ready"), TIMEOUT,
				() -> node + " is ready");
		change(() -> this.nodes.add(node));
	}

	/** Stops a node, and checks that the others receive what it publishes last. */
	void stop(ClusterProcess node) {
		change(() -> this.nodes.remove(node));
		long late = lateSubscriptions();
		node.signal("TERM");
		assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).contains(143);
		awaitDelivery("last-of-" + node.pid(), late);
	}

	private void change(Runnable change) {
		this.rounds.writeLock().lock();
		try {
			change.run();
		}
		finally {
			this.rounds.writeLock().unlock();
		}
	}

	/** Starts when the hosts of the accounts have their leases. */
	void start() {
		Fleet.until(() -> Shop.send(this.nodes.get(0), "POST", "/accounts/first/0", "").statusCode() == 200, TIMEOUT,
				() -> "a first deposit");
		this.activities.forEach(Activity::start);
	}

	/** Waits until each account has been called, and each node has written and cached. */
	void awaitRounds() {
		List<Long> before = this.activities.stream().map((activity) -> activity.done).toList();
		for (int i = 0; i < before.size(); i++) {
			this.activities.get(i).awaitCycleAfter(before.get(i));
		}
		for (ClusterProcess node : this.nodes) {
			Fleet.until(() -> Shop.call(node, "GET", PRICE).equals(Shop.call(node, "GET", PRICE)), TIMEOUT,
					() -> node + " caches the price");
		}
	}

	private void deposit(long round) {
		ClusterProcess node = nodeOf(round);
		JsonNode receipt = Shop.call(node, "POST", "/accounts/" + round % ACCOUNTS + "/" + round);
		assertThat(receipt.required("deposits").asLong()).as("deposits in round %d: %s", round, receipt)
			.isEqualTo(round / ACCOUNTS + 1);
		this.routes.add(List.of(this.shop.buildOf(node), Build.of(receipt.required("api").asString())));
	}

	private void raisePrice(long round) {
		Shop.call(nodeOf(round), "PUT", PRICE);
		Instant evicted = Instant.now();
		for (ClusterProcess node : this.nodes) {
			Fleet.until(() -> {
				Duration staleness = Duration.between(evicted, Instant.now());
				if (Shop.call(node, "GET", PRICE).required("cents").asLong() == round + 1) {
					return true;
				}
				assertThat(staleness).as("age of a stale price at %s", node).isLessThan(MAX_STALENESS);
				this.longestStaleness = Collections.max(List.of(this.longestStaleness, staleness));
				return false;
			}, TIMEOUT, () -> node + " shows the price " + (round + 1));
		}
	}

	private void sell(long round) {
		long late = lateSubscriptions();
		Shop.call(nodeOf(round), "PUT", "/sales/" + round);
		awaitDelivery(String.valueOf(round), late);
	}

	/**
	 * A node that is ready before its subscription reports that as a gap, which excuses
	 * the sale of that moment.
	 */
	private void awaitDelivery(String sale, long late) {
		List<String> items = List.of(sale + "/1", sale + "/2", sale + "/3");
		for (ClusterProcess node : this.nodes) {
			for (String topic : TOPICS) {
				Fleet.until(
						() -> records(node, topic).stream().filter(items::contains).toList().equals(items)
								|| lateSubscriptions() > late,
						TIMEOUT, () -> "%s receives %s on %s: %s".formatted(node, items, topic, records(node, topic)));
			}
		}
	}

	private synchronized long lateSubscriptions() {
		return read().values().stream().filter((lines) -> lines.contains("late")).count();
	}

	private synchronized List<String> records(ClusterProcess node, String topic) {
		return List.copyOf(read().getOrDefault(new Subscriber(node.pid(), topic), List.of()));
	}

	private synchronized Map<Subscriber, List<String>> read() {
		this.lines.read()
			.map((line) -> line.split(" "))
			.forEach((fields) -> this.records
				.computeIfAbsent(new Subscriber(Long.parseLong(fields[0]), fields[1]), (key) -> new ArrayList<>())
				.add(fields[2]));
		return this.records;
	}

	private ClusterProcess nodeOf(long round) {
		return this.nodes.get((int) (round % this.nodes.size()));
	}

	/** Ends the activities, and checks what the nodes have recorded. */
	void finish(String what) throws IOException, InterruptedException {
		awaitRounds();
		this.clock.shutdown();
		assertThat(this.clock.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("rounds end").isTrue();
		this.activities.forEach(Activity::assertNoFailure);
		long confirmed = this.deposits.done;
		for (int account = 0; account < ACCOUNTS; account++) {
			assertThat(Files.readAllLines(this.shop.file("account-" + account))).as("account %d", account)
				.isEqualTo(LongStream.iterate(account, (round) -> round < confirmed, (round) -> round + ACCOUNTS)
					.mapToObj(String::valueOf)
					.toList());
		}
		assertThat(this.routes).as("builds of the callers and the hosts of accounts").hasSize(4);
		read().forEach((subscriber, lines) -> {
			assertThat(lines.stream().filter((line) -> line.contains("/"))).as("items at %s", subscriber)
				.doesNotHaveDuplicates();
			assertThat(lines.stream().takeWhile((line) -> !line.equals("closed"))).as("gaps at %s", subscriber)
				.doesNotContain("gap");
		});
		System.out.printf("measured: %s: %d deposits, %d sales, %d prices, stale for up to %d ms (limit: %d ms)%n",
				what, confirmed, this.sales.done, this.prices.done, this.longestStaleness.toMillis(),
				MAX_STALENESS.toMillis());
	}

	@Override
	public void close() {
		this.clock.shutdownNow();
	}

	private record Subscriber(long process, String topic) {
	}

	/** Numbered rounds, one after the other, until one fails. */
	private final class Activity {

		private final long pauseMillis;

		private final int cycle;

		private final LongConsumer round;

		private volatile long done;

		private volatile Throwable failure;

		/**
		 * Creates an activity.
		 * @param cycle the number of rounds that use each node or account
		 */
		Activity(long pauseMillis, int cycle, LongConsumer round) {
			this.pauseMillis = pauseMillis;
			this.cycle = cycle;
			this.round = round;
		}

		void start() {
			var unused = Customers.this.clock.scheduleWithFixedDelay(this::runRound, 0, this.pauseMillis,
					TimeUnit.MILLISECONDS);
		}

		private void runRound() {
			long number = this.done;
			Customers.this.rounds.readLock().lock();
			try {
				this.round.accept(number);
				this.done = number + 1;
			}
			catch (RuntimeException | AssertionError ex) {
				this.failure = ex;
				throw ex;
			}
			finally {
				Customers.this.rounds.readLock().unlock();
			}
		}

		void awaitCycleAfter(long before) {
			Fleet.until(() -> this.failure != null || this.done > before + this.cycle, TIMEOUT,
					() -> this.cycle + " rounds");
			assertNoFailure();
		}

		void assertNoFailure() {
			if (this.failure != null) {
				throw new AssertionError("Round " + this.done + " has failed: " + this.failure, this.failure);
			}
		}

	}

}
