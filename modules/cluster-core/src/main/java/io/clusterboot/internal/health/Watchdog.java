package io.clusterboot.internal.health;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import org.slf4j.event.Level;

/**
 * Finds the dead threads of a node, and passes its running work to {@link LongWork}. It
 * polls the lists that jobs, locks and entities keep anyway, so work needs no timer. It
 * checks four times a second while there is work, and otherwise rests. A feature adds its
 * list when it is first used, and calls {@link #onWork} when work begins.
 */
public final class Watchdog implements AutoCloseable {

	private static final long INTERVAL_NANOS = 250_000_000;

	/** The longest rest, after which a thread that has died without notice is found. */
	private static final long REST_NANOS = 5_000_000_000L;

	private final Notices notices = new Notices();

	private final Set<Supplier<Stream<? extends WatchedWork>>> sources = new CopyOnWriteArraySet<>();

	private final List<Runnable> actions = new CopyOnWriteArrayList<>();

	private final Map<BooleanSupplier, String> threads = new ConcurrentHashMap<>();

	private final List<Problem> deadThreads = new CopyOnWriteArrayList<>();

	private final LongWork longWork = new LongWork();

	private final ListenerCalls listenerCalls = new ListenerCalls();

	private final Supplier<Stream<? extends WatchedWork>> runningListeners = this.listenerCalls::running;

	private final Thread thread = new Thread(this::run, "cluster-watchdog");

	private volatile WatchdogSettings settings = WatchdogSettings.DEFAULT;

	private volatile Consumer<List<Problem>> listener = (problems) -> {
	};

	private volatile List<Problem> workProblems = List.of();

	private volatile boolean closed;

	/** Whether the next check follows after one interval instead of a rest. */
	private volatile boolean busy;

	/** How long the next rest lasts. Used by the thread of the watchdog only. */
	private long restNanos = REST_NANOS;

	/** The clock of the grace period, which stands still in a pause of the process. */
	private long checks;

	/** Sets the times, and what receives the problems after each check. */
	public void configure(WatchdogSettings settings, Consumer<List<Problem>> listener) {
		this.settings = settings;
		this.listener = listener;
	}

	/** Sets what tells whether no other node could take the work of this one. */
	public void setAlone(BooleanSupplier alone) {
		this.longWork.setAlone(alone);
	}

	/** Returns what calls listeners of the application, and checks it from now on. */
	public ListenerCalls listenerCalls() {
		this.sources.add(this.runningListeners);
		return this.listenerCalls;
	}

	/** Checks a list of work from now on. Idempotent, and cheap if it is known. */
	public void watchWork(Supplier<Stream<? extends WatchedWork>> running) {
		if (this.sources.add(running)) {
			onWork();
		}
	}

	/**
	 * Work has been added to a list, so a check follows within an interval. Any thread
	 * calls it, also under a lock. Most calls only read a field.
	 */
	public void onWork() {
		if (!this.busy) {
			this.busy = true;
			LockSupport.unpark(this.thread);
		}
	}

	/**
	 * Ends the next rest one interval after work is due. Only an action of
	 * {@link #afterEachCheck} calls it.
	 * @param millis the time until the work is due; negative if it is overdue
	 */
	public void expectWorkIn(long millis) {
		long nanos = Math.min(REST_NANOS, TimeUnit.MILLISECONDS.toNanos(Math.max(0, millis)));
		this.restNanos = Math.min(this.restNanos, nanos + INTERVAL_NANOS);
	}

	/** Runs an action after each check of the work. */
	public void afterEachCheck(Runnable action) {
		this.actions.add(action);
	}

	public void watchThread(String name, BooleanSupplier dead) {
		this.threads.put(dead, name);
	}

	/** Starts the checks. Idempotent. */
	public synchronized void start() {
		if (this.thread.getState() == Thread.State.NEW) {
			this.thread.setDaemon(true);
			this.thread.start();
		}
	}

	public List<Problem> problems() {
		return this.deadThreads.isEmpty() ? this.workProblems
				: Stream.concat(this.deadThreads.stream(), this.workProblems.stream()).toList();
	}

	/** Allocates nothing outside of the try block, so that it outlasts a full heap. */
	private void run() {
		Throwable failure = null;
		boolean last = false;
		while (!last) {
			awaitCheck();
			// the failure of a thread may be why the node has stopped
			last = this.closed;
			try {
				Throwable previous = failure;
				failure = null;
				if (previous != null) {
					this.notices.log(Level.ERROR, "membership.watchdog-failed", "",
							"A check of the watchdog failed. "
									+ "The checks continue. Report a bug unless the cause is an OutOfMemoryError",
							previous);
				}
				check(last);
			}
			catch (Throwable ex) {
				failure = ex;
			}
		}
	}

	/** Waits for the end of the rest, or for one interval from the time of a call. */
	private void awaitCheck() {
		long due = System.nanoTime() + this.restNanos;
		for (long now = System.nanoTime(); due - now > 0 && !this.closed; now = System.nanoTime()) {
			if (this.busy && due - now > INTERVAL_NANOS) {
				due = now + INTERVAL_NANOS;
			}
			Thread.interrupted();
			LockSupport.parkNanos(due - now);
		}
		// before the check, so that it sees all work whose call had no effect
		this.busy = false;
		this.restNanos = REST_NANOS;
	}

	private void check(boolean last) {
		try {
			this.threads.forEach(this::checkThread);
			if (!last && !this.sources.isEmpty()) {
				List<WatchedWork> running = this.sources.stream().<WatchedWork>flatMap(Supplier::get).toList();
				if (!running.isEmpty()) {
					this.busy = true;
				}
				this.workProblems = this.longWork.check(running, this.settings, this.checks++ * INTERVAL_NANOS);
				this.actions.forEach(Runnable::run);
			}
		}
		finally {
			this.listener.accept(problems());
		}
	}

	private void checkThread(BooleanSupplier dead, String name) {
		if (dead.getAsBoolean()) {
			String message = "Thread died: '" + name
					+ "'. This member no longer works, so liveness fails. Restart the application";
			this.deadThreads.add(new Problem(Problem.Type.DEAD_THREAD, message));
			this.threads.remove(dead);
			Loggers.MEMBERSHIP.error(message);
		}
	}

	@Override
	public void close() {
		this.closed = true;
		LockSupport.unpark(this.thread);
	}

}
