package io.clusterboot.internal.suspension;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.feature.Suspension;
import io.clusterboot.internal.feature.SuspensionStore;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.DaemonThreads;
import io.clusterboot.internal.suspension.SuspensionProtocol.Request;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The suspensions as one member knows them. Connects the {@link SuspensionProtocol} with
 * the messages, the state of the cluster and the store. No method blocks, and no future
 * fails. Safe for use by many threads.
 */
public final class Suspensions implements AutoCloseable {

	private static final String HANDLER = "clusterboot.suspensions";

	private static final int KEY_BYTES = 12;

	private static final long RETRY_MS = 500;

	private static final long STORE_RETRY_MS = 2000;

	/** A command must answer before its client gives up, and a shutdown must go on. */
	private static final long FLUSH_TIMEOUT_MS = 3500;

	private final SuspensionProtocol protocol = new SuspensionProtocol();

	private final Cluster cluster;

	private final Timing timing;

	private final Messenger messenger;

	private final Notices notices;

	private final Timer timer;

	private final Cluster.Subscription subscription;

	private final Executor storeThread = new DaemonThreads("cluster-suspension-store").oneAtATime();

	/** For listeners and for what follows a wait. */
	private final Executor callbacks = new DaemonThreads("cluster-suspensions").oneAtATime();

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final List<Wait> waits = new ArrayList<>();

	private @Nullable ClusterState state;

	private @Nullable SuspensionStore store;

	private StoreState storeState = StoreState.IDLE;

	/** Creates the suspensions of a node, before the node joins its cluster. */
	public Suspensions(Cluster cluster, Timing timing, Messenger messenger) {
		NodeServices services = NodeServices.of(cluster);
		this.cluster = cluster;
		this.timing = timing;
		this.messenger = messenger;
		this.notices = services.notices();
		this.timer = services.newTimer();
		// The handler ends with the messenger. Without it, this member would count as one
		// that keeps no suspensions.
		Runnable unused = messenger.handle(HandlerRegistration.of(HANDLER, this::onRequest, String.class));
		this.subscription = NodeServices.observe(cluster, (event) -> {
			if (!(event instanceof LoadChangedEvent)) {
				change(() -> {
				});
			}
		});
		// before the first lock ends, and again for the members that have joined since
		services.onShutdown(ShutdownStage.WORK, this::leave);
		services.onShutdown(ShutdownStage.LOCKS, this::leave);
	}

