package io.clusterboot.benchmarks.discovery;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests at a fixed rate, whether or not earlier ones were answered, and repeats
 * none.
 */
final class Requests implements AutoCloseable {

	/** How long the sender, the gateway and the first service wait for an answer. */
	static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	private final Queue<CompletableFuture<Answer>> answers = new ConcurrentLinkedQueue<>();

	private final Instant startTime = Instant.now();

	private final long startNanos = System.nanoTime();

	private final ScheduledFuture<?> sending;

	Requests(URI uri, int perSecond) {
		HttpRequest request = HttpRequest.newBuilder(uri).POST(BodyPublishers.noBody()).timeout(TIMEOUT).build();
		this.sending = this.timer.scheduleAtFixedRate(() -> send(request), 0, 1_000_000_000 / perSecond,
				TimeUnit.NANOSECONDS);
	}

	private void send(HttpRequest request) {
		long sent = now();
		this.answers.add(this.http.sendAsync(request, BodyHandlers.ofString()).handle((response, failure) -> {
			if (failure != null) {
				return new Answer(sent, true, failure.toString());
			}
			boolean failed = response.statusCode() != 200;
			return new Answer(sent, failed, (failed ? response.statusCode() + " " : "") + response.body());
		}));
	}

	/** Returns the milliseconds since the first request. */
	long now() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.startNanos);
	}

	Instant timeOf(Answer answer) {
		return this.startTime.plusMillis(answer.sent());
	}

	/**
	 * Returns the answers to the requests from a time on. They end before the first
	 * request that is still open, because that one may yet fail.
	 */
	Answers since(long time) {
		if (this.sending.isDone()) {
			throw new IllegalStateException("The requests have ended early");
		}
		return new Answers(this.answers.stream()
			.takeWhile(CompletableFuture::isDone)
			.map(CompletableFuture::join)
			.filter((answer) -> answer.sent() >= time)
			.toList());
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
	}

}
