package io.clusterboot.internal.ownership;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import io.clusterboot.ClusterState;
import io.clusterboot.Voter;
import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.ownership.OwnershipGrantedEvent;
import io.clusterboot.ownership.OwnershipRevokedEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A claim to a singleton. Its tasks run one after the other: they start the owner, stop
 * it, release the key and claim it again. A stop is repeated until it succeeds, and no
 * line is logged before it has been arranged, as the heap may be full.
 *
 * <p>
 * A new leader learns checkpoints only from claims. So each claim inherits the last
 * checkpoint of this member, which may be the only one that has it. That of any later
 * owner takes precedence, as it has a higher token.
 */
public final class SingletonClaim implements KeyClaim, CheckpointKeeper {

	/** Pause before a key is claimed again after its owner failed to start. */
	private static final long RETRY_SECONDS = 5;

	/** Pause before a stop that has failed is repeated. */
	private static final long STOP_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** Pause between two looks at the witness, whose state causes no event. */
	private static final long WITNESS_CHECK_MS = Pacing.RETRY.ms();

	private final String key;

	private final KeyOwner owner;

	private final Purpose purpose;

	private final OwnershipRuntime runtime;

	private final Consumer<Object> events;

	private final Consumer<SingletonClaim> onClosed;

	/** Has a thread only while there is something to do. */
	private final Executor tasks;

	private final CompletableFuture<Void> closed = new CompletableFuture<>();

	/** The current claim at the runtime. */
	private volatile long number;

	/** Is notified of the current claim. Used by the tasks only. */
	private @Nullable Listener listener;

	/** The checkpoint that the next claim inherits. Used by the tasks only. */
	private Checkpoint inherited = Checkpoint.NONE;

	private volatile @Nullable Grant grant;

	/** The thread that calls the owner; null if none does. */
	private @Nullable Thread running;

	private volatile boolean closing;

	/** Whether the claim ends with its present grant. */
	private volatile boolean last;

	/** Used by the tasks only. */
	private boolean standby;

	SingletonClaim(String key, KeyOwner owner, Purpose purpose, OwnershipRuntime runtime, Consumer<Object> events,
			Consumer<SingletonClaim> onClosed) {
		this.key = key;
		this.owner = owner;
		this.purpose = purpose;
		this.runtime = runtime;
		this.events = events;
		this.onClosed = onClosed;
		this.tasks = new DaemonThreads("cluster-singleton-" + Printable.of(key)).oneAtATime();
	}

	/** Claims the key, or gives it up after its running work until the next call. */
	void setStandby(boolean standby) {
		this.tasks.execute(() -> {
			this.standby = standby;
			if (standby) {
				end(this.listener, 0);
				// without a claim, this member misses the checkpoints of later owners
				this.inherited = Checkpoint.NONE;
			}
			claim();
		});
	}

	private void claim() {
		if (!this.closing && !this.standby && this.listener == null) {
			Listener listener = new Listener();
			this.listener = listener;
			this.number = this.runtime.claim(ClaimKind.SINGLETON, this.key, this.inherited, listener);
			if (!this.inherited.equals(Checkpoint.NONE)) {
				watchWitness(listener);
			}
			// the claim may receive later ones, which a further claim must not fall
			// behind
			this.inherited = Checkpoint.NONE;
		}
	}

	/**
	 * Claims the key anew without the inherited checkpoint if the witness votes for
	 * another group before this one has a leader again. The owners of that group continue
	 * the work, and their checkpoints do not arrive unless the groups meet.
	 */
	private void watchWitness(Listener waiting) {
		this.runtime.timer.after(WITNESS_CHECK_MS, this.tasks, () -> {
			ClusterState state = this.runtime.state();
			if (waiting != this.listener || this.grant != null || state.leader() != null) {
				return;
			}
			if (state.group().witness() == Voter.State.VOTES_ELSEWHERE) {
				end(waiting, 0);
			}
			else {
				watchWitness(waiting);
			}
		});
	}

