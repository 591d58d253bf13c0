package io.clusterboot.benchmarks.replicas;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import org.springframework.util.function.SingletonSupplier;

/**
 * Takes the turns of a system. Throws an exception rather than return a figure for wrong
 * results.
 */
final class Loads {

	/** The number of keys, entities and buckets. */
	static final int KEYS = 1000;

	private static final int THREADS = 16;

	private static final int IN_FLIGHT = 64;

	private static final long TOKENS = 1_000_000_000;

	/** Buckets neither run empty nor refill during the run. */
	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(TOKENS).refillIntervally(TOKENS, Duration.ofDays(1)))
		.build();

	private final AtomicLong lockNames = new AtomicLong();

	private final long[] entityCalls = new long[KEYS];

	private final Client client;

	private final Feed events;

	private final Feed messages;

	private final Supplier<List<Bucket>> manyBuckets;

	private final Supplier<List<Bucket>> busyBucket;

	Loads(Client client, Scoreboard scoreboard) {
		this.client = client;
		this.events = new Feed(scoreboard, List.of(Replica.FIRST, Replica.HOST));
		this.messages = new Feed(scoreboard, List.of(Scoreboard.MESSAGES));
		this.manyBuckets = SingletonSupplier
			.of(() -> IntStream.range(0, KEYS).mapToObj((key) -> bucket("user-" + key)).toList());
		this.busyBucket = SingletonSupplier.of(() -> List.of(bucket(client.remoteBucket())));
	}

	Figure take(Turn turn) throws InterruptedException, ExecutionException {
		Duration duration = turn.duration();
		int threads = turn.heats() ? THREADS : 1;
		return switch (turn.measure()) {
			case lock -> Repetition.of(threads, duration, (thread) -> lock()).time();
			case locks -> Repetition.of(THREADS, duration, (thread) -> lock()).rate();
			case call -> Repetition.of(threads, duration, (thread) -> find()).time();
			case calls -> Repetition.of(THREADS, duration, (thread) -> find()).rate();
			// each thread has entities of its own, so that it knows their counts
			case entity ->
				Repetition.of(threads, duration, (thread) -> count(random(KEYS / threads) * threads + thread)).time();
			case entities -> countAsync(duration);
			case event, burst -> publish(turn);
			case events -> this.events.rate(duration, this.client::publishAll);
			case messages -> this.messages.rate(duration, (batch) -> batch.forEach(this.client::send));
			case limit -> consume(threads, turn, this.manyBuckets.get()).time();
			case limits -> consume(THREADS, turn, this.manyBuckets.get()).rate();
			case busy -> consume(THREADS, turn, this.busyBucket.get()).rate();
		};
	}

	private void lock() throws InterruptedException {
		this.client.lock("invoice-" + this.lockNames.incrementAndGet());
	}

	private void find() {
		int key = random(KEYS);
		check(this.client.find(key), key, 0);
	}

	private void count(int id) {
		check(this.client.count(id), id, this.client.hasEntities() ? ++this.entityCalls[id] : 0);
	}

	private Figure countAsync(Duration duration) throws InterruptedException, ExecutionException {
		Semaphore permits = new Semaphore(IN_FLIGHT);
		CompletableFuture<Figure> result = new CompletableFuture<>();
		long start = System.nanoTime();
		long calls = 0;
		do {
			permits.acquire();
			int id = (int) (calls++ % KEYS);
			long count = ++this.entityCalls[id];
			this.client.countAsync(id)
				.thenAccept((answer) -> check(answer, id, count))
				.whenComplete((none, failure) -> {
					if (failure != null) {
						result.completeExceptionally(failure);
					}
					permits.release();
				});
		}
		while (System.nanoTime() - start < duration.toNanos());
		permits.acquire(IN_FLIGHT);
		result.complete(new Figure(Math.round(calls * 1e9 / (System.nanoTime() - start)), calls));
		return result.get();
	}

	private Figure publish(Turn turn) throws InterruptedException {
		if (turn.heats()) {
			return this.events.time(turn.duration(), 100, 0, this.client::publish);
		}
		return (turn.measure() == Measure.event) ? this.events.time(turn.duration(), 1, 3, this.client::publish)
				: this.events.time(turn.duration(), 10, 8, this.client::publish);
	}

	/** Takes single tokens, and checks the balance of the first bucket. */
	private static Repetition consume(int threads, Turn turn, List<Bucket> buckets)
			throws InterruptedException, ExecutionException {
		AtomicLong balance = new AtomicLong(buckets.get(0).getAvailableTokens());
		Repetition requests = Repetition.of(threads, turn.duration(), (thread) -> {
			int index = random(buckets.size());
			if (!buckets.get(index).tryConsume(1)) {
				throw new IllegalStateException("A bucket with tokens has refused a request");
			}
			if (index == 0) {
				balance.decrementAndGet();
			}
		});
		// a cold JVM can be silent for so long that another member stands in
		if (turn.counts() && balance.get() != buckets.get(0).getAvailableTokens()) {
			throw new IllegalStateException("A bucket has not charged one token for each request");
		}
		return requests;
	}

	private Bucket bucket(String key) {
		return this.client.buckets().getProxy(key, () -> LIMIT);
	}

	private static void check(Item answer, int key, long count) {
		Item expected = new Item(key, count, Replica.HOST);
		if (!expected.equals(answer)) {
			throw new IllegalStateException("Expected " + expected + ", but the answer is " + answer);
		}
	}

	private static int random(int bound) {
		return ThreadLocalRandom.current().nextInt(bound);
	}

}
