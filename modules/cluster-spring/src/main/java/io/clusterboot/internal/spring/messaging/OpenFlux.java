package io.clusterboot.internal.spring.messaging;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.clusterboot.internal.messaging.AdmittedAnswer;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.spring.messaging.FluxPage.Source;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * A flux whose elements are being sent. It requests an element for a client that waits,
 * and further ones within the {@link ReadAhead}. The size of the last element is the
 * estimate for the next ones. A source that emits while it is asked gets one request at a
 * time, so that no estimate can be far off.
 * <p>
 * There is always one timer: for the end of the lease, or for the answer while the client
 * waits for elements.
 */
final class OpenFlux extends BaseSubscriber<Object> {

	/** How many elements the service produces in advance, unless more are demanded. */
	private static final int USUAL_ELEMENTS = 64;

	/** How many times a small demand the service produces in advance, and up to what. */
	private static final int BATCHES = 16;

	private static final int BATCHED_ELEMENTS = 512;

	/** The most elements in a page, whose first value is its source. */
	private static final int PAGE_ELEMENTS = Arguments.MAX_VALUES - 1;

	/** How many more requests may be open after each small element in a row. */
	private static final int GROWTH = 8;

	private final Flux<?> flux;

	private final Source source;

	private final Function<Object, byte[]> encoder;

	private final int pageBytes;

	private final ReadAhead readAhead;

	/** Runs the service, which may block while it produces elements. */
	private final Scheduler.Worker producer;

	private final Owner owner;

	private final Deque<byte[]> elements = new ArrayDeque<>();

	private State state = State.UNSUBSCRIBED;

	/** The size of the elements. */
	private long bytes;

	private int lastBytes;

	/** The elements that are requested from the source. */
	private long requested;

	/** How many of these have room reserved. */
	private long reserved;

	/** The most requests that may be open. */
	private int window = 1;

	/** The most elements that may wait. It follows the largest demand so far. */
	private long capacity = USUAL_ELEMENTS;

	/** The thread that is inside a request to the source. */
	private volatile @Nullable Thread requesting;

	/** What it has taken of the read-ahead. */
	private long counted;

	private boolean ended;

	private @Nullable Throwable failure;

	private @Nullable PageRequest request;

	private @Nullable Disposable timer;

	OpenFlux(Flux<?> flux, Source source, Function<Object, byte[]> encoder, int pageBytes, ReadAhead readAhead,
			Scheduler.Worker producer, Owner owner) {
		this.flux = flux;
		this.source = source;
		this.encoder = encoder;
		this.pageBytes = pageBytes;
		this.lastBytes = pageBytes;
		this.readAhead = readAhead;
		this.producer = producer;
		this.owner = owner;
	}

	void start() {
		renew();
		produceLater();
	}

	/**
	 * Returns the next page as soon as there is an element, or after the wait. The answer
	 * is null if the flux was cancelled.
	 * @param page is completed with the page, and returned
	 * @param demand the number of elements that the subscriber waits for
	 * @param spareBytes how much the client accepts beyond these
	 */
	AdmittedAnswer next(AdmittedAnswer page, long demand, long spareBytes, long waitMillis) {
		// A client has one request at a time. Another one ends the previous one.
		answer();
		boolean waits;
		synchronized (this) {
			if (this.state == State.STOPPED) {
				page.complete(null);
				return page;
			}
			this.request = new PageRequest(page, demand, spareBytes);
			this.capacity = Math.max(this.capacity, capacityFor(demand));
			waits = this.elements.isEmpty() && !this.ended;
			if (waits) {
				startTimer(this::answer, Math.min(waitMillis, FluxServer.LEASE.toMillis()));
			}
		}
		if (!waits) {
			answer();
		}
		produceLater();
		return page;
	}

	/**
	 * An operator that prefetches requests a few elements at a time, and a round trip for
	 * each such batch would take longer than its elements.
	 */
	private static long capacityFor(long demand) {
		long demanded = Math.min(demand, PAGE_ELEMENTS);
		return Math.max(demanded, Math.min(BATCHES * demanded, BATCHED_ELEMENTS));
	}

