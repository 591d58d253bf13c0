package io.clusterboot.internal.spring.messaging;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

import io.clusterboot.Cluster;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.AdmittedAnswer;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.messaging.NotHandledException;
import io.clusterboot.internal.spring.messaging.FluxPage.Source;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import org.springframework.core.task.support.ExecutorServiceAdapter;

/**
 * Sends the elements of each {@link Flux} that a service returns, in pages that the
 * client requests. Each is an {@link OpenFlux}.
 * <p>
 * A flux is cancelled when its client cancels it or is removed, or has neither requested
 * a page nor renewed its lease for some time. So no flux stays open after a lost message.
 */
public final class FluxServer implements AutoCloseable {

	/** The header with the {@link Request}. */
	public static final String REQUEST_HEADER = "request";

	/** How long the client waits for elements before it receives an empty page. */
	static final String WAIT_MILLIS_HEADER = "wait-millis";

	/** The number of elements that the subscriber waits for. */
	static final String DEMAND_HEADER = "demand";

	/** The bytes that the client accepts beyond that demand. */
	static final String SPARE_BYTES_HEADER = "spare-bytes";

	/** A client that does not request pages renews three times in this time. */
	public static final Duration LEASE = Duration.ofSeconds(30);

	private final Map<Long, Entry> open = new ConcurrentHashMap<>();

	private final AtomicLong lastNumber = new AtomicLong();

	private final Cluster cluster;

	private final int pageBytes;

	private final ReadAhead readAhead;

	private final Scheduler producers;

	private final Cluster.Subscription subscription;

	/** The open streams, and the calls that are about to open one. */
	private int unfinished;

	/** Null until a shutdown begins. */
	private @Nullable CompletableFuture<Void> finished;

	/**
	 * Creates the server.
	 * @param executor runs the services while they produce elements, any number at a time
	 */
	public FluxServer(Cluster cluster, MessagingSettings settings, Executor executor) {
		this(cluster, settings.maxPayloadBytes() / 2, ReadAhead.of(settings), executor);
	}

	FluxServer(Cluster cluster, int pageBytes, ReadAhead readAhead, Executor executor) {
		this.cluster = cluster;
		this.pageBytes = pageBytes;
		this.readAhead = readAhead;
		// Threads start one after the other, so each sees what the others have produced.
		Executor threads = BoundedExecutor.forCallbacks(executor);
		// Unlike a plain executor, a service interrupts a producer that is cancelled.
		this.producers = Schedulers.fromExecutorService(new ExecutorServiceAdapter((task) -> threads.execute(() -> {
			task.run();
			// that interrupt must not reach the next producer on this thread
			Thread.interrupted();
		})));
		// A cancellation runs the hooks of the service, which may block.
		this.subscription = NodeServices.observe(cluster, (event) -> {
			if (event instanceof MembershipEndedEvent) {
				cancelIf((entry) -> true, threads);
			}
			else if (event instanceof MemberRemovedEvent removed) {
				cancelIf((entry) -> entry.client().equals(removed.member().id()), threads);
			}
		});
	}

	/**
	 * Calls a service, subscribes to its flux and returns an empty page, which tells the
	 * client where to request the elements and what to cancel.
	 * @param service returns a {@link Flux}, or null. A bean that calls this method must
	 * load without Reactor
	 * @param message the call
	 * @param trace the trace of the call, in which a failure of the flux is logged
	 * @param encoder encodes an element
	 */
	public Arguments open(Callable<@Nullable Object> service, IncomingMessage message, Trace trace,
			Function<Object, byte[]> encoder) throws Exception {
		onCall();
		Flux<?> flux;
		try {
			flux = Objects.requireNonNullElse((Flux<?>) service.call(), Flux.empty());
		}
		catch (Exception | Error ex) {
			onEnd();
			throw ex;
		}
		long number = this.lastNumber.incrementAndGet();
		Source source = new Source(this.cluster.self(), number);
		OpenFlux opened = new OpenFlux(flux, source, encoder, this.pageBytes, this.readAhead,
				this.producers.createWorker(), new Owner(number));
		this.open.put(number, new Entry(message.sender(), message.handler(), trace, opened));
		opened.start();
		return new FluxPage(source, List.of()).encode();
	}

