package io.clusterboot.internal.runtime;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import org.slf4j.event.Level;

/**
 * Finds the dead threads of a node, and passes its running work to {@link LongWork}. It
 * polls the lists that jobs, locks and entities keep anyway, so work needs no timer. A
 * feature adds its list when it is first used. Until then, only the threads are checked,
 * and less often.
 */
public final class Watchdog implements AutoCloseable {

	private static final long INTERVAL_NANOS = 250_000_000;

	private static final long THREADS_ONLY_INTERVAL_NANOS = 1_000_000_000;

	private final RateLimitedLog log = new RateLimitedLog(Loggers.MEMBERSHIP);

	private final Set<Supplier<Stream<? extends WatchedWork>>> sources = new CopyOnWriteArraySet<>();

	private final List<Runnable> actions = new CopyOnWriteArrayList<>();

	private final Map<BooleanSupplier, String> threads = new ConcurrentHashMap<>();

	private final List<Problem> deadThreads = new CopyOnWriteArrayList<>();

	private final LongWork longWork = new LongWork();

	private final Thread thread = new Thread(this::run, "cluster-watchdog");

	private volatile WatchdogSettings settings = WatchdogSettings.DEFAULT;

	private volatile Consumer<List<Problem>> listener = (problems) -> {
	};

	private volatile List<Problem> workProblems = List.of();

	private volatile boolean closed;

	/** The clock of the grace period, which stands still in a pause of the process. */
	private long checks;

	/**
	 * Returns the watchdog of a node; one that never runs for another kind of cluster.
	 */
	public static Watchdog of(Cluster cluster) {
		return (cluster instanceof ClusterRuntime runtime) ? runtime.watchdog : new Watchdog();
	}

	/** Sets the times, and what receives the problems after each check. */
	public void configure(WatchdogSettings settings, Consumer<List<Problem>> listener) {
		this.settings = settings;
		this.listener = listener;
	}

	/** Checks a list of work from now on. Idempotent, and cheap if it is known. */
	public void watchWork(Supplier<Stream<? extends WatchedWork>> running) {
		if (this.sources.add(running)) {
			LockSupport.unpark(this.thread);
		}
	}

	/** Runs an action after each check of the work. */
	public void afterEachCheck(Runnable action) {
		this.actions.add(action);
	}

	void watchThread(String name, BooleanSupplier dead) {
		this.threads.put(dead, name);
	}

	/** Starts the checks. Idempotent. */
	public synchronized void start() {
		if (this.thread.getState() == Thread.State.NEW) {
			this.thread.setDaemon(true);
			this.thread.start();
		}
	}

	List<Problem> problems() {
		return this.deadThreads.isEmpty() ? this.workProblems
				: Stream.concat(this.deadThreads.stream(), this.workProblems.stream()).toList();
	}

	/** Allocates nothing outside of the try block, so that it outlasts a full heap. */
	private void run() {
		Throwable failure = null;
		boolean last = false;
		while (!last) {
			Thread.interrupted();
			LockSupport.parkNanos(this.sources.isEmpty() ? THREADS_ONLY_INTERVAL_NANOS : INTERVAL_NANOS);
			// the failure of a thread may be why the node has stopped
			last = this.closed;
			try {
				Throwable previous = failure;
				failure = null;
				if (previous != null) {
					this.log.log(Level.ERROR, "check", "A check of the watchdog failed", previous);
				}
				check(last);
			}
			catch (Throwable ex) {
				failure = ex;
			}
		}
	}

	private void check(boolean last) {
		try {
			this.threads.forEach(this::checkThread);
			if (!last && !this.sources.isEmpty()) {
				this.workProblems = this.longWork.check(
						this.sources.stream().<WatchedWork>flatMap(Supplier::get).toList(), this.settings,
						this.checks++ * INTERVAL_NANOS);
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
					+ "'. This node no longer works, so liveness fails. Restart the application";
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
