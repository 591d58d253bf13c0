package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.LockOutcome.Refused;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ClusterLocks} of a node. It keeps the locks that belong to threads, and
 * leaves the others to {@link AsyncLocks}.
 */
public final class DefaultClusterLocks implements ClusterLocks {

	private static final long THREAD_END_MS = 250;

	private final NodeStart start;

	private final LockAttempts attempts;

	private final AsyncLocks async;

	/**
	 * The locks that threads of this process hold. A thread that has lost a lock keeps
	 * its entry until it releases the lock, although another thread may hold it by then.
	 */
	private final Map<Holder, Hold> holds = new ConcurrentHashMap<>();

	/** The locks that transactions keep, which their threads can acquire again. */
	private final Map<Holder, HeldLock> kept = new ConcurrentHashMap<>();

	private volatile Supplier<@Nullable KeptLocks> transactionLocks = () -> null;

	private volatile Function<HeldLock, Runnable> onOpened = (lock) -> () -> {
	};

	private volatile long deadlockNanos;

	/**
	 * Creates the locks of a node, on the thread that lets the node join afterwards.
	 * @param runtime its session
	 */
	public DefaultClusterLocks(OwnershipRuntime runtime) {
		this(runtime, runtime.timer);
	}

	DefaultClusterLocks(LockSource runtime, Timer timer) {
		this.start = new NodeStart(runtime::isJoining, runtime.timing().leasesAtStart(), System::nanoTime);
		this.attempts = new LockAttempts(runtime, this.start);
		this.async = new AsyncLocks(this.attempts, timer);
	}

	/** Follows the end of the node, so that no thread outlasts it. */
	public void endIdleThreads() {
		this.async.endIdleThreads();
	}

	/** Returns the start of this node, to which a framework reports its own one. */
	public NodeStart start() {
		return this.start;
	}

	/**
	 * Sets how to find the locks that a writing transaction keeps, if there is one.
	 * @param ofThread finds the transaction of the current thread
	 * @param current also finds a reactive transaction
	 */
	public void useTransactions(Supplier<@Nullable KeptLocks> ofThread, Supplier<@Nullable KeptLocks> current,
			Duration deadlockTimeout) {
		this.deadlockNanos = TimeUnit.NANOSECONDS.convert(deadlockTimeout);
		this.transactionLocks = ofThread;
		this.async.useTransactions(current);
	}

	/**
	 * Sets what a thread calls when it has acquired a lock. It runs the result when it
	 * closes the lock.
	 */
	public void onOpened(Function<HeldLock, Runnable> listener) {
		this.onOpened = listener;
	}

	/** A suspended transaction counts if it keeps locks. */
	private boolean isInTransaction() {
		return this.transactionLocks.get() != null
				|| this.kept.keySet().stream().anyMatch((holder) -> holder.thread() == Thread.currentThread());
	}

	/** Returns how many locks threads, transactions and handles of this member hold. */
	public int held() {
		return this.holds.size() + this.async.held()
				+ (int) this.kept.keySet().stream().filter((holder) -> !this.holds.containsKey(holder)).count();
	}

	/** Returns how often this member has tried to acquire a lock. */
	public long attempts() {
		return this.attempts.count();
	}

	/** Returns for how long this member has waited for locks in total, in ns. */
	public double waitNanos() {
		return this.attempts.waitNanos();
	}

	@Override
	public @Nullable ClusterLock tryAcquire(String name, Duration timeout) throws InterruptedException {
		return tryAcquire(forThread(name), timeout);
	}

	/**
	 * See {@link #tryAcquire(String, Duration)} and {@link #acquire(LockName, Duration)}.
	 */
	public @Nullable ClusterLock tryAcquire(LockName name, Duration timeout) throws InterruptedException {
		ClusterLock again = reenter(name);
		if (again != null) {
			return again;
		}
		LockOutcome outcome = await(name, timeout, Duration.ZERO);
		if (outcome instanceof Refused refused && !refused.reason().hasHolder()) {
			throw refused.toException();
		}
		return (outcome instanceof HeldLock lock) ? hold(lock) : null;
	}

