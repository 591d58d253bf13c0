package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberLeavingEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.KeyTerm;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.runtime.HistoryEntryType;
import io.clusterboot.internal.runtime.LeaseClock;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link Session} and the {@link Coordinator} of a process with messages,
 * the clock and the state of the cluster. Has a thread only while the process claims keys
 * or coordinates others. Safe for use by many threads.
 */
public final class OwnershipRuntime implements AutoCloseable {

	/** The handler of all messages about ownership. */
	static final String HANDLER = "clusterboot.ownership";

	/** How long the thread waits for further work. */
	private static final long IDLE_SECONDS = 10;

	private final ClusterRuntime cluster;

	private final Messenger messenger;

	/** Guards the session, its clock and the listeners. */
	private final Object sessionLock = new Object();

	private final Session session;

	private final LeaseClock clock;

	private final Map<Long, ClaimListener> listeners = new ConcurrentHashMap<>();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private final CompletableFuture<Void> leaving = new CompletableFuture<>();

	private volatile boolean finishing;

	private boolean finished;

	/** What to do outside of the lock. */
	private final List<Runnable> afterSession = new ArrayList<>();

	/** Guards the coordinator. */
	private final Object coordinatorLock = new Object();

	private final Coordinator coordinator;

	/** What to do outside of the lock. */
	private final List<Runnable> afterCoordinator = new ArrayList<>();

	/** The last state that the coordinator knows. */
	private @Nullable ClusterState state;

	private @Nullable KeyTerm term;

	private final ScheduledThreadPoolExecutor timer;

	private final Object timerLock = new Object();

	private @Nullable ScheduledFuture<?> wakeUp;

	private long wakeUpAt = Long.MAX_VALUE;

	private final Runnable handler;

	private final Cluster.Subscription subscription;

