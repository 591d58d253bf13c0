package io.clusterboot.internal.spring.beans;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Admits the calls of other members to a singleton while this member runs it. The
 * singleton opens it after its beans have started, and closes it before they stop.
 * Thread-safe.
 */
public final class SingletonCalls {

	private final String name;

	/** Each registers a handler, and returns what removes it. */
	private final List<Supplier<Runnable>> handlers = new ArrayList<>();

	private final List<Runnable> removals = new ArrayList<>();

	private final List<Runnable> streams = new CopyOnWriteArrayList<>();

	private final Set<Call> running = ConcurrentHashMap.newKeySet();

	/** Whether the singleton still runs here; null while it is closed. */
	private volatile @Nullable BooleanSupplier started;

	public SingletonCalls(String name) {
		this.name = name;
	}

	/** Returns the name of the singleton. */
	public String name() {
		return this.name;
	}

	/** Adds a handler that exists while the singleton runs. Call it before the start. */
	public synchronized void add(Supplier<Runnable> handler, Runnable cancelStreams) {
		this.handlers.add(handler);
		this.streams.add(cancelStreams);
	}

	/**
	 * Admits calls from now on.
	 * @param started is asked for each call, as a lease may end during a pause
	 */
	public synchronized void open(BooleanSupplier started) {
		this.started = started;
		this.handlers.forEach((handler) -> this.removals.add(handler.get()));
	}

	/** Begins a call, and returns what ends it; null if it is not admitted. */
	public @Nullable Runnable begin(Duration timeout) {
		// asked without the lock, as it takes those of the singleton
		BooleanSupplier started = this.started;
		Call call = new Call(new CompletableFuture<>(), System.nanoTime() + timeout.toNanos());
		if (started == null || !started.getAsBoolean() || !addUnlessClosed(call)) {
			return null;
		}
		return () -> {
			this.running.remove(call);
			call.ended().complete(null);
		};
	}

	private synchronized boolean addUnlessClosed(Call call) {
		return this.started != null && this.running.add(call);
	}

	/**
	 * Admits no further call.
	 * @return completes when each running call has ended or has outlasted its timeout. It
	 * may wait for something that only the stop of its bean brings about
	 */
	public synchronized CompletableFuture<Void> close() {
		this.started = null;
		this.removals.forEach(Runnable::run);
		this.removals.clear();
		return CompletableFuture.allOf(this.running.stream()
			.map((call) -> call.ended()
				.completeOnTimeout(null, call.deadlineNanos() - System.nanoTime(), TimeUnit.NANOSECONDS))
			.toArray(CompletableFuture<?>[]::new));
	}

	/** Cancels the streams that calls have opened, which may be endless. */
	public void cancelStreams() {
		this.streams.forEach(Runnable::run);
	}

	/** Returns the number of calls that have not ended. */
	public int running() {
		return this.running.size();
	}

	private record Call(CompletableFuture<Void> ended, long deadlineNanos) {
	}

	/** Knows which beans belong to singletons. Each member has this bean. */
	public interface Source {

		/**
		 * Returns the calls of the singleton of a bean that exists; null if it has none.
		 */
		@Nullable SingletonCalls callsOf(String beanName);

		/**
		 * Returns whether a bean was registered as an object, as the mock of a test is.
		 */
		boolean isRegisteredObject(String beanName);

	}

}
