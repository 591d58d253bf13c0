package io.clusterboot.spring.autoconfigure.guest;

import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.autoconfigure.guest.Market.Auction;
import io.clusterboot.spring.autoconfigure.guest.Market.Prices;
import io.clusterboot.spring.autoconfigure.guest.Market.Revised;
import io.clusterboot.spring.autoconfigure.guest.Market.Sku;
import io.clusterboot.spring.autoconfigure.guest.Market.Sold;
import io.clusterboot.spring.autoconfigure.guest.Market.World;
import org.awaitility.core.ConditionTimeoutException;
import reactor.core.publisher.Mono;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.awaitility.Awaitility.await;

/**
 * A correct program of random steps on the replicas of a {@link Market}. After a write,
 * it waits until that has reached all replicas, so its results depend only on its seed.
 * To check a further way to use a feature, add a {@link Step}.
 */
final class RandomProgram {

	static final int ITEMS = 20;

	/**
	 * The loads that one write of a key may cost each replica: for the eviction and for
	 * its repetition, each once in a running transaction and once after it.
	 */
	static final int LOADS_FOR_A_WRITE = 4;

	static final Duration TIMEOUT = Duration.ofSeconds(20);

	final List<String> results = new ArrayList<>();

	final Deviations deviations = new Deviations();

	/** Each key that a write has concerned. */
	int writes;

	int mostSynchronizations;

	private final List<ApplicationContext> replicas;

	private final World world;

	private final SplittableRandom seeds;

	private final Map<String, Lock> localLocks = new ConcurrentHashMap<>();

	private final List<RandomCatalog> catalogs = new ArrayList<>();

	private SplittableRandom random;

	private int sales;

	RandomProgram(long seed, List<ApplicationContext> replicas, World world) {
		this.seeds = new SplittableRandom(seed);
		this.replicas = replicas;
		this.world = world;
	}

	/** Each kind of step occurs, and one that fails changes no later choice. */
	void run(int steps) {
		for (int index = 0; index < steps; index++) {
			this.random = this.seeds.split();
			Step step = (index < Step.values().length) ? Step.values()[index] : anyOf(Step.values());
			try {
				this.results.add(step + ": " + run(step, anyReplica(), "lot-" + index));
			}
			catch (Exception | StackOverflowError ex) {
				ex.printStackTrace(System.out);
				this.results.add(step + " fails with " + ex.getClass().getSimpleName());
			}
		}
	}

	private Object run(Step step, ApplicationContext replica, String id) throws Exception {
		Choices any = new Choices(this.random);
		CustomerSteps customers = new CustomerSteps(this.replicas, this.world, this.deviations);
		return switch (step) {
			case READ -> inAnyScope(replica, () -> read(replica));
			case WRITE -> write(replica);
			case LONG_TRANSACTION -> readAroundAWrite(replica);
			case CONSTANTS -> inAnyScope(replica, () -> name(replica, this.random.nextInt(ITEMS)));
			case IMAGES -> loadImages(replica);
			case EVENT -> inAnyScope(replica, () -> sell(replica));
			case LOCKS -> lockInOppositeOrders(replica, anyReplica());
			case AUCTION -> bid(replica, id);
			case REACTOR -> chain();
			case DEPOSIT -> customers.deposit(any, id);
			case BASKET -> customers.fillBasket(any, id);
			case QUOTE -> customers.quote(any, id);
		};
	}

	/** Only for a cluster, as Spring alone keeps a put that is rolled back. */
	void reviseCatalogs(int count) {
		for (int index = 0; index < count; index++) {
			RandomCatalog catalog = new RandomCatalog(new Choices(this.seeds.split()), "catalog-" + index,
					this.replicas);
			this.catalogs.add(catalog);
			catalog.revise();
		}
	}

	void checkCatalogs() {
		// Each of these follows the earlier events of its publisher
		this.replicas.forEach((replica) -> replica.publishEvent(new Revised("last")));
		this.replicas.forEach(
				(replica) -> awaitValue(() -> replica.getBean(Market.class).revisionsOf("last"), this.replicas.size()));
		awaitValue(() -> this.catalogs.stream().anyMatch(RandomCatalog::isStale), false);
		this.catalogs.forEach((catalog) -> catalog.check(this.deviations));
	}

	void shutDown() throws InterruptedException {
		new RandomShutdown(new Choices(this.seeds.split()), this.replicas, this.world, this.deviations).run();
	}

