package io.clusterboot.internal.ownership;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberLeavingEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.publishing.OncePerState;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.runtime.LeaseClock;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link Session} of a process with messages, the clock and the state of the
 * cluster, and passes the messages for the leader to the {@link CoordinatorRuntime}. Has
 * a thread only while the process claims keys or coordinates others. Safe for use by many
 * threads.
 */
public final class OwnershipRuntime extends LockSource implements AutoCloseable {

	/** The handler of all messages about ownership. */
	static final String HANDLER = "clusterboot.ownership";

	private final ClusterRuntime cluster;

	private final Capacity capacity;

	/** Guards the session, its clock and the listeners. */
	private final Object sessionLock = new Object();

	private final Session session;

	private final LeaseClock clock;

	private final LeaseCheck lease;

	private final Map<Long, ClaimListener> listeners = new ConcurrentHashMap<>();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private final CompletableFuture<Void> leaving = new CompletableFuture<>();

	private volatile boolean finishing;

	private boolean finished;

	/** What to do outside of the lock. */
	private final List<Runnable> afterSession = new ArrayList<>();

	private final Outbox outbox;

	private final Timer leaseTimer;

	/** For all other tasks, so that they cannot delay a renewal. */
	final Timer timer;

	private final Alarm alarm;

	private final CoordinatorRuntime coordinator;

	private final DownNotices downs;

	private final DelayNotices delays;

	private final Supplier<Stream<? extends WatchedWork>> running = this::work;

	private final Supplier<List<Problem>> problems = this::findSilentLeader;

	/** Handles each type of message, and returns the answer, if it has one. */
	private final Map<String, MessageHandler> routes = new HashMap<>();

	private final Map<String, Type> types = new HashMap<>();

	private final OncePerState states = new OncePerState((seen) -> onLatestState());

	private final Runnable handler;

	private final Cluster.Subscription subscription;

	/**
	 * Creates the runtime of a node, before the node joins its cluster.
	 * @param cluster the membership of the node
	 * @param messenger its messaging
	 * @param capacity what fits into its messages
	 */
	public OwnershipRuntime(ClusterRuntime cluster, Messenger messenger, Capacity capacity) {
		this.cluster = cluster;
		this.capacity = capacity;
		this.clock = new LeaseClock(cluster::now, System::currentTimeMillis);
		this.lease = new LeaseCheck(cluster::now, System::currentTimeMillis, this::validFor);
		this.timer = cluster.services().newTimer();
		this.leaseTimer = cluster.services().newTimerWithThread("cluster-ownership");
		this.alarm = new Alarm(this.leaseTimer, cluster::now, this::tick);
		this.outbox = new Outbox(messenger, notices(), this.alarm::setForNow);

		this.session = new Session(ThreadLocalRandom.current().nextLong(), cluster::startedAt, capacity,
				cluster.timeoutFactor(), this.outbox::add, this::listener);
		this.coordinator = new CoordinatorRuntime(cluster, messenger, capacity, this.alarm);
		onTell(OwnershipRegistration.class, this::onRegistration);
		onTell(OwnershipAnswer.class, this::onAnswer);
		onTell(OwnershipReport.class, this.coordinator::onReport);
		onTell(OwnershipHandover.class, (from, handover) -> this.coordinator.onHandover(handover));
		onAsk(OwnershipQuery.class, this.coordinator::onQuery);
		onAsk(OwnershipMove.class, this.coordinator::onMove);
		this.handler = messenger.handle(new HandlerRegistration(HANDLER, this.types, 1, true, this::onMessage));
		this.downs = new DownNotices(cluster, messenger, this.timer,
				(incarnation) -> run((now) -> this.session.onDowned(incarnation, now)));
		this.delays = new DelayNotices(cluster, messenger, this.coordinator, this.leaseTimer, this.alarm,
				(delay) -> run((now) -> this.listeners.values().forEach((listener) -> listener.onDelay(delay))));
		cluster.services().watchdog().afterEachCheck(this::repeatLosses);
		cluster.services().problems().add(this.problems);
		cluster.setKeysFree(this.coordinator::areKeysFree);
		this.subscription = NodeServices.observe(cluster, this::onEvent);
	}

	private <M> void onTell(Class<M> type, BiConsumer<NodeId, M> handler) {
		route(MessageNames.of(type), type, (message) -> {
			handler.accept(message.sender(), type.cast(message.payload()));
			return null;
		});
	}

	private <M> void onAsk(Class<M> type, Function<M, Object> handler) {
		route(MessageNames.of(type), type, (message) -> handler.apply(type.cast(message.payload())));
	}

