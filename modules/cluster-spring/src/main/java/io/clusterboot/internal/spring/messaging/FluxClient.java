package io.clusterboot.internal.spring.messaging;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.FollowUp;
import io.clusterboot.internal.spring.messaging.FluxPage.Source;
import io.clusterboot.internal.spring.messaging.FluxServer.Request;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.MessageSender;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;

/**
 * Receives the elements of a {@link Flux} from the {@link FluxServer} of another member,
 * for one subscriber. It requests the next page when the subscriber has consumed the last
 * one, and states the subscriber's demand. Without demand, it receives the end of the
 * flux, and as many elements as the {@link ReadAhead} allows.
 */
final class FluxClient {

	private static final FluxPage NOTHING = new FluxPage(null, List.of());

	private static final ReadAhead READ_AHEAD = ReadAhead.of(MessagingSettings.DEFAULT);

	private final MessageSender messenger;

	private final BackgroundSender background;

	private final Duration timeout;

	/** The trace of the subscriber, which the requests of other threads continue. */
	private final Trace trace;

	private @Nullable Source source;

	private @Nullable Disposable renewal;

	private boolean cancelled;

	/** The number of elements that the subscriber has requested and not received. */
	private long demand;

	/** Set while no page is requested because the subscriber has no demand. */
	private @Nullable CompletableFuture<Boolean> demanded;

	private FluxClient(MessageSender messenger, BackgroundSender background, Duration timeout) {
		this.messenger = messenger;
		this.background = background;
		this.timeout = timeout;
		this.trace = messenger.currentTrace();
	}

	/**
	 * Creates a flux that calls the service for each subscriber.
	 * @param messenger requests further pages
	 * @param background renews and cancels the flux
	 * @param timeout how long to wait for each page
	 * @param call calls the service, and completes with the first page
	 * @param decoder decodes an element
	 */
	static Flux<Object> create(MessageSender messenger, BackgroundSender background, Duration timeout,
			Supplier<CompletableFuture<@Nullable Arguments>> call, Function<byte[], Object> decoder) {
		return Flux.defer(() -> new FluxClient(messenger, background, timeout).elements(call, decoder));
	}

	private Flux<Object> elements(Supplier<CompletableFuture<@Nullable Arguments>> call,
			Function<byte[], Object> decoder) {
		return page(call).thenMany(Flux.defer(this::nextElements).repeat(this::isOpen))
			.map(decoder)
			.doOnNext((element) -> onEmitted())
			.doOnRequest(this::onRequest)
			.doOnError((failure) -> cancel())
			.doOnCancel(this::cancel);
	}

	private synchronized boolean isOpen() {
		return this.source != null;
	}

	private synchronized void onEmitted() {
		this.demand -= (this.demand < Long.MAX_VALUE) ? 1 : 0;
	}

	private void onRequest(long elements) {
		CompletableFuture<Boolean> waiting;
		synchronized (this) {
			this.demand = Operators.addCap(this.demand, elements);
			waiting = this.demanded;
			this.demanded = null;
		}
		if (waiting != null) {
			waiting.complete(true);
		}
	}

	/** Does not cancel the request, because its answer tells what else to cancel. */
	private Mono<FluxPage> page(Supplier<CompletableFuture<@Nullable Arguments>> request) {
		return Mono.fromFuture(() -> this.trace.call(request).handle(this::onAnswer), true);
	}

	private synchronized Flux<byte[]> nextElements() {
		Source source = Objects.requireNonNull(this.source);
		long demand = this.demand;
		// The other half of the timeout is for the network.
		Duration wait = Collections.min(List.of(this.timeout.dividedBy(2), FluxServer.LEASE));
		long end = System.nanoTime() + wait.toNanos();
		Map<String, String> headers = Map.of(FluxServer.REQUEST_HEADER, Request.NEXT.name(),
				FluxServer.WAIT_MILLIS_HEADER, String.valueOf(wait.toMillis()), FluxServer.DEMAND_HEADER,
				String.valueOf(demand), FluxServer.SPARE_BYTES_HEADER, String.valueOf(READ_AHEAD.allowance()));
		return page(() -> this.messenger.ask(source.member(), this.background.handler(),
				String.valueOf(source.number()), FollowUp.mark(headers), Arguments.class, this.timeout))
			.flatMapMany((page) -> (demand == 0 && page.elements().isEmpty()) ? awaitDemand(end) : emit(page));
	}

	private static Flux<byte[]> emit(FluxPage page) {
		long bytes = page.elements().stream().mapToLong(FluxPage::sizeOf).sum();
		return Flux.fromIterable(page.elements())
			.doFirst(() -> READ_AHEAD.add(bytes))
			.doFinally((signal) -> READ_AHEAD.add(-bytes));
	}

	/** Waits only until a time in monotonic ns, as the flux can end meanwhile. */
	private synchronized Mono<byte[]> awaitDemand(long end) {
		long nanos = end - System.nanoTime();
		if (this.demand > 0 || this.source == null || nanos <= 0) {
			return Mono.empty();
		}
		this.demanded = new CompletableFuture<>();
		return Mono
			.firstWithSignal(Mono.fromFuture(this.demanded),
					Mono.delay(Duration.ofNanos(nanos), Schedulers.boundedElastic()))
			.then(Mono.empty());
	}

	private FluxPage onAnswer(@Nullable Arguments message, @Nullable Throwable failure) {
		FluxPage page = (message != null) ? FluxPage.decode(message) : null;
		synchronized (this) {
			if (page != null) {
				this.source = page.source();
			}
			if (!this.cancelled) {
				if (failure != null) {
					throw new CompletionException(
							explain((failure instanceof CompletionException && failure.getCause() != null)
									? failure.getCause() : failure));
				}
				if (page == null) {
					throw new UndeliveredException(Reason.MEMBER_GONE,
							"The member left before the flux ended, or has handed over its singleton");
				}
				renewWhileOpen();
				return page;
			}
		}
		cancel();
		return NOTHING;
	}

	/**
	 * Once the flux is open, the service has run, whatever becomes of a later request.
	 */
	private Throwable explain(Throwable failure) {
		if (this.source != null && failure instanceof UndeliveredException unsent && !unsent.mayBeHandled()) {
			return new UndeliveredException(unsent.reason(), "The flux was cut before its end: " + unsent.getMessage(),
					true);
		}
		return failure;
	}

	/** Renews the lease, because the subscriber may request nothing for a long time. */
	private void renewWhileOpen() {
		if (this.source != null && this.renewal == null) {
			long period = FluxServer.LEASE.toMillis() / 3;
			this.renewal = Schedulers.boundedElastic()
				.schedulePeriodically(() -> tell(Request.RENEW), period, period, TimeUnit.MILLISECONDS);
		}
		else if (this.source == null && this.renewal != null) {
			this.renewal.dispose();
		}
	}

	private void cancel() {
		synchronized (this) {
			this.cancelled = true;
			if (this.renewal != null) {
				this.renewal.dispose();
			}
		}
		tell(Request.CANCEL);
	}

	private void tell(Request request) {
		Source source;
		synchronized (this) {
			source = this.source;
		}
		if (source != null) {
			this.trace.run(() -> this.background.tell(source.member(), String.valueOf(source.number()),
					Map.of(FluxServer.REQUEST_HEADER, request.name())));
		}
	}

}