	@Override
	public ClusterLock acquire(String name, Duration timeout) throws InterruptedException {
		return acquire(forThread(name), timeout);
	}

	private static LockName forThread(String name) {
		LockName checked = LockName.checked(name);
		SharedThreads.refuse(checked);
		return checked;
	}

	/**
	 * See {@link #acquire(String, Duration)}. A non-blocking thread is refused only a
	 * lock that it holds, because the components of a framework lock and unlock in one
	 * call on whichever thread brings a message, and cannot use {@link #withLock}.
	 */
	public ClusterLock acquire(LockName name, Duration timeout) throws InterruptedException {
		ClusterLock again = reenter(name);
		if (again != null) {
			return again;
		}
		LockOutcome outcome = await(name, timeout, Duration.ZERO);
		if (outcome instanceof Refused refused) {
			throw refused.toException();
		}
		return hold((HeldLock) outcome);
	}

	@Override
	public CompletableFuture<AsyncClusterLock> acquireAsync(String name, Duration timeout) {
		return this.async.acquire(LockName.checked(name), timeout);
	}

	/**
	 * Acquires a lock that is not reentrant, and that any thread can release. If it is
	 * lost, the current thread is interrupted.
	 * @param name the name
	 * @param timeout how long to wait; {@link Duration#ZERO} to try only once
	 * @param overdue for how long a wait for the first leader has delayed this call; the
	 * lock must have been free since then
	 * @return the lock; null if it was not acquired
	 * @throws InterruptedException if the thread was interrupted
	 */
	public @Nullable HeldLock tryClaim(LockName name, Duration timeout, Duration overdue) throws InterruptedException {
		HeldLock again = reopen(name);
		if (again != null) {
			return again;
		}
		return (await(name, timeout, overdue) instanceof HeldLock lock) ? lock : null;
	}

	private LockOutcome await(LockName name, Duration timeout, Duration overdue) throws InterruptedException {
		Thread thread = Thread.currentThread();
		LockAttempt attempt = this.attempts.prepare(name, timeout, overdue, thread, () -> LockSupport.unpark(thread));
		attempt.start();
		boolean ended = false;
		try {
			attempt.await(this::isInTransaction, this.deadlockNanos);
			ended = true;
		}
		finally {
			if (!ended) {
				this.attempts.abandon(attempt);
			}
		}
		return this.attempts.end(attempt);
	}

	/** Returns a further handle if the current thread holds the lock. */
	private @Nullable ClusterLock reenter(LockName name) throws InterruptedException {
		if (Thread.interrupted()) {
			throw new InterruptedException();
		}
		Hold hold = this.holds.get(new Holder(name, Thread.currentThread()));
		if (hold != null) {
			SharedThreads.refuse(name);
			if (!hold.lock.isLost()) {
				hold.count++;
				return new Handle(hold);
			}
			// after a short outage the leader still waits for this release
			hold.lock.release();
		}
		HeldLock lock = reopen(name);
		return (lock != null) ? hold(lock) : null;
	}

	/** Returns the lock if a transaction keeps it for the current thread. */
	private @Nullable HeldLock reopen(LockName name) {
		HeldLock lock = this.kept.get(new Holder(name, Thread.currentThread()));
		if (lock != null && lock.isLost()) {
			lock.release();
		}
		return (lock != null && lock.reopen()) ? lock : null;
	}

	/** Lets the current transaction, if any, keep a lock that is about to be closed. */
	public void keepInTransaction(HeldLock lock) {
		KeptLocks locks = this.transactionLocks.get();
		if (locks == null || !lock.belongsToCurrentThread()) {
			return;
		}
		Holder holder = new Holder(lock.name(), Thread.currentThread());
		if (locks.keep(lock, () -> this.kept.remove(holder, lock)) && !lock.isLost()) {
			this.kept.put(holder, lock);
		}
	}

	/** Restarts the time of a lock, if the current thread holds it. */
	public void renew(LockName name) {
		Hold hold = this.holds.get(new Holder(name, Thread.currentThread()));
		if (hold != null) {
			hold.lock.hold().renew();
		}
	}