	private void route(String name, Type type, MessageHandler handler) {
		this.types.put(name, type);
		this.routes.put(name, handler);
	}

	private @Nullable Object onMessage(IncomingMessage message) throws Exception {
		return Objects.requireNonNull(this.routes.get(message.type())).handle(message);
	}

	private void onRegistration(NodeId from, OwnershipRegistration wire) {
		run((now) -> this.session.onRegistration(from, wire, now));
	}

	private void onAnswer(NodeId from, OwnershipAnswer answer) {
		run((now) -> this.session.onAnswer(from, answer, now));
	}

	private void onEvent(ClusterEvent event) {
		this.states.accept(event);
		if (event instanceof MemberLeavingEvent leave && leave.member().id().equals(event.state().self())) {
			this.leaving.complete(null);
		}
	}

	private void onLatestState() {
		ClusterState state = this.cluster.state();
		run((now) -> this.session.onState(state, now));
		this.coordinator.update();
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
	@Override
	long claim(ClaimKind kind, String key, ClaimListener listener) {
		return claim(kind, key, Checkpoint.NONE, listener);
	}

	/** Claims a key with the last checkpoint that this process has recorded for it. */
	long claim(ClaimKind kind, String key, Checkpoint inherited, ClaimListener listener) {
		this.cluster.services().watchdog().watchWork(this.running);
		return inSession((now) -> {
			if (this.finished) {
				listener.onStopped();
				return 0L;
			}
			if (kind == ClaimKind.LOCK && !this.session.hasRoomFor(key, this.keptLocks.get())) {
				listener.onRefused();
				return 0L;
			}
			boolean patient = listener instanceof LockAttempt attempt && attempt.isPatient();
			long claim = this.session.claim(kind, key, inherited, patient, now);
			this.listeners.put(claim, listener);
			return claim;
		});
	}

	/** Ends a claim that still waits, so that no unused grant counts as a hold. */
	@Override
	void withdraw(long claim) {
		run((now) -> {
			if (!this.session.owns(claim)) {
				this.session.release(claim, null, now);
			}
		});
	}

	/** See {@link WaitingAttempts}. */
	public void failWaitingAttempts(Duration wait) {
		new WaitingAttempts(this, wait).failWhenDue();
	}

	Stream<LockAttempt> lockAttempts() {
		return this.listeners.values().stream().filter(LockAttempt.class::isInstance).map(LockAttempt.class::cast);
	}

	/** Fails an attempt, unless it has just got its lock. */
	void stopWaiting(LockAttempt attempt) {
		run((now) -> {
			if (!attempt.isGranted()) {
				attempt.onStopped();
			}
		});
	}

	/** See {@link Session#release}. */
	@Override
	void release(long claim, @Nullable String checkpoint) {
		run((now) -> {
			this.session.release(claim, checkpoint, now);
			this.listeners.remove(claim);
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

	private Stream<WatchedWork> work() {
		return this.listeners.values().stream().map(ClaimListener::work).filter(Objects::nonNull);
	}

	/** Returns whether a live thread other than the current one works under a key. */
	public boolean hasOtherWorkingThread() {
		return work().map(WatchedWork::thread)
			.anyMatch((thread) -> thread != null && thread.isAlive() && thread != Thread.currentThread());
	}

	@Override
	void finishUnlessWorking() {
		if (this.finishing && inSession(this::canFinish)) {
			// a node that is in no cluster has no members to notify
			this.cluster.putMetadata(ProcessWatch.RELEASED)
				.whenComplete((done, failure) -> this.released.complete(null));
		}
	}

	private boolean canFinish(long now) {
		if (this.finished || this.session.ownsAny((claim) -> listener(claim).isWorking())) {
			return false;
		}
		this.finished = true;
		this.listeners.forEach((claim, listener) -> {
			if (!this.session.owns(claim)) {
				this.session.release(claim, null, now);
				listener.onStopped();
			}
		});
		this.session.flushAll(now);
		return true;
	}

	/** See {@link Session#record}. */
	long record(long claim, String checkpoint) {
		return inSession((now) -> this.session.record(claim, checkpoint, now));
	}

	/**
	 * Checks a checkpoint before it is recorded.
	 * @throws IllegalArgumentException if no message can hold it
	 */
	void checkFits(String key, String checkpoint) {
		if (!this.capacity.fits(key, checkpoint)) {
			throw new IllegalArgumentException("The checkpoint of '" + key
					+ "' does not fit into a message. Raise clusterboot.messaging.max-payload-size on all members");
		}
	}

	public int maxPayloadBytes() {
		return this.capacity.maxPayloadBytes();
	}

	@Override

	Notices notices() {
		return this.cluster.services().notices();
	}

	@Override
	Timing timing() {
		return this.cluster.timing();
	}

	/** See {@link Session#isDowned}. */
	@Override
	boolean isDowned(ClaimKind kind, String key) {
		synchronized (this.sessionLock) {
			return this.session.isDowned(kind, key);
		}
	}

	@Override
	String causeOfLoss(ClaimKind kind, String key) {
		return isDowned(kind, key) ? "a command has declared this member DOWN"
				: "its lease has expired. "
						+ timing().lateness()
							.explainOr("The leader of the cluster did not answer in time, or this process was paused. "
									+ "Check that there is a leader")
						+ ". To tolerate longer pauses, raise clusterboot.timeout-factor on all members";
	}

	/** A {@link ClaimListener} has begun {@linkplain ClaimListener#work work}. */
	@Override
	void onWork() {
		this.cluster.services().watchdog().onWork();
	}

	/** Returns the leader and why the last dial to it failed; empty if it did not. */
	@Override
	String dialFailure() {
		NodeId leader = state().leader();
		String cause = (leader != null) ? this.cluster.callability().lastFailure(leader) : null;
		return (leader != null && cause != null) ? leader.address() + ": " + cause : "";
	}

	/** See {@link ClusterRuntime#keyDelay}. */
	@Override
	@Nullable KeyDelay delay() {
		return this.cluster.keyDelay();
	}

	@Override
	ClusterState state() {
		return this.cluster.state();
	}

	/** See {@link ClusterRuntime#isJoining}. */
	@Override
	boolean isJoining() {
		return this.cluster.isJoining();
	}

	/** See {@link Session#isValid}. */
	@Override
	boolean isValid() {
		return this.lease.isValid();
	}

	private long validFor() {
		synchronized (this.sessionLock) {
			return this.session.validFor(this.clock.now());
		}
	}

	private void run(LongConsumer action) {
		inSession((now) -> {
			action.accept(now);
			return null;
		});
	}

	private <T extends @Nullable Object> T inSession(LongFunction<T> action) {
		T result;
		List<Runnable> afterwards;
		long deadline;
		synchronized (this.sessionLock) {
			result = action.apply(this.clock.now());
			afterwards = List.copyOf(this.afterSession);
			this.afterSession.clear();
			deadline = this.session.deadline();
			deadline -= (deadline != Long.MAX_VALUE) ? this.clock.suspended() : 0;
		}
		this.alarm.setFor(deadline);
		this.outbox.flush();
		afterwards.forEach(Runnable::run);
		return result;
	}

	/**
	 * Runs an action as soon as it can use the session. Only a {@link ClaimListener} may
	 * call this.
	 */
	@Override
	void afterSession(Runnable action) {
		this.afterSession.add(action);
	}

	private ClaimListener listener(long claim) {
		ClaimListener listener = this.listeners.get(claim);
		if (listener == null) {
			throw new IllegalStateException("Claim " + claim + " has no listener");
		}
		return listener;
	}

	/** A full heap can end the timer of the lease, but not the thread of the watchdog. */
	private void repeatLosses() {
		this.listeners.values().forEach(ClaimListener::repeatLoss);
		if (!this.listeners.isEmpty() && !this.leaseTimer.isClosed() && !isValid()) {
			run(this.session::tick);
		}
	}

	private void tick() {
		run(this.session::tick);
		this.coordinator.tick();
		this.delays.tick();
		findSilentLeader().forEach((problem) -> notices().warn("ownership.silent-leader", problem.message()));
	}

	/** A leader that has failed is replaced in less time than two leases take. */
	private List<Problem> findSilentLeader() {
		long silence;
		synchronized (this.sessionLock) {
			silence = this.session.silenceOfLeader(this.clock.now());
		}
		NodeId leader = state().leader();
		if (leader == null || silence < 2 * timing().leases().end()) {
			return List.of();
		}
		return List.of(new Problem(Problem.Type.SILENT_LEADER, "The leader does not answer: " + leader.address()
				+ " grants this member no job, lock or entity. Check that this member can connect to it, and that it is "
				+ "not overloaded. If it excludes auto-configurations of Cluster Boot, include them and restart it"));
	}

	/** Interrupts work that still runs under a key, as its lease is no longer renewed. */
	@Override
	public void close() {
		this.subscription.close();
		this.handler.run();
		this.cluster.services().problems().remove(this.problems);
		this.downs.close();
		this.delays.close();
		this.leaseTimer.close();
		this.timer.close();
		run((now) -> {
			this.finished = true;
			this.listeners.values().forEach(ClaimListener::onStopped);
		});
		this.released.complete(null);
	}

}