	private void begin(Listener claim, Grant granted) {
		if (claim != this.listener || this.closing || granted.lost) {
			return;
		}
		this.grant = granted;
		try {
			start(granted);
		}
		catch (Throwable ex) {
			onFailedStart(ex);
		}
	}

	private void start(Grant granted) throws Exception {
		// The former owner may have crashed, or may have lost its lease and still run.
		String reason = granted.handedOver ? "" : ". The former owner did not hand it over";
		if (this.purpose.runsWork()) {
			Loggers.OWNERSHIP.info("'{}' now runs on this member, with fencing token {}{}", this.key, granted.token,
					reason);
		}
		publish(new OwnershipGrantedEvent(this.key, granted.token));
		if (granted.lost) {
			return;
		}
		call(() -> {
			granted.started = this.owner instanceof CompoundOwner;
			this.owner.onGranted(this);
			granted.started = true;
		});
		if (this.purpose.runsWork()) {
			this.runtime.recordOwner(this.key, granted.token, reason);
		}
	}

	/**
	 * Starts further work if this member is the owner, in turn with the methods of the
	 * {@link KeyOwner}. A failure has the same effect as one of
	 * {@link KeyOwner#onGranted}, but the owner is stopped.
	 */
	public void startMore(Runnable work) {
		this.tasks.execute(() -> {
			Grant present = this.grant;
			if (present != null && present.started && !present.lost) {
				try {
					call(work::run);
				}
				catch (Throwable ex) {
					onFailedStart(ex);
				}
			}
		});
	}

	/** Includes errors of the application: another member may succeed. */
	private void onFailedStart(Throwable failure) {
		try {
			end(this.listener, RETRY_SECONDS);
		}
		finally {
			Loggers.OWNERSHIP.error(
					"'{}' failed to start on this member. Another member takes over. "
							+ "This one tries again in {} s. If it fails on all members, it runs nowhere",
					this.key, RETRY_SECONDS, failure);
		}
	}

	/** Stops the owner, releases the key, and claims it again. */
	private void end(@Nullable Listener ended, long pauseSeconds) {
		if (ended == this.listener) {
			stopOwner();
			claimAgain(pauseSeconds);
		}
	}

	/** Allocates nothing outside of the try block, so that it outlasts a full heap. */
	private void stopOwner() {
		Grant ended = this.grant;
		while (true) {
			try {
				if (ended != null && ended.started) {
					revoke();
					ended.started = false;
				}
				release(ended);
				return;
			}
			catch (Throwable ex) {
				reportFailedStop(ex);
				Thread.interrupted();
				LockSupport.parkNanos(STOP_PAUSE_NANOS);
			}
		}
	}

	private void revoke() throws Exception {
		try {
			call(() -> this.owner.onRevoked(this));
		}
		catch (Throwable ex) {
			// a node that has stopped keeps no key, and its application waits for the end
			if (!this.runtime.timer.isClosed() || ex instanceof OutOfMemoryError
					|| ex.getCause() instanceof OutOfMemoryError) {
				throw ex;
			}
			Loggers.OWNERSHIP.warn(
					"'{}' failed to stop before this member did. Another member may start it, so end this process",
					this.key, ex);
		}
	}

	private void reportFailedStop(Throwable failure) {
		try {
			this.runtime.notices()
				.log(Level.WARN, "ownership.stop-failed", this.key,
						"'" + this.key + "' failed to stop. This member tries again, and does not hand it over "
								+ "before that succeeds. If it keeps failing, restart this member",
						failure);
		}
		catch (Throwable ex) {
			// the stop must be repeated even if no line can be written
		}
	}

	private void release(@Nullable Grant ended) {
		this.grant = null;
		if (ended != null) {
			this.inherited = new Checkpoint(ended.token, ended.recorded.get() + 1, ended.checkpoint);
			publish(new OwnershipRevokedEvent(this.key, ended.token));
		}
		this.runtime.release(this.number, (ended != null) ? ended.checkpoint : null);
	}

