package io.clusterboot.internal.health;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The running calls of the application's listeners. The {@link Watchdog} reports a slow
 * one by the name of its listener, but neither interrupts it nor fails liveness. A call
 * does not wake the watchdog, which finds it after its rest. Thread-safe.
 */
public final class ListenerCalls {

	private static final ThreadLocal<Call> CURRENT = new ThreadLocal<>();

	private final Set<Call> running = ConcurrentHashMap.newKeySet();

	ListenerCalls() {
	}

	/** Passes an event to listeners on this thread. */
	public void run(Class<?> eventType, Runnable delivery) {
		run(new Call(this, eventType, null), delivery);
	}

	/** Runs one of the listeners of the current call, whose name the caller knows. */
	public static void runAs(String name, Runnable listener) {
		Call outer = CURRENT.get();
		if (outer != null) {
			outer.owner.run(new Call(outer.owner, outer.eventType, name), listener);
		}
		else {
			listener.run();
		}
	}

	private void run(Call call, Runnable delivery) {
		Call outer = CURRENT.get();
		begin(call);
		try {
			delivery.run();
		}
		finally {
			// the next listener is not blamed for the time of this one
			begin((outer != null) ? new Call(outer.owner, outer.eventType, null) : null);
		}
	}

	private static void begin(@Nullable Call next) {
		Call previous = CURRENT.get();
		if (previous != null) {
			previous.owner.running.remove(previous);
			CURRENT.remove();
		}
		if (next != null) {
			CURRENT.set(next);
			next.owner.running.add(next);
		}
	}

	/** Returns the listener that a thread runs, with its event. */
	public Optional<String> describe(Thread thread) {
		return running().filter((call) -> call.thread() == thread).map(WatchedWork::describe).findAny();
	}

	Stream<? extends WatchedWork> running() {
		return this.running.stream();
	}

	private static final class Call implements WatchedWork {

		private final Thread thread = Thread.currentThread();

		private final long startNanos = System.nanoTime();

		private final ListenerCalls owner;

		private final Class<?> eventType;

		private volatile @Nullable String name;

		private Call(ListenerCalls owner, Class<?> eventType, @Nullable String name) {
			this.owner = owner;
			this.eventType = eventType;
			this.name = name;
		}

		@Override
		public String describe() {
			if (this.name == null) {
				this.name = findName();
			}
			return "listener '" + this.name + "' for " + this.eventType.getSimpleName();
		}

		/**
		 * A lambda has no name, and Spring does not tell which listener it calls. So the
		 * name is the first method of the application that the call has entered.
		 */
		private String findName() {
			return Stream.of(this.thread.getStackTrace())
				.takeWhile((frame) -> !frame.getClassName().equals(ListenerCalls.class.getName()))
				.filter((frame) -> !isPlumbing(frame.getClassName()))
				.reduce((inner, outer) -> outer)
				.map((frame) -> frame.getClassName() + "." + frame.getMethodName())
				.orElse("unknown");
		}

		private static boolean isPlumbing(String type) {
			return type.contains("$$")
					|| Stream.of("java.", "jdk.", "sun.", "kotlin.", "org.springframework.", "io.clusterboot.internal.")
						.anyMatch(type::startsWith);
		}

		@Override
		public Duration age() {
			return Duration.ofNanos(System.nanoTime() - this.startNanos);
		}

		@Override
		public Thread thread() {
			return this.thread;
		}

		@Override
		public Duration slowAfter(WatchdogSettings settings) {
			return settings.warnAfter();
		}

		@Override
		public @Nullable Duration longestTime(WatchdogSettings settings) {
			return null;
		}

		@Override
		public boolean hasLostKey() {
			return false;
		}

		@Override
		public void interrupt() {
			throw new IllegalStateException("A listener has no longest time");
		}

	}

}
