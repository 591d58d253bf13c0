package io.clusterboot.benchmarks.replicas;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.cache.Cache;
import org.springframework.util.Assert;
import org.springframework.util.function.ThrowingConsumer;

/**
 * Makes measures of the operations that a system adds. A wrong result ends the run.
 */
final class Loads {

	/** The number of keys, entities and buckets. */
	static final int KEYS = 1000;

	/** The changes of a cache in a row, each with another key. */
	private static final int BURST = 10_000;

	private static final int STREAM_ELEMENTS = 100_000;

	private static final int IN_FLIGHT = 64;

	private static final long TOKENS = 1_000_000_000;

	/** Buckets neither run empty nor refill during the run. */
	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(TOKENS).refillIntervally(TOKENS, Duration.ofDays(1)))
		.build();

	private final Map<Measure, Load> loads = new EnumMap<>(Measure.class);

	private final long[] entityCalls = new long[KEYS];

	private final Scoreboard scoreboard;

	Loads(Scoreboard scoreboard) {
		this.scoreboard = scoreboard;
	}

	Figure take(Turn turn) throws Exception {
		return Objects.requireNonNull(this.loads.get(turn.measure())).take(turn);
	}

	/** Adds an operation that acquires a free lock and releases it. */
	void addLocks(ThrowingConsumer<String> lock) {
		AtomicLong names = new AtomicLong();
		add(Measure.lock, Measure.locks, (thread) -> lock.accept("invoice-" + names.incrementAndGet()));
	}

	/** Adds a call that reads the item of a key from another process. */
	void addCalls(Measure time, IntFunction<Item> find) {
		add(time, Measure.calls, (thread) -> {
			int key = random(KEYS);
			check(find.apply(key), key, 0);
		});
	}

	/** Adds a call that sends bytes, and receives their number. */
	void addUploads(ToIntFunction<byte[]> upload) {
		Map.of(Measure.call10k, 10_000, Measure.call100k, 100_000, Measure.call900k, 900_000)
			.forEach((measure, size) -> {
				byte[] bytes = new byte[size];
				ThreadLocalRandom.current().nextBytes(bytes);
				this.loads.put(measure, (turn) -> Repetition.timeAlone(turn,
						(thread) -> Assert.state(upload.applyAsInt(bytes) == size, "The bytes have not arrived")));
			});
	}

	/**
	 * Adds a stream of a number of items, which returns when it has passed each one on.
	 */
	void addStreams(BiConsumer<Integer, Consumer<Item>> stream) {
		this.loads.put(Measure.stream, (turn) -> Repetition.timeAlone(turn, (thread) -> {
			AtomicInteger received = new AtomicInteger();
			stream.accept(STREAM_ELEMENTS, (item) -> check(item, received.getAndIncrement(), 0));
			Assert.state(received.get() == STREAM_ELEMENTS, "A stream has ended early");
		}));
	}

	/** Adds the calls of an entity that answers with the count of its calls. */
	void addEntities(IntFunction<Item> count, IntFunction<CompletionStage<Item>> countAsync) {
		this.loads.put(Measure.entity, (turn) -> Repetition.time(turn, (thread) -> {
			// each thread has entities of its own, so that it knows their counts
			int id = random(KEYS / Repetition.THREADS) * Repetition.THREADS + thread;
			check(count.apply(id), id, ++this.entityCalls[id]);
		}));
		this.loads.put(Measure.entities, (turn) -> inFlight(turn.duration(), countAsync));
	}

	/**
	 * Adds the usual way to publish an event, the fastest way to publish many, and the
	 * way for a large one.
	 */
	void addEvents(Consumer<Item> publish, Consumer<List<Item>> publishAll, Consumer<Order> publishLarge) {
		Feed feed = new Feed(this.scoreboard, List.of(Replica.FIRST, Replica.HOST));
		this.loads.put(Measure.event, (turn) -> feed.time(turn, 1, 100, 3, publish));
		this.loads.put(Measure.burst, (turn) -> feed.time(turn, 10, 100, 8, publish));
		this.loads.put(Measure.events, (turn) -> feed.rate(turn.duration(), publishAll));
		Map.of(Measure.nested10k, 10_000, Measure.nested100k, 100_000, Measure.nested900k, 900_000)
			.forEach((measure, bytes) -> {
				List<Order.Line> lines = Order.lines(bytes);
				this.loads.put(measure,
						(turn) -> feed.time(turn, 1, 1, 3, (item) -> publishLarge.accept(new Order(item, lines))));
			});
	}

	/** Adds one-way messages to the host. */
	void addMessages(Consumer<Item> send) {
		Feed feed = new Feed(this.scoreboard, List.of(Scoreboard.MESSAGES));
		this.loads.put(Measure.messages, (turn) -> feed.rate(turn.duration(), (batch) -> batch.forEach(send)));
	}

	/** Adds a store of buckets, and finds a key that another process keeps. */
	void addLimits(ProxyManager<String> store, Supplier<String> remoteKey) {
		List<Bucket> many = IntStream.range(0, KEYS)
			.<Bucket>mapToObj((key) -> store.getProxy("user-" + key, () -> LIMIT))
			.toList();
		add(Measure.limit, Measure.limits, (thread) -> consume(many.get(random(KEYS))));
		this.loads.put(Measure.busy, (turn) -> {
			Bucket busy = store.getProxy(remoteKey.get(), () -> LIMIT);
			long before = busy.getAvailableTokens();
			Figure figure = Repetition.rate(turn, (thread) -> consume(busy));
			// a cold JVM can be silent for so long that another member stands in
			Assert.state(!turn.counts() || before - busy.getAvailableTokens() == figure.operations(),
					"A bucket has not charged one token for each request");
			return figure;
		});
	}

	/**
	 * Adds a cached method that returns its argument. A hit is too short for the clock,
	 * so one pass over all keys is timed.
	 */
	void addHits(UnaryOperator<String> find, LongSupplier misses) {
		List<String> keys = IntStream.range(0, KEYS).mapToObj((key) -> "article-" + key).toList();
		IntConsumer pass = (thread) -> keys
			.forEach((key) -> Assert.state(key.equals(find.apply(key)), "A cache has returned a wrong value"));
		this.loads.put(Measure.hit, (turn) -> {
			pass.accept(0);
			long before = misses.getAsLong();
			Figure passes = Repetition.time(turn, pass);
			// a listed cache may drop its entries once, which does not move the median
			Assert.state(!turn.counts() || misses.getAsLong() - before <= KEYS, "A cache does not keep its entries");
			return new Figure(Math.round(passes.value() / (double) KEYS), passes.operations() * KEYS);
		});
	}

	/**
	 * Adds bursts of changes to a cache.
	 * @param whole runs a burst, and returns when it has reached the other replicas
	 */
	void addWrites(Cache cache, Consumer<Runnable> whole) {
		List<String> keys = IntStream.range(0, BURST).mapToObj((key) -> "written-" + key).toList();
		Map.<Measure, Consumer<String>>of(Measure.put, (key) -> cache.put(key, key), Measure.evict, cache::evict)
			.forEach((measure, change) -> this.loads.put(measure, (turn) -> {
				Figure bursts = Repetition.timeAlone(turn, (thread) -> whole.accept(() -> keys.forEach(change)));
				return new Figure(Math.round(bursts.value() / (double) BURST), bursts.operations() * BURST);
			}));
	}

	private void add(Measure time, Measure rate, IntConsumer operation) {
		this.loads.put(time, (turn) -> Repetition.time(turn, operation));
		this.loads.put(rate, (turn) -> Repetition.rate(turn, operation));
	}

	private Figure inFlight(Duration duration, IntFunction<CompletionStage<Item>> countAsync) throws Exception {
		Semaphore permits = new Semaphore(IN_FLIGHT);
		CompletableFuture<Figure> result = new CompletableFuture<>();
		long start = System.nanoTime();
		long calls = 0;
		do {
			permits.acquire();
			int id = (int) (calls++ % KEYS);
			long count = ++this.entityCalls[id];
			countAsync.apply(id).thenAccept((answer) -> check(answer, id, count)).whenComplete((none, failure) -> {
				if (failure != null) {
					result.completeExceptionally(failure);
				}
				permits.release();
			});
		}
		while (System.nanoTime() - start < duration.toNanos());
		permits.acquire(IN_FLIGHT);
		result.complete(Figure.rate(calls, System.nanoTime() - start));
		return result.get();
	}

	private static void consume(Bucket bucket) {
		Assert.state(bucket.tryConsume(1), "A bucket with tokens has refused a request");
	}

	private static void check(Item answer, int key, long count) {
		Item expected = new Item(key, count, Replica.HOST);
		Assert.state(expected.equals(answer), () -> "Expected " + expected + ", but the answer is " + answer);
	}

	private static int random(int bound) {
		return ThreadLocalRandom.current().nextInt(bound);
	}

	private interface Load {

		Figure take(Turn turn) throws Exception;

	}

}