	/** Returns the key of some work. No such key begins with another one. */
	public static String keyOf(String name) {
		try {
			byte[] hash = MessageDigest.getInstance("SHA-256").digest(name.getBytes(StandardCharsets.UTF_8));
			return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, KEY_BYTES));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Each JVM has SHA-256", ex);
		}
	}

	/** Lets the suspensions outlast all members. Call it before the node joins. */
	public void useStore(SuspensionStore store) {
		change(() -> {
			this.store = store;
			this.protocol.useStore();
		});
	}

	public synchronized boolean hasStore() {
		return this.store != null;
	}

	/** Runs an action when this member has learned what the store has. */
	public void onLearned(Runnable listener) {
		this.listeners.add(listener);
	}

	/** See {@link SuspensionProtocol#isComplete}. */
	public synchronized boolean isComplete() {
		return this.protocol.isComplete();
	}

	public synchronized boolean isSuspended(String key) {
		return this.protocol.isSuspended(key, now());
	}

	/** See {@link SuspensionProtocol#suspended}. */
	public synchronized Set<String> suspended(String prefix) {
		return this.protocol.suspended(prefix, now());
	}

	/** See {@link SuspensionProtocol#isShared}. */
	public synchronized boolean isShared(Duration time) {
		long now = now();
		return this.protocol.isShared(end(time, now), now);
	}

	public synchronized boolean hasRoomFor(String key) {
		return this.protocol.hasRoomFor(key, now());
	}

	/**
	 * Replaces the suspension of work that this member owns.
	 * @param time from now on; zero lifts the suspension
	 */
	public void suspend(String key, Duration time) {
		change(() -> {
			long now = now();
			this.protocol.suspend(key, end(time, now), now);
		});
	}

	private static long end(Duration time, long now) {
		long millis = TimeUnit.MILLISECONDS.convert(time);
		return (millis > 0) ? now + Math.min(millis, Suspension.INDEFINITE - now) : 0;
	}

	private static long now() {
		return System.currentTimeMillis();
	}

	/**
	 * Completes when this member knows of the keys with a prefix what the reachable
	 * members and the store know, or after a short time.
	 */
	public synchronized CompletableFuture<Boolean> recall(String prefix) {
		change(() -> this.protocol.ask(prefix));
		long asked = this.protocol.number();
		return await(
				() -> this.protocol.isAnswered(asked)
						&& (!this.protocol.isReadDue() || this.storeState == StoreState.FAILING),
				this.timing.of(PeerWait.NEWS));
	}

	/**
	 * Completes when the changes so far {@linkplain SuspensionProtocol#isSpread are
	 * spread}, and stored if the store can be written at once. Check the lock afterwards.
	 */
	public synchronized CompletableFuture<Boolean> shared() {
		long number = this.protocol.number();
		long since = now();
		LeaseTimes leases = this.timing.leases();
		return await(
				() -> this.protocol.isSpread(number, since, leases) && (this.protocol.isSaved(number)
						|| this.storeState == StoreState.RESTING || this.storeState == StoreState.FAILING),
				SuspensionProtocol.spreadTimeout(leases));
	}

	/** Completes within a short time, with whether the store has the changes so far. */
	public synchronized CompletableFuture<Boolean> saved() {
		long number = this.protocol.number();
		return await(() -> this.protocol.isSaved(number), FLUSH_TIMEOUT_MS);
	}

	private synchronized CompletableFuture<Void> leave() {
		change(() -> this.protocol.leave(now()));
		long number = this.protocol.number();
		return await(() -> this.protocol.isIdle() && (!this.protocol.isComplete() || this.protocol.isSaved(number)
				|| this.storeState == StoreState.FAILING), FLUSH_TIMEOUT_MS)
			.thenRun(() -> {
			});
	}

	/** The result is whether the condition was met in time. */
	private CompletableFuture<Boolean> await(BooleanSupplier condition, long timeoutMs) {
		if (condition.getAsBoolean()) {
			return CompletableFuture.completedFuture(true);
		}
		Wait wait = new Wait(condition, new CompletableFuture<>());
		this.waits.add(wait);
		return wait.result().completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS);
	}

	private void change(Runnable input) {
		call(() -> {
			input.run();
			return true;
		});
	}

	/** Gives the protocol an input, and does what follows from it. */
	private synchronized <T> T call(Supplier<T> input) {
		ClusterState present = this.cluster.state();
		if (!present.equals(this.state)) {
			this.state = present;
			this.protocol.onState(present, now());
		}
		boolean complete = this.protocol.isComplete();
		T result = input.get();
		if (!complete && this.protocol.isComplete()) {
			notifyListeners();
		}
		this.protocol.takeRequests().forEach((request) -> this.timer.execute(() -> send(request)));
		SuspensionStore store = this.store;
		if (store != null && this.storeState == StoreState.IDLE
				&& (this.protocol.isReadDue() || !this.protocol.unsaved().isEmpty())) {
			this.storeState = StoreState.BUSY;
			this.storeThread.execute(() -> access(store));
		}
		this.waits.removeIf((wait) -> {
			boolean met = !wait.result().isDone() && wait.condition().getAsBoolean();
			if (met) {
				this.callbacks.execute(() -> wait.result().complete(true));
			}
			return met || wait.result().isDone();
		});
		return result;
	}

	private void notifyListeners() {
		this.listeners.forEach(this.callbacks::execute);
	}

	private void send(Request request) {
		Future<?> unused = this.messenger
			.<String>ask(request.to(), HANDLER, request.exchange().text(), Map.of(), String.class,
					Duration.ofMillis(this.timing.of(PeerWait.SLOW_CONNECTION)))
			.thenApply(Exchange::parse)
			.whenCompleteAsync((answer, failure) -> {
				if (failure == null) {
					change(() -> this.protocol.onAnswer(request, answer, now()));
				}
				else {
					onFailed(request, (failure instanceof CompletionException) ? failure.getCause() : failure);
				}
			}, this.timer);
	}

	private void onFailed(Request request, @Nullable Throwable failure) {
		Loggers.OWNERSHIP.debug("{} has not received suspensions: {}", request.to(), String.valueOf(failure));
		if (failure instanceof UndeliveredException undelivered && undelivered.reason() == Reason.NO_HANDLER) {
			change(() -> this.protocol.onUnsupported(request.to()));
		}
		else {
			this.timer.after(RETRY_MS, () -> {
				if (isOpen(request)) {
					send(request);
				}
			});
		}
	}

	private synchronized boolean isOpen(Request request) {
		return this.protocol.isOpen(request);
	}

	private String onRequest(IncomingMessage message) {
		Exchange request = Exchange.parse((String) message.payload());
		return call(() -> this.protocol.onRequest(message.sender(), request, now())).text();
	}

	/** Reads the store or writes to it, whichever is due. */
	private void access(SuspensionStore store) {
		try {
			boolean readDue;
			List<Suspension> unsaved;
			synchronized (this) {
				readDue = this.protocol.isReadDue();
				unsaved = this.protocol.unsaved();
			}
			if (readDue) {
				List<Suspension> stored = store.read(now());
				onAccessed(() -> this.protocol.onRead(stored, now()), Duration.ZERO);
				notifyListeners();
			}
			else {
				store.write(unsaved, now());
				onAccessed(() -> this.protocol.onWritten(unsaved), store.pauseAfterWrite());
			}
		}
		catch (RuntimeException ex) {
			onStoreFailed(ex);
			this.timer.after(STORE_RETRY_MS, this.storeThread, () -> access(store));
		}
	}

	private void onAccessed(Runnable result, Duration pause) {
		change(() -> {
			result.run();
			this.storeState = pause.isZero() ? StoreState.IDLE : StoreState.RESTING;
		});
		if (!pause.isZero()) {
			this.timer.after(pause.toMillis(), () -> change(() -> this.storeState = StoreState.IDLE));
		}
	}

	private synchronized void onStoreFailed(RuntimeException ex) {
		Loggers.OWNERSHIP.debug("The witness has not answered a request for suspensions", ex);
		if (!this.protocol.unsaved().isEmpty()) {
			this.notices.warn("ownership.suspension-not-stored",
					"A pause, its end or a lockAtLeastFor is not stored yet: " + Printable.clause(ex.getMessage())
							+ ". The members remember it, and this one tries again. "
							+ "Restore the witness before you stop all members");
		}
		change(() -> {
			this.storeState = StoreState.FAILING;
			this.protocol.onStoreFailed();
		});
	}

	@Override
	public void close() {
		this.subscription.close();
		this.timer.close();
		this.listeners.clear();
	}

	private enum StoreState {

		IDLE, BUSY,

		/** In the {@link SuspensionStore#pauseAfterWrite}. */
		RESTING,

		/** The last request has failed, and is repeated. */
		FAILING

	}

	private record Wait(BooleanSupplier condition, CompletableFuture<Boolean> result) {
	}

}