	/** Waits for all delayed reactions, which end with the repetition of an eviction. */
	void settle() {
		awaitEvictions(this.replicas.get(0));
		for (ApplicationContext replica : this.replicas) {
			cache(replica, "marker").get("last", () -> 1);
		}
		cache(this.replicas.get(0), "marker").evict("last");
		awaitEvictions(this.replicas.get(0));
		this.replicas.forEach((replica) -> cache(replica, "marker").get("last", () -> 1));
		await().atMost(TIMEOUT)
			.until(() -> this.replicas.size() == 1
					|| this.replicas.stream().allMatch((replica) -> cache(replica, "marker").get("last") == null));
		for (int item = 0; item < ITEMS; item++) {
			Set<Object> found = new HashSet<>();
			for (ApplicationContext replica : this.replicas) {
				found.add(List.of(name(replica, item), replica.getBean(Prices.class).get(item)));
			}
			this.results.add("at the end: " + found);
		}
		this.results.add("closed: " + awaitValue(() -> new TreeSet<>(this.world.closed), this.world.ends.keySet()));
		this.results.add("sales: " + this.replicas.stream().map(RandomProgram::salesOf).distinct().toList());
	}

	static <T> T awaitValue(Supplier<T> actual, Object expected) {
		try {
			await().pollInterval(Duration.ofMillis(2)).atMost(TIMEOUT).until(() -> actual.get().equals(expected));
		}
		catch (ConditionTimeoutException ex) {
			System.out.println("Still not " + expected);
		}
		return actual.get();
	}

	private int read(ApplicationContext replica) {
		int item = this.random.nextInt(ITEMS);
		return switch (this.random.nextInt(4)) {
			case 0 -> replica.getBean(Prices.class).get(item);
			case 1 -> replica.getBean(Prices.class).getOnce(item);
			case 2 -> cache(replica, "prices").get(item, () -> this.world.select(item));
			default -> getThenPut(replica, "prices", item, () -> this.world.select(item));
		};
	}

	private String name(ApplicationContext replica, int item) {
		return getThenPut(replica, "names", (item % 2 == 0) ? new Sku(item) : item, () -> {
			this.world.loadsOf("names").incrementAndGet();
			return "item " + item;
		});
	}

	private int loadImages(ApplicationContext replica) {
		return IntStream.range(0, 30).map((index) -> getThenPut(replica, "images", this.random.nextInt(1000), () -> {
			byte[] image = new byte[1000];
			this.world.images.add(new WeakReference<>(image));
			return image;
		}).length).sum();
	}

	@SuppressWarnings("unchecked")
	static <T> T getThenPut(ApplicationContext replica, String name, Object key, Supplier<T> loader) {
		Cache.ValueWrapper present = cache(replica, name).get(key);
		if (present != null) {
			return (T) present.get();
		}
		T loaded = loader.get();
		cache(replica, name).put(key, loaded);
		return loaded;
	}

	private int write(ApplicationContext replica) {
		Prices prices = replica.getBean(Prices.class);
		int item = this.random.nextInt(ITEMS);
		int cents = this.random.nextInt(1000);
		int kind = this.random.nextInt(8);
		this.writes += (kind == 0) ? ITEMS : 1;
		// Without a cluster, Spring keeps a put that is rolled back
		boolean rollback = kind < 5 && this.random.nextInt(4) == 0;
		Supplier<Integer> change = () -> (kind == 0) ? prices.clear(item, cents)
				: (kind < 5) ? prices.evict(item, cents) : prices.put(item, cents);
		int result = (!rollback && this.random.nextBoolean()) ? change.get() : template(replica).execute((status) -> {
			if (rollback) {
				status.setRollbackOnly();
			}
			return change.get();
		});
		awaitEvictions(replica);
		return result;
	}

	private void awaitEvictions(ApplicationContext from) {
		this.replicas.forEach((replica) -> cache(replica, "marker").get("a", () -> 1));
		cache(from, "marker").evict("a");
		awaitValue(() -> this.replicas.stream().allMatch((replica) -> cache(replica, "marker").get("a") == null), true);
	}

	private int readAroundAWrite(ApplicationContext replica) {
		return template(replica).execute((status) -> {
			int sum = IntStream.range(0, 50).map((row) -> read(replica)).sum();
			CompletableFuture.runAsync(() -> write(anyReplica())).join();
			sum += IntStream.range(0, 2000).map((row) -> read(replica)).sum();
			this.mostSynchronizations = Math.max(this.mostSynchronizations,
					TransactionSynchronizationManager.getSynchronizations().size());
			return sum;
		});
	}

