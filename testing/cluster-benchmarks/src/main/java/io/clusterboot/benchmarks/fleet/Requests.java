package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends each of some replicas one request of each kind a second, whether or not earlier
 * ones were answered. No two requests at a time use the same lock, entity or row.
 */
final class Requests implements AutoCloseable {

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	private final Queue<CompletableFuture<Answer>> answers = new ConcurrentLinkedQueue<>();

	private final AtomicInteger turns = new AtomicInteger();

	private final PrintWriter failures;

	private final ScheduledFuture<?> sending;

	Requests(List<Replica> receivers, Path failures) throws IOException {
		this.failures = new PrintWriter(Files.newBufferedWriter(failures, StandardCharsets.UTF_8,
				StandardOpenOption.CREATE, StandardOpenOption.APPEND), true);
		Kind[] kinds = Kind.values();
		this.sending = this.timer.scheduleAtFixedRate(() -> {
			int turn = this.turns.getAndIncrement();
			send(receivers.get(turn % receivers.size()), kinds[turn / receivers.size() % kinds.length],
					turn % Database.ACCOUNTS);
		}, 0, 1_000_000 / kinds.length / receivers.size(), TimeUnit.MICROSECONDS);
	}

	private void send(Replica replica, Kind kind, int id) {
		long sent = System.currentTimeMillis();
		String path = "/" + kind.name().toLowerCase(Locale.ROOT) + "/" + id;
		this.answers.add(replica.send("POST", path).handle((response, failure) -> {
			Answer answer = new Answer(kind, sent, System.currentTimeMillis() - sent,
					failure != null || response.statusCode() != 200);
			if (answer.failed()) {
				this.failures.printf("%s %s at %d after %d ms: %s%n", Instant.ofEpochMilli(sent), path,
						replica.number(), answer.millis(), (failure != null) ? failure : response.body());
			}
			return answer;
		}));
	}

	/** Sends no further requests, and waits for the answers to all. */
	List<Answer> finish() throws InterruptedException {
		if (this.sending.isDone()) {
			throw new IllegalStateException("The requests have ended early");
		}
		this.timer.shutdown();
		if (!this.timer.awaitTermination(1, TimeUnit.MINUTES)) {
			throw new IllegalStateException("The requests do not end");
		}
		return this.answers.stream().map(CompletableFuture::join).toList();
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
		this.failures.close();
	}

	enum Kind {

		/** One update of a row. */
		UPDATE,

		/** An advisory lock of PostgreSQL, and a query. */
		ADVISORY,

		/** A lock of the cluster, and a query. */
		LOCK,

		/** A call of an entity with two statements. */
		ENTITY,

		/** An update with an eviction from the cache. */
		EVICT

	}

	record Answer(Kind kind, long sent, long millis, boolean failed) {

	}

}