	/**
	 * Creates the runtime of a node, before the node joins its cluster.
	 * @param cluster the membership of the node
	 * @param messenger its messaging
	 */
	public OwnershipRuntime(ClusterRuntime cluster, Messenger messenger) {
		this.cluster = cluster;
		this.messenger = messenger;
		this.clock = new LeaseClock(cluster::now, System::currentTimeMillis);
		long process = ThreadLocalRandom.current().nextLong();
		this.session = new Session(process, cluster::startedAt, this::onSessionOutput);
		this.coordinator = new Coordinator(
				(to, message) -> this.afterCoordinator.add(() -> send(to, MessageConverter.toWire(message))),
				cluster::onTokensUsed);
		this.timer = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "cluster-ownership");
			thread.setDaemon(true);
			return thread;
		});
		this.timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
		this.timer.allowCoreThreadTimeOut(true);
		this.timer.setRemoveOnCancelPolicy(true);
		this.handler = messenger
			.handle(HandlerRegistration
				.of(HANDLER, this::onMessage, OwnershipReport.class, OwnershipRegistration.class, OwnershipAnswer.class,
						OwnershipHandover.class, OwnershipQuery.class, OwnershipMove.class)
				.runningOnEventLoop());
		cluster.setKeysFree(() -> inCoordinator((now) -> this.coordinator.areKeysFree()));
		this.subscription = cluster.subscribe(this::onEvent);
	}

	private void onEvent(ClusterEvent event) {
		ClusterState state = this.cluster.state();
		inSession((now) -> {
			this.session.onState(state, now);
			return null;
		});
		inCoordinator((now) -> null);
		if (event instanceof MemberLeavingEvent leave && leave.member().id().equals(event.state().self())) {
			this.leaving.complete(null);
		}
	}

	/** Records in the history that this node has become the owner of a singleton. */
	void recordOwner(String key, long token, String reason) {
		NodeAddress self = this.cluster.self().address();
		this.cluster.mutableHistory()
			.recordDecision(HistoryEntryType.OWNER, self,
					self + " runs '" + key + "', with fencing token " + token + reason);
	}

	/** Runs an action when this node starts to leave its cluster. */
	public void whenLeaving(Runnable action) {
		this.leaving.thenRun(action);
	}

	/**
	 * Claims a key; see {@link Session#claim}. After {@link #finish}, the claim has no
	 * effect.
	 */
	long claim(ClaimKind kind, String key, ClaimListener listener) {
		return claim(kind, key, Checkpoint.NONE, listener);
	}

	/** Claims a key with the last checkpoint that this process has recorded for it. */
	long claim(ClaimKind kind, String key, Checkpoint inherited, ClaimListener listener) {
		return inSession((now) -> {
			if (this.finished) {
				listener.onStopped();
				return 0L;
			}
			long claim = this.session.claim(kind, key, inherited, now);
			this.listeners.put(claim, listener);
			return claim;
		});
	}

	/** See {@link Session#release}. */
	void release(long claim, @Nullable String checkpoint) {
		inSession((now) -> {
			this.session.release(claim, checkpoint, now);
			this.listeners.remove(claim);
			return null;
		});
		finishUnlessWorking();
	}

	/**
	 * Prepares this node to leave: waits until no work runs under a key, and ends all
	 * other claims. Then it notifies the other members, so that the next leader need not
	 * wait for the end of this process.
	 * @return completes when this node can leave
	 */
	public CompletableFuture<Void> finish() {
		this.finishing = true;
		finishUnlessWorking();
		return this.released;
	}

	void finishUnlessWorking() {
		if (this.finishing && inSession(this::canFinish)) {
			// a node that is in no cluster has no members to notify
			this.cluster.putMetadata(ProcessWatch.RELEASED)
				.whenComplete((done, failure) -> this.released.complete(null));
		}
	}

	private boolean canFinish(long now) {
		if (this.finished || this.session.owned().stream().anyMatch((claim) -> listener(claim).isWorking())) {
			return false;
		}
		this.finished = true;
		List<Long> owned = this.session.owned();
		this.listeners.forEach((claim, listener) -> {
			if (!owned.contains(claim)) {
				this.session.release(claim, null, now);
				listener.onStopped();
			}
		});
		return true;
	}

	/** See {@link Session#record}. */
	long record(long claim, String checkpoint) {
		return inSession((now) -> this.session.record(claim, checkpoint, now));
	}

	ClusterState state() {
		return this.cluster.state();
	}

	/** See {@link ClusterRuntime#isJoining}. */
	boolean isJoining() {
		return this.cluster.isJoining();
	}

	/** See {@link Session#isValid}. */
	boolean isValid() {
		synchronized (this.sessionLock) {
			return this.session.isValid(this.clock.now());
		}
	}

	private <T extends @Nullable Object> T inSession(LongFunction<T> action) {
		T result;
		List<Runnable> afterwards;
		long deadline;
		synchronized (this.sessionLock) {
			result = action.apply(this.clock.now());
			afterwards = List.copyOf(this.afterSession);
			this.afterSession.clear();
			deadline = this.session.deadline() - this.clock.suspended();
		}
		afterwards.forEach(Runnable::run);
		wakeUpAt(deadline);
		return result;
	}

	/**
	 * Runs an action as soon as it can use the session. Only a {@link ClaimListener} may
	 * call this.
	 */
	void afterSession(Runnable action) {
		this.afterSession.add(action);
	}

	/** Runs inside the lock, so that a listener is notified in order. */
	private void onSessionOutput(SessionOutput output) {
		if (output instanceof SessionOutput.Send send) {
			// this node may be the coordinator, which has a lock of its own
			this.afterSession.add(() -> send(send.to(), MessageConverter.toWire(send.report())));
		}
		else if (output instanceof SessionOutput.Granted granted) {
			ClaimListener listener = listener(granted.claim());
			listener.onVacancy(granted.vacancy());
			listener.onGranted(granted.token(), granted.checkpoint(), granted.released());
		}
		else if (output instanceof SessionOutput.Waiting waiting) {
			listener(waiting.claim()).onWaiting();
		}
		else if (output instanceof SessionOutput.Recalled recalled) {
			listener(recalled.claim()).onRecalled();
		}
		else if (output instanceof SessionOutput.Lost lost) {
			listener(lost.claim()).onLost();
		}
		else if (output instanceof SessionOutput.BackedUp backedUp) {
			listener(backedUp.claim()).onBackedUp(backedUp.checkpoint());
		}
	}

	private ClaimListener listener(long claim) {
		ClaimListener listener = this.listeners.get(claim);
		if (listener == null) {
			throw new IllegalStateException("Claim " + claim + " has no listener");
		}
		return listener;
	}

	private <T extends @Nullable Object> T inCoordinator(LongFunction<T> action) {
		T result;
		List<Runnable> afterwards;
		long deadline;
		synchronized (this.coordinatorLock) {
			updateState();
			updateTerm();
			result = action.apply(this.cluster.now());
			afterwards = List.copyOf(this.afterCoordinator);
			this.afterCoordinator.clear();
			deadline = this.coordinator.deadline();
		}
		afterwards.forEach(Runnable::run);
		wakeUpAt(deadline);
		return result;
	}

	/** A message may arrive before the event about the state that it depends on. */
	private void updateState() {
		ClusterState present = this.cluster.state();
		if (present != this.state) {
			this.state = present;
			this.coordinator.onState(present, this.cluster.now());
		}
	}

	private void updateTerm() {
		KeyTerm present = this.cluster.keyTerm();
		if (present != null && present != this.term) {
			this.term = present;
			this.coordinator.onTerm(present, this.cluster.now());
		}
	}

	private void send(NodeId to, Object message) {
		try {
			// Lost messages are repeated, so the application need not know of them.
			this.messenger.tell(to, HANDLER, message, Map.of(), false, (failure) -> true);
		}
		catch (UndeliveredException ex) {
			// As above: for example, the member was removed.
		}
	}

	private @Nullable Object onMessage(IncomingMessage message) {
		Object payload = message.payload();
		NodeId from = message.sender();
		if (payload instanceof OwnershipReport report) {
			inCoordinator((now) -> {
				this.coordinator.onReport(from, MessageConverter.fromWire(report), now);
				return null;
			});
		}
		else if (payload instanceof OwnershipRegistration registration) {
			inSession((now) -> {
				this.session.onRegistration(from, new Message.Registration(registration.getRegistration()), now);
				return null;
			});
		}
		else if (payload instanceof OwnershipAnswer answer) {
			inSession((now) -> {
				this.session.onAnswer(from, MessageConverter.fromWire(answer), now);
				return null;
			});
		}
		else if (payload instanceof OwnershipHandover handover) {
			inCoordinator((now) -> {
				this.coordinator.onHandover(MessageConverter.fromWire(handover), now);
				return null;
			});
		}
		else if (payload instanceof OwnershipQuery) {
			return owners();
		}
		else if (payload instanceof OwnershipMove move) {
			NodeAddress target = move.getHost().isEmpty() ? null : new NodeAddress(move.getHost(), move.getPort());
			String problem = inCoordinator((now) -> this.coordinator.move(move.getKey(), target, now));
			return (problem != null) ? problem : "";
		}
		return null;
	}

	private OwnershipOwners owners() {
		List<Message.KeyState> owners = inCoordinator(this.coordinator::owners);
		OwnershipOwners.Builder answer = OwnershipOwners.newBuilder().setKnown(owners != null);
		if (owners != null) {
			owners.forEach((key) -> answer.addKeys(MessageConverter.toWire(key)));
		}
		return answer.build();
	}

	private void wakeUpAt(long deadline) {
		synchronized (this.timerLock) {
			if (deadline >= this.wakeUpAt || this.timer.isShutdown()) {
				return;
			}
			if (this.wakeUp != null) {
				this.wakeUp.cancel(false);
			}
			this.wakeUpAt = deadline;
			this.wakeUp = this.timer.schedule(this::tick, Math.max(0, deadline - this.cluster.now()),
					TimeUnit.MILLISECONDS);
		}
	}

	private void tick() {
		synchronized (this.timerLock) {
			this.wakeUpAt = Long.MAX_VALUE;
			this.wakeUp = null;
		}
		inSession((now) -> {
			this.session.tick(now);
			return null;
		});
		inCoordinator((now) -> {
			this.coordinator.tick(now);
			return null;
		});
	}

	/** Interrupts work that still runs under a key, as its lease is no longer renewed. */
	@Override
	public void close() {
		this.subscription.close();
		this.handler.run();
		synchronized (this.timerLock) {
			this.timer.shutdownNow();
		}
		inSession((now) -> {
			this.finished = true;
			this.listeners.values().forEach(ClaimListener::onStopped);
			return null;
		});
	}

}