	private ClusterLock hold(HeldLock lock) {
		lock.onAcquired();
		Holder holder = new Holder(lock.name(), Thread.currentThread());
		Hold hold = new Hold(holder, lock, this.onOpened.apply(lock));
		hold.outer = this.holds.put(holder, hold);
		return new Handle(hold);
	}

	/**
	 * Releases a lock that the current thread has acquired last, or whose thread has
	 * ended.
	 * @param name the name
	 * @return whether the thread has held the lock until now
	 * @throws IllegalMonitorStateException if there is no such lock
	 */
	public boolean release(LockName name) {
		Hold hold = this.holds.get(new Holder(name, Thread.currentThread()));
		if (hold == null) {
			hold = this.holds.values()
				.stream()
				.filter((other) -> other.holder.name().equals(name) && hasEnded(other.holder.thread()))
				.findAny()
				.orElseThrow(() -> new IllegalMonitorStateException(
						Printable.of("This thread does not hold lock '" + name + "'")));
		}
		keepInTransaction(hold.lock);
		release(hold);
		return !hold.lock.isLost();
	}

	/**
	 * Returns whether a thread has ended. An executor reports its termination shortly
	 * before its last thread ends, so this waits for a moment.
	 */
	private static boolean hasEnded(Thread thread) {
		try {
			thread.join(THREAD_END_MS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return !thread.isAlive();
	}

	/** A thread that has ended cannot release its other acquisitions, so they end too. */
	private void release(Hold hold) {
		if (hold.holder.thread() != Thread.currentThread()) {
			Hold innermost = this.holds.remove(hold.holder);
			if (innermost != null) {
				innermost.lock.release();
			}
		}
		else if (--hold.count == 0) {
			hold.onClosed.run();
			this.holds.computeIfPresent(hold.holder, (holder, innermost) -> innermost.open());
			// the longest time does not apply to the rest of a transaction
			hold.lock.onAcquired();
			hold.lock.hold().limit(Duration.ZERO, ChronoUnit.FOREVER.getDuration());
			hold.lock.close();
		}
	}

	private record Holder(LockName name, Thread thread) {
	}

	/** A lock that a thread holds, and how often it has acquired it. */
	private static final class Hold {

		private final Holder holder;

		private final HeldLock lock;

		private final Runnable onClosed;

		/** Changed by the thread only. */
		private int count = 1;

		/** The lost hold within which the thread has acquired the lock anew. */
		private @Nullable Hold outer;

		private Hold(Holder holder, HeldLock lock, Runnable onClosed) {
			this.holder = holder;
			this.lock = lock;
			this.onClosed = onClosed;
		}

		/** Returns the innermost hold that the thread has not released. */
		private @Nullable Hold open() {
			if (this.count > 0) {
				return this;
			}
			return (this.outer != null) ? this.outer.open() : null;
		}

	}

	/** One acquisition of a lock. */
	private final class Handle implements ClusterLock {

		private final Hold hold;

		private final AtomicBoolean closed = new AtomicBoolean();

		private Handle(Hold hold) {
			this.hold = hold;
		}

		@Override
		public String name() {
			return this.hold.lock.name().text();
		}

		@Override
		public long token() {
			return this.hold.lock.token();
		}

		@Override
		public boolean isHeld() {
			return !this.closed.get() && this.hold.lock.isHeld();
		}

		@Override
		public void setMaxHoldTime(Duration time) {
			this.hold.lock.hold().limit(time, time);
		}

		@Override
		public void close() {
			if (!this.closed.get()) {
				keepInTransaction(this.hold.lock);
			}
			closeNow();
		}

		@Override
		public void closeNow() {
			Thread owner = this.hold.holder.thread();
			if (owner != Thread.currentThread() && !hasEnded(owner)) {
				throw new IllegalMonitorStateException(Printable.of("Lock '" + name() + "' belongs to " + owner
						+ ". For a lock that any thread can close, use acquireAsync"));
			}
			if (this.closed.compareAndSet(false, true)) {
				release(this.hold);
			}
		}

	}

}
