package io.clusterboot.system;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends requests at a constant rate, as a load balancer does: to each node in turn, and
 * to the next one if a connection is refused. While the requests of a whole second are
 * open, it sends no further one, so that no queue grows on a busy machine.
 */
final class RequestLoad implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

	private final HttpClient client = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.connectTimeout(TIMEOUT)
		.build();

	private final List<String> targets = new CopyOnWriteArrayList<>();

	private final Queue<Outcome> outcomes = new ConcurrentLinkedQueue<>();

	private final AtomicInteger sent = new AtomicInteger();

	private final AtomicInteger refused = new AtomicInteger();

	private final int perSecond;

	private volatile int firstCounted;

	RequestLoad(int perSecond) {
		this.perSecond = perSecond;
	}

	void add(ClusterProcess node) {
		this.targets.add(node.url());
	}

	/** Stops sending to a node after a delay, as a load balancer does. */
	void remove(ClusterProcess node, Duration delay) {
		String target = node.url();
		this.clock.schedule(() -> this.targets.remove(target), delay.toMillis(), TimeUnit.MILLISECONDS);
	}

	void start() {
		this.clock.scheduleAtFixedRate(this::sendNext, 0, 1_000_000 / this.perSecond, TimeUnit.MICROSECONDS);
	}

	private void sendNext() {
		if (this.sent.get() - this.outcomes.size() < this.perSecond) {
			send(this.sent.getAndIncrement(), System.nanoTime(), 0);
		}
	}

	private void send(int number, long begin, int attempt) {
		String target = this.targets.get((number + attempt) % this.targets.size());
		HttpRequest request = HttpRequest.newBuilder(URI.create(target + "/quotes/S" + number % 1000))
			.timeout(TIMEOUT)
			.build();
		this.client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).whenComplete((response, failure) -> {
			Throwable cause = (failure != null && failure.getCause() != null) ? failure.getCause() : failure;
			if (cause instanceof ConnectException && attempt < 10) {
				this.refused.incrementAndGet();
				send(number, begin, attempt + 1);
				return;
			}
			String problem = (cause != null) ? cause.toString()
					: (response.statusCode() != 200) ? response.statusCode() + " " + response.body() : "";
			Duration taken = Duration.ofNanos(System.nanoTime() - begin);
			this.outcomes.add(new Outcome(number, target, taken, problem));
		});
	}

	/**
	 * Waits until some requests are done. They are not counted, because the first
	 * requests of a process are slow.
	 */
	void warmUp(int requests) {
		Fleet.until(() -> this.outcomes.size() >= requests, TIMEOUT.multipliedBy(3),
				() -> requests + " requests are done");
		this.firstCounted = this.sent.get();
	}

	/**
	 * Stops sending, waits for the open requests, and returns the outcomes of all that
	 * count.
	 */
	List<Outcome> finish() {
		this.clock.shutdownNow();
		Fleet.until(() -> this.outcomes.size() >= this.sent.get(), TIMEOUT.multipliedBy(2),
				() -> "an outcome of each request");
		return this.outcomes.stream().filter((outcome) -> outcome.number() >= this.firstCounted).toList();
	}

	/** Returns the number of refused connections. */
	int refused() {
		return this.refused.get();
	}

	@Override
	public void close() {
		this.clock.shutdownNow();
	}

	/**
	 * The outcome of a request.
	 *
	 * @param number the number of the request, from 0
	 * @param node the URL of the node that answered
	 * @param taken the time until the answer
	 * @param problem the failure; empty if there was none
	 */
	record Outcome(int number, String node, Duration taken, String problem) {

		boolean isFailed() {
			return !this.problem.isEmpty();
		}

	}

}
