package io.clusterboot.internal.spring.messaging;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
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
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.spring.messaging.FluxPage.Source;
import io.clusterboot.messaging.IncomingMessage;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

import org.springframework.core.task.support.ExecutorServiceAdapter;

/**
 * Sends the elements of each {@link Flux} that a service returns, in pages that the
 * client requests. The service produces only a few elements more than the client has
 * consumed.
 * <p>
 * A flux is cancelled when its client cancels it or is removed, or has neither requested
 * a page nor renewed its lease for some time. So no flux stays open after a lost message.
 */
public final class FluxServer implements AutoCloseable {

	/** The header with the {@link Request}. */
	public static final String REQUEST_HEADER = "request";

	/** How long the client waits for elements before it receives an empty page. */
	static final String WAIT_MILLIS_HEADER = "wait-millis";

	/** A client that does not request pages renews three times in this time. */
	public static final Duration LEASE = Duration.ofSeconds(30);

	/** Also the number of elements that the service produces in advance. */
	private static final int PAGE_ELEMENTS = 64;

	private final Map<Long, OpenFlux> open = new ConcurrentHashMap<>();

	private final AtomicLong lastNumber = new AtomicLong();

	private final Cluster cluster;

	private final int pageBytes;

	private final Scheduler producers;

	private final Cluster.Subscription subscription;

	/**
	 * Creates the server.
	 * @param pageBytes the maximum size of a page of several elements
	 * @param executor runs the services while they produce elements, any number at a time
	 */
	public FluxServer(Cluster cluster, int pageBytes, Executor executor) {
		// Unlike a plain executor, a service interrupts a producer that is cancelled.
		this.producers = Schedulers.fromExecutorService(new ExecutorServiceAdapter(executor::execute));
		this.cluster = cluster;
		this.pageBytes = pageBytes;
		// A cancellation runs the hooks of the service, which may block.
		Executor callbacks = BoundedExecutor.forCallbacks(executor);
		this.subscription = NodeServices.observe(cluster, (event) -> {
			if (event instanceof MembershipEndedEvent) {
				cancelIf((client) -> true, callbacks);
			}
			else if (event instanceof MemberRemovedEvent removed) {
				cancelIf(removed.member().id()::equals, callbacks);
			}
		});
	}

	/**
	 * Subscribes to a flux and returns an empty page, which tells the client where to
	 * request the elements and what to cancel.
	 * @param flux the {@link Flux} that the service returned, or null
	 * @param message the call
	 * @param encoder encodes an element
	 */
	public Arguments open(@Nullable Object flux, IncomingMessage message, Function<Object, byte[]> encoder) {
		long number = this.lastNumber.incrementAndGet();
		OpenFlux opened = new OpenFlux(number, message.sender(), message.handler(), encoder);
		this.open.put(number, opened);
		opened.renew();
		// The service may block while it produces elements.
		((flux != null) ? (Flux<?>) flux : Flux.empty()).subscribeOn(this.producers).subscribe(opened);
		return new FluxPage(opened.source(), List.of()).encode();
	}

