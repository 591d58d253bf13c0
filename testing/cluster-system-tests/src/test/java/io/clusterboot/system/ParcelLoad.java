package io.clusterboot.system;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Patience;

import org.springframework.util.function.ThrowingSupplier;

/**
 * The clients of a front end in {@link SeveralApplicationsIT}. Each posts a parcel, which
 * is a send, and then gets its postage, which is an ask. No request is repeated.
 */
final class ParcelLoad implements AutoCloseable {

	static final int CLIENTS = 4;

	private static final Duration PAUSE = Duration.ofMillis(30);

	private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(CLIENTS);

	private final Queue<Order> orders = new ConcurrentLinkedQueue<>();

	private final ClusterProcess frontEnd;

	private final AtomicInteger lastId;

	private final List<Future<?>> clients;

	/** Starts the clients, which take the ids of their parcels from a counter. */
	ParcelLoad(ClusterProcess frontEnd, AtomicInteger lastId) {
		this.frontEnd = frontEnd;
		this.lastId = lastId;
		this.clients = Stream
			.<Future<?>>generate(
					() -> this.threads.scheduleWithFixedDelay(this::order, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS))
			.limit(CLIENTS)
			.toList();
	}

	private void order() {
		int id = this.lastId.incrementAndGet();
		HttpResponse<String> send = Shop.send(this.frontEnd, "POST", "/parcels/" + id, "");
		HttpResponse<String> ask = Shop.send(this.frontEnd, "GET", "/parcels/" + id + "/postage", "");
		this.orders.add(new Order(id, this.lastId.get(), send.statusCode() == 200, ask.body()));
	}

	/** Waits until a hundred further orders have ended. */
	void awaitOrders() {
		int expected = this.orders.size() + 100;
		Fleet.until(() -> orders().size() >= expected, Patience.LIMIT, () -> expected + " orders at " + this.frontEnd);
	}

	/** Returns the orders that have ended, and fails if a request got no response. */
	List<Order> orders() {
		this.clients.stream()
			.filter((client) -> client.isDone() && !client.isCancelled())
			.forEach((client) -> ThrowingSupplier.of(client::get).get());
		return List.copyOf(this.orders);
	}

	/** Stops the clients, and waits for their open orders. */
	List<Order> finish() {
		close();
		Fleet.until(this.threads::isTerminated, Patience.LIMIT, () -> "the end of the orders at " + this.frontEnd);
		return orders();
	}

	@Override
	public void close() {
		this.threads.shutdown();
	}

	/**
	 * The outcome of the two requests for a parcel.
	 *
	 * @param id the id of the parcel
	 * @param lastIdAtEnd the id of the last order that began before this one ended
	 * @param sent whether the send has succeeded
	 * @param postage the answer to the ask, or the error
	 */
	record Order(int id, int lastIdAtEnd, boolean sent, String postage) {
	}

}