	synchronized void renew() {
		if (this.request == null && this.state != State.STOPPED) {
			startTimer(this::stop, FluxServer.LEASE.toMillis());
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

	private synchronized void produceLater() {
		if (isRunning() && this.requested < this.window) {
			this.producer.schedule(() -> {
				this.requesting = Thread.currentThread();
				produce();
				this.requesting = null;
			});
		}
	}

	private boolean isRunning() {
		return this.state != State.STOPPED && !this.ended;
	}

	/**
	 * Requests the elements that have room. If there is none, a client that waits
	 * receives an empty page, and its next request waits for room like any ask.
	 */
	private void produce() {
		Runnable step;
		synchronized (this) {
			if (!isRunning()) {
				return;
			}
			PageRequest waiting = this.request;
			long ahead = roomAhead();
			long more = (this.requested == 0 && waiting != null && waiting.demand() > 0) ? Math.max(1, ahead) : ahead;
			if (more == 0 || (this.requested == 0 && waiting != null && !waiting.page().hasRoom())) {
				if (this.requested > 0) {
					return;
				}
				step = this::answer;
			}
			else {
				step = (this.state == State.UNSUBSCRIBED) ? () -> this.flux.subscribe(this) : () -> request(more);
				this.state = State.SUBSCRIBED;
				this.requested += more;
				this.reserved += ahead;
				count();
			}
		}
		step.run();
	}

	/** Returns how many further elements it may request before a client needs them. */
	private long roomAhead() {
		long size = Math.max(1, this.lastBytes);
		long inPage = (this.pageBytes - this.bytes + size - 1) / size;
		long inMemory = (this.readAhead.allowance() - this.bytes) / size;
		long open = Math.min(Math.min(this.window, this.capacity - this.elements.size()), Math.min(inPage, inMemory));
		return Math.max(0, open - this.requested);
	}

	/** Reserves room only for large elements, so that quiet streams take none. */
	private void count() {
		boolean reserves = isRunning() && this.lastBytes > ReadAhead.MIN_BYTES;
		long now = this.bytes + (reserves ? this.reserved * this.lastBytes : 0);
		this.readAhead.add(now - this.counted);
		this.counted = now;
	}

	@Override
	protected void hookOnSubscribe(Subscription subscription) {
		request(1);
	}

	/** Requests again before it returns, so that a hot source always finds demand. */
	@Override
	@SuppressWarnings("ReferenceEquality")
	protected void hookOnNext(Object element) {
		byte[] encoded = this.encoder.apply(element);
		int size = FluxPage.sizeOf(encoded);
		synchronized (this) {
			if (!isRunning()) {
				return;
			}
			boolean grows = size <= ReadAhead.MIN_BYTES && this.requesting != Thread.currentThread();
			this.window = grows ? Math.min(USUAL_ELEMENTS, this.window + GROWTH) : 1;
			this.requested--;
			this.reserved = (size > ReadAhead.MIN_BYTES) ? 0 : Math.max(0, this.reserved - 1);
			this.elements.add(encoded);
			this.lastBytes = size;
			this.bytes += size;
			count();
		}
		answer();
		if (this.readAhead.isOverflowing()) {
			this.owner.onOverflow();
		}
		produce();
	}

	synchronized long bytes() {
		return this.bytes;
	}

	/** Drops the elements that wait, and ends the flux with a failure in their place. */
	void fail(Throwable failure) {
		synchronized (this) {
			this.ended = true;
			this.failure = failure;
			this.elements.clear();
			this.bytes = 0;
			count();
		}
		cancel();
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
			this.failure = (failure != null) ? failure : this.failure;
			count();
		}
		answer();
	}

	/** Answers the request of the client, if there is one. */
	private void answer() {
		PageRequest request;
		FluxPage page;
		Throwable failure;
		synchronized (this) {
			request = this.request;
			if (request == null) {
				return;
			}
			this.request = null;
			page = takePage(request);
			failure = this.failure;
			renew();
		}
		if (page.source() == null) {
			stop();
		}
		if (page.source() == null && failure != null) {
			request.page().completeExceptionally(failure);
		}
		else {
			request.page().complete(page.encode());
		}
	}

	/** Takes the elements before a failure first. */
	private FluxPage takePage(PageRequest request) {
		long demand = request.demand();
		List<byte[]> taken = new ArrayList<>();
		int size = 0;
		while (!this.elements.isEmpty() && taken.size() < this.capacity) {
			long limit = (taken.size() < demand) ? this.pageBytes : Math.min(request.spareBytes(), this.pageBytes);
			if (size + FluxPage.sizeOf(this.elements.element()) > limit && (!taken.isEmpty() || demand == 0)) {
				break;
			}
			size += FluxPage.sizeOf(this.elements.element());
			taken.add(this.elements.remove());
		}
		this.bytes -= size;
		count();
		boolean last = this.ended && this.elements.isEmpty() && (this.failure == null || taken.isEmpty());
		return new FluxPage(last ? null : this.source, taken);
	}

	/** Cancels the flux if it has not ended, and interrupts a service that blocks. */
	void stop() {
		PageRequest request;
		boolean running;
		synchronized (this) {
			this.state = State.STOPPED;
			running = !this.ended;
			request = this.request;
			this.request = null;
			this.elements.clear();
			this.bytes = 0;
			count();
			stopTimer();
		}
		this.owner.onStopped();
		if (running) {
			cancel();
			this.producer.dispose();
		}
		if (request != null) {
			request.page().complete(null);
		}
	}

	private enum State {

		/** A hot source would overflow if it were subscribed without demand. */
		UNSUBSCRIBED,

		SUBSCRIBED,

		STOPPED

	}

	private record PageRequest(AdmittedAnswer page, long demand, long spareBytes) {
	}

	/** The server of a flux. */
	interface Owner {

		/** The last page has been taken, or the flux is cancelled. May be repeated. */
		void onStopped();

		/** The {@link ReadAhead} is overflowing. */
		void onOverflow();

	}

}