	/**
	 * Handles a {@link Request} for an open flux.
	 * @return the next page if the client requests it; null if the flux was cancelled
	 */
	public @Nullable Object handle(IncomingMessage message) {
		OpenFlux opened = this.open.get(Long.valueOf((String) message.payload()));
		if (opened == null || !opened.client.equals(message.sender())) {
			return null;
		}
		return switch (Request.valueOf(String.valueOf(message.headers().get(REQUEST_HEADER)))) {
			case NEXT -> opened.next(Long.parseLong(message.headers().get(WAIT_MILLIS_HEADER)));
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

	/** Cancels each flux that a handler has opened. */
	void cancelAll(String handler) {
		this.open.values().stream().filter((opened) -> opened.handler.equals(handler)).forEach(OpenFlux::stop);
	}

	private void cancelIf(Predicate<NodeId> condition, Executor executor) {
		this.open.values()
			.stream()
			.filter((opened) -> condition.test(opened.client))
			.forEach((opened) -> executor.execute(opened::stop));
	}

	@Override
	public void close() {
		this.subscription.close();
		cancelIf((client) -> true, Runnable::run);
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

	/**
	 * A flux whose elements are being sent. There is always one timer: for the end of the
	 * lease, or for the answer while the client waits for elements.
	 */
	private final class OpenFlux extends BaseSubscriber<Object> {

		private final long number;

		private final NodeId client;

		private final String handler;

		private final Function<Object, byte[]> encoder;

		private final Deque<byte[]> elements = new ArrayDeque<>();

		private int sent;

		private boolean ended;

		private boolean stopped;

		private @Nullable Throwable failure;

		private @Nullable CompletableFuture<@Nullable Arguments> request;

		private @Nullable Disposable timer;

		private OpenFlux(long number, NodeId client, String handler, Function<Object, byte[]> encoder) {
			this.number = number;
			this.client = client;
			this.handler = handler;
			this.encoder = encoder;
		}

		/**
		 * Returns the next page as soon as there is an element, or after the wait.
		 * Returns null if the flux was cancelled.
		 */
		private CompletableFuture<@Nullable Arguments> next(long waitMillis) {
			// A client has one request at a time. Another one ends the previous one.
			answer();
			CompletableFuture<@Nullable Arguments> request = new CompletableFuture<>();
			int consumed;
			boolean waits;
			synchronized (this) {
				if (this.stopped) {
					return CompletableFuture.completedFuture(null);
				}
				this.request = request;
				consumed = this.sent;
				this.sent = 0;
				waits = this.elements.isEmpty() && !this.ended;
				if (waits) {
					startTimer(this::answer, Math.min(waitMillis, LEASE.toMillis()));
				}
			}
			if (consumed > 0) {
				request(consumed);
			}
			if (!waits) {
				answer();
			}
			return request;
		}

		private synchronized void renew() {
			if (this.request == null && !this.stopped) {
				startTimer(this::stop, LEASE.toMillis());
			}
		}

		private void startTimer(Runnable task, long delayMillis) {
			stopTimer();
			this.timer = Schedulers.parallel().schedule(task, delayMillis, TimeUnit.MILLISECONDS);
		}

		private void stopTimer() {
			if (this.timer != null) {
				this.timer.dispose();
				this.timer = null;
			}
		}

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
			subscription.request(PAGE_ELEMENTS);
		}

		@Override
		protected void hookOnNext(Object element) {
			byte[] bytes = this.encoder.apply(element);
			synchronized (this) {
				this.elements.add(bytes);
			}
			answer();
		}

		@Override
		protected void hookOnError(Throwable failure) {
			end(failure);
		}

		@Override
		protected void hookOnComplete() {
			end(null);
		}

		private void end(@Nullable Throwable failure) {
			synchronized (this) {
				this.ended = true;
				this.failure = failure;
			}
			answer();
		}

		/** Answers the request of the client, if there is one. */
		private void answer() {
			CompletableFuture<@Nullable Arguments> request;
			FluxPage page;
			Throwable failure;
			synchronized (this) {
				request = this.request;
				if (request == null) {
					return;
				}
				this.request = null;
				page = takePage();
				failure = this.failure;
				startTimer(this::stop, LEASE.toMillis());
			}
			if (page.source() != null) {
				request.complete(page.encode());
				return;
			}
			stop();
			if (failure != null) {
				request.completeExceptionally(failure);
			}
			else {
				request.complete(page.encode());
			}
		}

		/** Takes the elements before a failure first. */
		private FluxPage takePage() {
			List<byte[]> taken = new ArrayList<>();
			int bytes = 0;
			while (!this.elements.isEmpty()
					&& (taken.isEmpty() || bytes + this.elements.element().length <= FluxServer.this.pageBytes)) {
				byte[] element = this.elements.remove();
				taken.add(element);
				bytes += element.length;
			}
			this.sent += taken.size();
			boolean last = this.ended && this.elements.isEmpty() && (this.failure == null || taken.isEmpty());
			return new FluxPage(last ? null : source(), taken);
		}

		private Source source() {
			return new Source(FluxServer.this.cluster.self(), this.number);
		}

		/** Forgets the flux, and cancels it if it has not ended. */
		private void stop() {
			FluxServer.this.open.remove(this.number);
			CompletableFuture<@Nullable Arguments> request;
			synchronized (this) {
				this.stopped = true;
				request = this.request;
				this.request = null;
				stopTimer();
			}
			cancel();
			if (request != null) {
				request.complete(null);
			}
		}

	}

}
