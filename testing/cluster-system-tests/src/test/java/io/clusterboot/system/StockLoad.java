package io.clusterboot.system;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.clusterboot.testsupport.Patience;

import org.springframework.util.function.ThrowingSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Calls the service {@code stock} of {@link DiscoveryIT} through each kind of client, and
 * records which instance answers. No request is repeated.
 */
final class StockLoad implements AutoCloseable {

	private static final Duration PAUSE = Duration.ofMillis(30);

	/** Enough answers for a round robin to reach each instance several times. */
	private static final int SAMPLE_SIZE = 20;

	private final List<Client> clients;

	private final ScheduledExecutorService threads;

	private final List<Future<?>> loops;

	/** Starts a thread for each kind of client. */
	StockLoad(ClusterProcess gateway, ClusterProcess orders) {
		this.clients = List.of(new Client(gateway, "/stock/instance"), new Client(orders, "/feign"),
				new Client(orders, "/http-interface"));
		this.threads = Executors.newScheduledThreadPool(this.clients.size());
		this.loops = this.clients.stream()
			.<Future<?>>map((client) -> this.threads.scheduleWithFixedDelay(client::call, 0, PAUSE.toMillis(),
					TimeUnit.MILLISECONDS))
			.toList();
	}

	/**
	 * Waits until the latest answers of each client come from exactly these instances.
	 * Fails as soon as a request has failed.
	 */
	void awaitAnswersFrom(String... instances) {
		for (Client client : this.clients) {
			int earlier = client.answers.size();
			Fleet.until(() -> {
				assertNoFailure();
				return client.latestAnswers(earlier).equals(Set.of(instances));
			}, Patience.LIMIT, () -> "%s reaches %s, and not %s".formatted(client, List.of(instances),
					client.latestAnswers(earlier)));
		}
	}

	/** Stops the clients, waits for their open requests, and fails if any has failed. */
	void finish() {
		close();
		Fleet.until(this.threads::isTerminated, Patience.LIMIT, () -> "the end of the requests");
		this.clients.forEach((client) -> System.out.printf("measured: %d of %d requests to %s have failed%n",
				client.failures.size(), client.failures.size() + client.answers.size(), client));
		assertNoFailure();
	}

	private void assertNoFailure() {
		// A request without a response ends its loop.
		this.loops.stream()
			.filter((loop) -> loop.isDone() && !loop.isCancelled())
			.forEach((loop) -> ThrowingSupplier.of(loop::get).get());
		assertThat(this.clients).filteredOn((client) -> !client.failures.isEmpty())
			.map((client) -> "%d times, first at %s".formatted(client.failures.size(), client.failures.peek()))
			.as("failed requests")
			.isEmpty();
	}

	@Override
	public void close() {
		this.threads.shutdown();
	}

	private static final class Client {

		private final Queue<String> answers = new ConcurrentLinkedQueue<>();

		private final Queue<String> failures = new ConcurrentLinkedQueue<>();

		private final ClusterProcess node;

		private final String path;

		Client(ClusterProcess node, String path) {
			this.node = node;
			this.path = path;
		}

		void call() {
			HttpResponse<String> response = Shop.send(this.node, "GET", this.path, "");
			if (response.statusCode() == 200) {
				this.answers.add(response.body());
			}
			else {
				this.failures
					.add("%s %s: %d %s".formatted(Instant.now(), this, response.statusCode(), response.body()));
			}
		}

		/** Returns nothing until a whole sample has followed the earlier answers. */
		Set<String> latestAnswers(int earlier) {
			int first = this.answers.size() - SAMPLE_SIZE;
			return (first < earlier) ? Set.of() : this.answers.stream().skip(first).collect(Collectors.toSet());
		}

		@Override
		public String toString() {
			return this.node.name() + this.path;
		}

	}

}