	private synchronized void onCall() {
		if (this.finished != null) {
			// a router asks another member, or waits for one
			throw new NotHandledException(Reason.NOT_CONNECTED,
					this.cluster.self().address() + " is shutting down, and opens no further stream", null);
		}
		this.unfinished++;
	}

	private void onEnd() {
		CompletableFuture<Void> last;
		synchronized (this) {
			last = (--this.unfinished == 0) ? this.finished : null;
		}
		if (last != null) {
			last.complete(null);
		}
	}

	/**
	 * Refuses further calls, and waits for the open streams. This must precede the leave,
	 * as clients request pages only from members.
	 */
	public synchronized CompletableFuture<Void> finish(Duration timeout) {
		if (this.finished == null) {
			this.finished = (this.unfinished > 0) ? new CompletableFuture<>() : CompletableFuture.completedFuture(null);
		}
		return this.finished.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).exceptionally((late) -> {
			Loggers.MESSAGING.info("Streams did not end within {} ms (clusterboot.leave-timeout): {} are open. "
					+ "They fail when this member leaves", timeout.toMillis(), this.open.size());
			return null;
		});
	}

	/**
	 * Handles a {@link Request} for an open flux.
	 * @return the next page if the client requests it; null if the flux was cancelled
	 */
	public @Nullable Object handle(IncomingMessage message) {
		Entry entry = this.open.get(Long.valueOf((String) message.payload()));
		if (entry == null || !entry.client().equals(message.sender())) {
			return null;
		}
		OpenFlux opened = entry.flux();
		return switch (Request.valueOf(String.valueOf(message.headers().get(REQUEST_HEADER)))) {
			case NEXT -> opened.next(new AdmittedAnswer(entry.trace()), number(message, DEMAND_HEADER),
					number(message, SPARE_BYTES_HEADER), number(message, WAIT_MILLIS_HEADER));
			case RENEW -> {
				opened.renew();
				yield null;
			}
			case CANCEL -> {
				opened.stop();
				yield null;
			}
		};
	}

	private static long number(IncomingMessage message, String header) {
		return Long.parseLong(Objects.requireNonNull(message.headers().get(header), header));
	}

	/** Cancels each flux that a handler has opened. */
	void cancelAll(String handler) {
		cancelIf((entry) -> entry.handler().equals(handler), Runnable::run);
	}

	private void cancelIf(Predicate<Entry> condition, Executor executor) {
		this.open.values().stream().filter(condition).forEach((entry) -> executor.execute(entry.flux()::stop));
	}

	@Override
	public void close() {
		this.subscription.close();
		cancelIf((entry) -> true, Runnable::run);
	}

	/** What a client requests of its flux. */
	enum Request {

		/** The next page. */
		NEXT,

		/** Another {@link #LEASE}, because the subscriber needs no elements yet. */
		RENEW,

		/** No further elements. */
		CANCEL

	}

	private final class Owner implements OpenFlux.Owner {

		private final long number;

		private Owner(long number) {
			this.number = number;
		}

		@Override
		public void onStopped() {
			if (FluxServer.this.open.remove(this.number) != null) {
				onEnd();
			}
		}

		@Override
		public void onOverflow() {
			FluxServer.this.open.values()
				.stream()
				.map(Entry::flux)
				.max(Comparator.comparingLong(OpenFlux::bytes))
				.ifPresent((largest) -> largest.fail(Exceptions.failWithOverflow(
						"Too many large elements wait for slow subscribers, and this stream has the most. Raise the heap, or emit smaller elements")));
		}

	}

	private record Entry(NodeId client, String handler, Trace trace, OpenFlux flux) {
	}

}