	private Sold sell(ApplicationContext replica) {
		Sold event = new Sold(anyOf("Ann", "Ann ", ""), BigDecimal.valueOf(99, this.random.nextInt(4)),
				Map.of("id", anyOf(7L, 5_000_000_000L, "A-1")));
		replica.publishEvent(event);
		this.sales++;
		return event;
	}

	private static List<Sold> salesOf(ApplicationContext replica) {
		return List.copyOf(replica.getBean(Market.class).sales);
	}

	/** Each lock is closed before the next is taken, so the code cannot deadlock. */
	private List<Boolean> lockInOppositeOrders(ApplicationContext one, ApplicationContext other) {
		CyclicBarrier between = new CyclicBarrier(2);
		CompletableFuture<Boolean> first = CompletableFuture.supplyAsync(() -> lockBoth(one, "a", "b", between),
				(task) -> new Thread(task).start());
		return List.of(lockBoth(other, "b", "a", between), first.join());
	}

	private boolean lockBoth(ApplicationContext replica, String first, String second, CyclicBarrier between) {
		TransactionTemplate readOnly = template(replica);
		readOnly.setReadOnly(true);
		return readOnly.execute((status) -> {
			try {
				boolean locked = lockBriefly(replica, first);
				between.await();
				return lockBriefly(replica, second) && locked;
			}
			catch (InterruptedException | BrokenBarrierException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	private boolean lockBriefly(ApplicationContext replica, String name) throws InterruptedException {
		ClusterLocks locks = replica.getBeanProvider(ClusterLocks.class).getIfAvailable();
		if (locks == null) {
			Lock lock = this.localLocks.computeIfAbsent(name, (absent) -> new ReentrantLock());
			lock.lock();
			try {
				return true;
			}
			finally {
				lock.unlock();
			}
		}
		try (ClusterLock lock = locks.tryAcquire(name, Duration.ofSeconds(5))) {
			return lock != null;
		}
	}

	private List<Object> bid(ApplicationContext replica, String id) {
		Auction auction = replica.getBean(ClusterEntities.class).get(Auction.class, id);
		List<Object> answers = new ArrayList<>(List.of(auction.bid(100)));
		for (int left = this.random.nextInt(3); left > 0; left--) {
			try {
				answers.add(auction.bid(this.random.nextInt(150)));
			}
			catch (IllegalArgumentException refused) {
				answers.add(refused.getMessage());
			}
		}
		return answers;
	}

	private int chain() {
		AtomicInteger saved = new AtomicInteger();
		Mono<Void> chain = Mono.empty();
		for (int left = 500 + this.random.nextInt(500); left > 0; left--) {
			chain = chain.then(Mono.fromRunnable(saved::incrementAndGet));
		}
		// A small stack shows with a short chain whether Reactor has flattened it
		CompletableFuture.runAsync(chain::block, (task) -> new Thread(null, task, "chain", 512 * 1024).start()).join();
		return saved.get();
	}

	private Object inAnyScope(ApplicationContext replica, Supplier<Object> work) {
		TransactionTemplate scope = template(replica);
		scope.setReadOnly(this.random.nextBoolean());
		scope.setPropagationBehavior(anyOf(TransactionDefinition.PROPAGATION_REQUIRED,
				TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_NOT_SUPPORTED));
		Object result = this.random.nextBoolean() ? work.get() : scope.execute((status) -> work.get());
		// Events of different publishers have no common order
		awaitValue(() -> this.replicas.stream().allMatch((each) -> salesOf(each).size() >= this.sales), true);
		return result;
	}

	private ApplicationContext anyReplica() {
		return this.replicas.get(this.random.nextInt(6) % this.replicas.size());
	}

	@SafeVarargs
	private <T> T anyOf(T... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

	static TransactionTemplate template(ApplicationContext replica) {
		return new TransactionTemplate(replica.getBean(PlatformTransactionManager.class));
	}

	static Cache cache(ApplicationContext replica, String name) {
		return replica.getBean(CacheManager.class).getCache(name);
	}

	enum Step {

		READ, WRITE, LONG_TRANSACTION, CONSTANTS, IMAGES, EVENT, LOCKS, AUCTION, REACTOR, DEPOSIT, BASKET, QUOTE

	}

}