	private void publish(Object event) {
		if (!this.purpose.runsWork()) {
			return;
		}
		try {
			call(() -> this.events.accept(event));
		}
		catch (OutOfMemoryError ex) {
			// the listeners may not have got the event
			throw ex;
		}
		catch (Throwable ex) {
			// Includes errors of the application: a listener must not stop the singleton.
			Loggers.OWNERSHIP.warn("A listener for {} failed. The singleton starts or stops as planned", event, ex);
		}
	}

	private void claimAgain(long pauseSeconds) {
		this.listener = null;
		if (this.closing || this.last) {
			this.closing = true;
			this.onClosed.accept(this);
			this.closed.complete(null);
		}
		else if (pauseSeconds == 0) {
			claim();
		}
		else {
			this.runtime.timer.after(TimeUnit.SECONDS.toMillis(pauseSeconds), this.tasks, this::claim);
		}
	}

	private void call(Call call) throws Exception {
		synchronized (this) {
			this.running = Thread.currentThread();
		}
		try {
			call.run();
		}
		finally {
			synchronized (this) {
				this.running = null;
				// an interruption that came too late
				Thread.interrupted();
			}
		}
	}

	synchronized @Nullable Thread runningThread() {
		return this.running;
	}

	/** Interrupts the owner, if it starts or stops at the moment. */
	public synchronized void interrupt() {
		if (this.running != null) {
			this.running.interrupt();
		}
	}

	@Override
	public String key() {
		return this.key;
	}

	@Override
	public boolean isOwner() {
		Grant present = this.grant;
		return present != null && this.runtime.isValid() && !present.lost;
	}

	@Override
	public long token() {
		Grant present = this.grant;
		return (present != null) ? present.token : 0;
	}

	@Override
	public String checkpoint() {
		Grant present = this.grant;
		return (present != null) ? present.checkpoint : "";
	}

	@Override
	public boolean isHandedOver() {
		Grant present = this.grant;
		return present != null && present.handedOver;
	}

	@Override
	public boolean saveCheckpoint(String text) throws InterruptedException {
		checkLength(text);
		Grant present = this.grant;
		long saved = (present != null) ? this.runtime.record(this.number, text) : 0;
		if (present == null || saved == 0) {
			throw new IllegalStateException("This member does not own '" + this.key + "'");
		}
		present.checkpoint = text;
		present.recorded.accumulateAndGet(saved, Math::max);
		return present.awaitBackup(saved, this.runtime.timing().stretch(Grant.BACKUP_TIMEOUT_MS));
	}

	@Override
	public void keepCheckpoint(String text) {
		checkLength(text);
		Grant present = this.grant;
		if (present == null) {
			throw new IllegalStateException("This member does not own '" + this.key + "'");
		}
		present.checkpoint = text;
	}

	private void checkLength(String text) {
		if (text.length() > this.purpose.maxCheckpointLength) {
			throw new IllegalArgumentException(
					"A checkpoint has up to " + this.purpose.maxCheckpointLength + " characters");
		}
		this.runtime.checkFits(this.key, text);
	}

	/** Lets the present owner continue, and ends a claim that only waits. */
	@SuppressWarnings("FutureReturnValueIgnored") // the shutdown waits for all claims
	void endWithGrant() {
		this.last = true;
		if (this.grant == null) {
			stop();
		}
	}

	boolean isClosing() {
		return this.closing;
	}

	/** Ends the claim after the current task. Completes when the work has ended. */
	public CompletableFuture<Void> stop() {
		synchronized (this) {
			if (this.closing) {
				return this.closed;
			}
			this.closing = true;
		}
		this.tasks.execute(() -> end(this.listener, 0));
		return this.closed;
	}

	@Override
	public void close() {
		CompletableFuture<Void> end = stop();
		// an owner that ends its own claim does not wait, as it ends after its method
		if (runningThread() != Thread.currentThread()) {
			end.join();
		}
	}

	/** What a claim is for. */
	public enum Purpose {

		/** The work of an application that uses the public interface. */
		APPLICATION(4000),

		/** Annotated beans and jobs, whose checkpoint grows with their number. */
		ANNOTATION(400 * 1024),

		/** A change of the checkpoint of an annotation. No work runs. */
		MAINTENANCE(400 * 1024);

		private final int maxCheckpointLength;

		Purpose(int maxCheckpointLength) {
			this.maxCheckpointLength = maxCheckpointLength;
		}

		private boolean runsWork() {
			return this != MAINTENANCE;
		}

	}

	private interface Call {

		void run() throws Exception;

	}

	/** Forwards what happens to one claim at the runtime to the tasks. */
	private final class Listener implements ClaimListener {

		private @Nullable Grant granted;

		private volatile @Nullable LostSingleton stopping;

		private volatile boolean mustEnd;

		private volatile long pauseSeconds;

		@Override
		public @Nullable WatchedWork work() {
			return this.stopping;
		}

		@Override
		public void onGranted(OwnershipGrant grant) {
			Grant granted = new Grant(grant.getToken(), Checkpoint.of(grant.getCheckpoint()).text(),
					grant.getReleased());
			this.granted = granted;
			SingletonClaim.this.tasks.execute(() -> begin(this, granted));
		}

		@Override
		public void onRecalled() {
			this.mustEnd = true;
			requestEnd();
			Loggers.OWNERSHIP.info("'{}' moves to another member when its work on this one has ended",
					SingletonClaim.this.key);
		}

		@Override
		public void onLost() {
			lose();
			// after the command down, the other members come first
			boolean downed = SingletonClaim.this.runtime.isDowned(ClaimKind.SINGLETON, SingletonClaim.this.key);
			this.pauseSeconds = downed ? RETRY_SECONDS : 0;
			requestEnd();
			Loggers.OWNERSHIP.warn(
					"'{}' must stop on this member, because {}. "
							+ "Check whether its work is complete, and whether it has overlapped with the next owner",
					SingletonClaim.this.key,
					SingletonClaim.this.runtime.causeOfLoss(ClaimKind.SINGLETON, SingletonClaim.this.key));
		}

		@Override
		public void onStopped() {
			lose();
			stop();
		}

		/** Allocates nothing before the loss is noted. */
		private void lose() {
			this.mustEnd = true;
			if (this.granted != null) {
				this.granted.lost = true;
				interrupt();
				SingletonClaim.this.runtime.onWork();
				this.stopping = new LostSingleton(SingletonClaim.this, System.nanoTime());
			}
		}

		@Override
		public void repeatLoss() {
			if (this.mustEnd && runningThread() == null) {
				requestEnd();
			}
		}

		/** A further request has no effect once the claim has ended. */
		private void requestEnd() {
			SingletonClaim.this.tasks.execute(() -> end(this, this.pauseSeconds));
		}

		@Override
		public void onBackedUp(long checkpoint) {
			Grant present = this.granted;
			if (present != null) {
				present.onBackup(checkpoint);
			}
		}

	}

	/** The time during which this member owns the key. */
	private static final class Grant {

		/**
		 * Longer than the leader waits for a member that is silent, even with a witness.
		 */
		private static final long BACKUP_TIMEOUT_MS = LeaseTimes.WITNESS_RENEWAL_MS + Pacing.RECHECK.ms();

		private final long token;

		private final boolean handedOver;

		private volatile String checkpoint;

		/** The number of the last checkpoint that the session has recorded. */
		private final AtomicLong recorded = new AtomicLong();

		/** A key remains lost even if the lease of this process is renewed. */
		private volatile boolean lost;

		/** Whether the owner has started. Used by the tasks only. */
		private boolean started;

		private long backedUp;

		private Grant(long token, String checkpoint, boolean handedOver) {
			this.token = token;
			this.checkpoint = checkpoint;
			this.handedOver = handedOver;
		}

		private synchronized void onBackup(long checkpoint) {
			this.backedUp = Math.max(this.backedUp, checkpoint);
			notifyAll();
		}

		private synchronized boolean awaitBackup(long checkpoint, long timeoutMs) throws InterruptedException {
			long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
			while (this.backedUp < checkpoint) {
				long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
				if (left <= 0) {
					return false;
				}
				wait(left);
			}
			return true;
		}

	}

}
