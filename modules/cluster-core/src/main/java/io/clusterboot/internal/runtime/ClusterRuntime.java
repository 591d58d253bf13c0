package io.clusterboot.internal.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.HistoryEntry;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LeaseStore;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.NotMemberException;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Callability;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.health.UncallableMember;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.history.History;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.node.Engine;
import io.clusterboot.internal.node.MembershipProtocol;
import io.clusterboot.internal.node.ProcessMetadata;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.publishing.StatePublisher;
import io.clusterboot.internal.splits.ContactPointLookup;
import io.clusterboot.internal.splits.ContactPointRegistry;
import io.clusterboot.internal.splits.DatabaseGate;
import io.clusterboot.internal.splits.LateWrites;
import io.clusterboot.internal.splits.SplitWatch;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.internal.transport.MemberLookup;
import io.clusterboot.internal.transport.NodeMonitor;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs a node of a cluster: connects the state machine
 * {@link io.clusterboot.internal.node.MembershipProtocol} with the network, the clock and
 * the listeners of the application. One thread drives the node, another one notifies its
 * features, and a third one calls the listeners.
 */
public final class ClusterRuntime implements Cluster, NodeServices.Provider, MemberLookup, AutoCloseable {

	/** How long {@link #close} waits for the last events, at least. */
	private static final long LISTENERS_TIMEOUT_MS = 2000;

	private static final long RELEASE_TIMEOUT_MS = 2000;

	/** How long clients wait for the first join. A silent seed node delays that. */
	private static final long JOIN_WAIT_MS = 10_000;

	/** How much later than expected the answer to a heartbeat may arrive. */
	private static final long CONFIRMATION_DELAY_MS = PeerWait.PROBE.baseMs();

	private final NodeServices services = new NodeServices(new Watchdog());

	private final Watchdog watchdog = this.services.watchdog();

	private final Timer timer = this.services.newTimer();

	private final SplitWatch split;

	private final LateWrites lateWrites;

	private final DatabaseGate gate;

	private volatile ClusterSettings settings;

	private final Timing timing;

	private final Transport transport;

	private final Engine.Factory factory;

	private final Logger logger;

	private final StatePublisher publisher;

	private final EventLoop loop;

	private final PendingCommands commands;

	private final CommandResults results;

	/** How long the shutdown has waited for listeners before the leave. */
	private volatile long listenersAwaitedMs;

	private final Leases leases;

	private final ContactPointLookup contactPoints;

	private final long origin = System.nanoTime();

	private final Authority authority;

	private final Callability callability;

	private volatile Consumer<NodeId> downed = (member) -> {
	};

	private volatile @Nullable KeyDelay keyDelay;

	private @Nullable NodeAddress bound;

	private long boundAt;

	/** When the previous process at this address had ended. */
	private volatile long startedAt;

	private boolean joining;

	private volatile long joinAwaitedUntil;

	private boolean closed;

	private volatile boolean failed;

	/**
	 * Creates a runtime without a lease store. Nothing runs before {@link #bind}.
	 * @param settings the settings
	 * @param transport the network; closed by {@link #close}
	 * @throws InvalidSettingException if the settings need a witness
	 */
	public ClusterRuntime(ClusterSettings settings, Transport transport) {
		this(settings, transport, null);
	}

	/**
	 * Creates a runtime. Nothing runs before {@link #bind}.
	 * @param settings the settings
	 * @param transport the network; closed by {@link #close}
	 * @param leases the witness of {@link QuorumMode#WITNESS}; null if there is none, and
	 * not used by the other modes
	 * @throws InvalidSettingException if the settings need a witness and there is none
	 */
	public ClusterRuntime(ClusterSettings settings, Transport transport, @Nullable LeaseStore leases) {
		this(settings, transport, leases, null);
	}

	/** Creates a runtime whose witness may be in a database. */
	public ClusterRuntime(ClusterSettings settings, Transport transport, @Nullable LeaseStore leases,
			ContactPointRegistry.@Nullable OfWitness registry) {
		this(settings, transport, leases, registry, MembershipProtocol::new, Loggers.MEMBERSHIP);
	}

	ClusterRuntime(ClusterSettings settings, Transport transport, @Nullable LeaseStore leases,
			ContactPointRegistry.@Nullable OfWitness registry, Engine.Factory factory, Logger membership) {
		if (leases == null && settings.quorum().mode() == QuorumMode.WITNESS) {
			throw new InvalidSettingException("clusterboot.quorum.mode",
					"witness needs a lease store that all members share, and there is none");
		}
		this.settings = settings;
		this.timing = new Timing(settings, this.services.lateness());
		this.transport = transport;
		this.factory = factory;
		this.logger = membership;
		this.publisher = new StatePublisher(
				ClusterState.outside(settings.name(), new NodeId(settings.address(), 1), 0, List.of()), membership,
				this.timer, this.services);
		transport.addMonitor(this.publisher.monitors());
		transport.setTiming(this.timing);
		this.callability = new Callability(this.timing, this.publisher::state, transport::tryConversation,
				(round) -> this.timer.after(Callability.ROUND.toMillis(), this.publisher, round), Loggers.NETWORK);
		this.publisher.monitors().add(this.callability);
		this.authority = new Authority(new LeaseClock(this::now, System::currentTimeMillis));
		this.loop = new EventLoop(this::now, this.publisher.monitors()::onEventLoopLag, this::onFailure);
		this.results = new CommandResults(this.publisher.listeners());
		this.commands = new PendingCommands(this.loop::offer, this.publisher, this.results);
		this.leases = new Leases(leases, this.loop::offer);
		ContactPointRegistry database = ContactPointLookup.database(settings, registry);
		this.split = new SplitWatch(settings.seedNodes(), this.publisher::state, this::now, this.publisher,
				this.timing);
		this.watchdog.setAlone(this.split::isAlone);
		this.gate = new DatabaseGate(settings, database, this.publisher::state, this::now, transport::perform,
				this.loop::offer, this.split);
		this.contactPoints = new ContactPointLookup(settings, database, leases, this.publisher::state,
				this::tryToPutMetadata, this.loop::offer, this.gate, this.split, this::now);
		this.publisher.observe(this.split::onEvent);
		this.publisher.observe(this.contactPoints::onEvent);
		this.lateWrites = new LateWrites(this, this.split, transport, this.publisher, settings.onRemoved());
		this.publisher.observe(this.lateWrites::onEvent);
		this.services.problems().add(this.split::problems);
		this.services.problems().add(this.gate::problems);
		this.services.problems().add(this.watchdog::problems);
		onTerminated((termination) -> {
		});
	}

	/** Returns the runtime of a node; empty for an application's own {@link Cluster}. */
	public static Optional<ClusterRuntime> of(Cluster cluster) {
		return (cluster instanceof ClusterRuntime runtime) ? Optional.of(runtime) : Optional.empty();
	}

	@Override
	public NodeServices services() {
		return this.services;
	}

	public SplitWatch splits() {
		return this.split;
	}

	public LateWrites lateWrites() {
		return this.lateWrites;
	}

	/**
	 * Binds the transport and starts the threads. From now on the node answers other
	 * nodes, but does not look for a cluster yet.
	 * @return the address at which other nodes reach this one
	 * @throws io.clusterboot.BindFailedException if the port cannot be bound
	 */
	public synchronized NodeAddress bind() {
		if (this.closed) {
			throw new IllegalStateException("This member has stopped");
		}
		if (this.bound == null) {
			Consumer<Input> inputs = this.lateWrites::onInput;
			NodeAddress address = this.transport.bind(this.settings.address(), this.settings.bindHost(),
					this.settings.bindPort(), inputs.andThen(this.gate::receive));
			this.bound = address;
			this.boundAt = now();
			ClusterSettings settings = this.settings.toBuilder().address(address).build();
			this.startedAt = this.boundAt - Incarnations.previousProcessGoneFor(address);
			PreviousIncarnation previous = PreviousIncarnation.ofNewProcess(settings, this.startedAt);
			NodeSupervisor node = new NodeSupervisor(settings, this.timing.lateness(), this.factory, this.transport,
					this.gate::perform, this.publisher, this.commands, this.leases, this.authority,
					this.services.offers(), previous);
			this.services.offers().onChange(() -> this.loop.offer(new Input.Tick()));
			this.publisher.start("cluster-events-" + address.port());
			this.publisher.listeners().start("cluster-listeners-" + address.port());
			this.loop.start("cluster-" + address.port(), node);
			this.watchdog.watchThread("cluster-" + address.port(), () -> this.failed);
			this.watchdog.watchThread("cluster-events-" + address.port(), this.publisher::hasDied);
			this.watchdog.watchThread("cluster-listeners-" + address.port(), this.publisher.listeners()::hasDied);
			this.watchdog.watchThread("cluster-net", this.transport::hasDeadThread);
			this.contactPoints.reportTo(this.watchdog);
			this.watchdog.start();
			List<NodeAddress> seedNodes = settings.seedNodes();
			this.logger.info("Cluster '{}': this node is {}, {}{}", settings.name(), address,
					seedNodes.isEmpty() ? "there are no seed nodes" : "the seed nodes are " + seedNodes,
					settings.contactPoints().isEmpty() ? "" : ", contact points come from " + settings.contactPoints());
		}
		return this.bound;
	}

	/** Starts to look for a cluster, and binds first if necessary. Returns at once. */
	public synchronized void join() {
		NodeAddress address = bind();
		if (!this.joining) {
			this.joining = true;
			this.joinAwaitedUntil = now() + JOIN_WAIT_MS;
			this.loop.offer(new Input.Start(System.currentTimeMillis(), now() - this.boundAt));
			this.contactPoints.start(this.settings.name(), address);
		}
	}

	/**
	 * Adds entries to the metadata with which this node joins, so that no member knows
	 * the node without them. It has no effect once the port is bound.
	 * @throws InvalidSettingException if the metadata would be too large
	 */
	public synchronized void putInitialMetadata(Map<String, String> entries) {
		if (this.bound == null) {
			Map<String, String> metadata = new TreeMap<>(this.settings.metadata());
			metadata.putAll(entries);
			this.settings = this.settings.toBuilder().metadata(metadata).build();
		}
	}

	/** Returns the metadata with which the first incarnation of this node starts. */
	public synchronized Map<String, String> initialMetadata() {
		return this.settings.metadata();
	}

	/** See {@link ClusterSettings#timeoutFactor}. */
	public int timeoutFactor() {
		return this.settings.timeoutFactor();
	}

	public Timing timing() {
		return this.timing;
	}

	/** Returns whether {@link #join} was called. */
	public synchronized boolean isJoining() {
		return this.joining;
	}

	@Override
	public boolean isAwaitingJoin() {
		return now() < this.joinAwaitedUntil
				&& (state().selfMember().filter((self) -> self.status() != MemberStatus.JOINING).isEmpty()
						|| this.split.notReadyBecause().isPresent());
	}

	/**
	 * Sets the listener for the final end of the membership: the node left, was removed,
	 * found no cluster in time or failed, and does not rejoin.
	 * @param listener receives the cause, on the thread of the events
	 */
	public void onTerminated(Consumer<Output.Terminated> listener) {
		this.publisher.setTerminationListener((termination) -> {
			// The process may run on, but is no longer a contact point.
			this.contactPoints.stop();
			listener.accept(termination);
		});
	}

	@Override
	public ClusterState state() {
		return this.publisher.state();
	}

	/**
	 * The votes of this node may have expired since the last state was published, if its
	 * process was paused or its machine was suspended.
	 */
	@Override
	public boolean isLeader() {
		return Cluster.super.isLeader() && now() < this.authority.get().leadsUntil();
	}

	@Override
	public boolean isLeader(String role) {
		return Cluster.super.isLeader(role) && isConfirmed();
	}

	/**
	 * Whether another member has recently confirmed the state of this node, or there is
	 * none.
	 */
	private boolean isConfirmed() {
		ClusterState state = state();
		long timeout = 2 * this.settings.failureDetector().heartbeatInterval().toMillis() + CONFIRMATION_DELAY_MS;
		return now() - this.authority.get().confirmedAt() < timeout || state.members()
			.stream()
			.noneMatch((member) -> member.reachable() && !member.id().equals(state.self()));
	}

	@Override
	public CompletableFuture<Void> leave() {
		return isBound() ? this.commands.leave() : CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Void> leave(NodeAddress address) {
		return submit((command) -> new Input.LeaveMember(command, address),
				() -> record(HistoryEntryType.COMMAND, address, "was asked to leave"));
	}

	@Override
	public CompletableFuture<Void> down(NodeAddress address) {
		Optional<Member> member = state().member(address);
		return submit((command) -> new Input.DownMember(command, address), () -> {
			record(HistoryEntryType.DOWNED, address, "was declared DOWN");
			member.map(Member::id).ifPresent(this.downed);
		});
	}

	/** Sets the listener for the members that {@link #down} has hit. */
	public void onDowned(Consumer<NodeId> listener) {
		this.downed = listener;
	}

	@Override
	public CompletableFuture<Void> takeOver() {
		return submit(Input.TakeOver::new, () -> {
			record(HistoryEntryType.COMMAND, self().address(), "was asked to take over");
			this.leases.takeOver(this.settings.name());
		});
	}

	@Override
	public void recordCommand(String message) {
		mutableHistory().recordDecision(HistoryEntryType.COMMAND, self().address(), message);
	}

	private void record(HistoryEntryType type, NodeAddress node, String predicate) {
		this.publisher.history()
			.recordDecision(type, node, node + " " + predicate + " by a command at " + self().address());
	}

	@Override
	public List<HistoryEntry> history() {
		return this.publisher.history().entries();
	}

	/** Returns the history, to which other modules add entries. */
	public History mutableHistory() {
		return this.publisher.history();
	}

	@Override
	public List<InetAddress> lookUp(NodeAddress address) throws UnknownHostException {
		return this.transport.lookup().lookUp(address);
	}

	/** Returns the members that this node cannot call, sorted by id. */
	public static List<UncallableMember> uncallableFrom(Cluster cluster) {
		return of(cluster).map((node) -> node.callability.reported()).orElse(List.of());
	}

	/** Returns what this node knows about failed connections for messages. */
	public Callability callability() {
		return this.callability;
	}

	/** Adds a receiver of the measurements of this node. */
	public void addMonitor(NodeMonitor monitor) {
		this.publisher.monitors().add(monitor);
	}

	@Override
	public CompletableFuture<Void> putMetadata(Map<String, String> entries) {
		Map<String, String> copy = Map.copyOf(entries);
		if (!ProcessMetadata.isOfProcess(copy)) {
			return submit((command) -> new Input.PutMetadata(command, copy));
		}
		CompletableFuture<Void> done = putProcessMetadata(copy);
		Future<?> unused = done.whenComplete((result, failure) -> {
			if (failure instanceof InvalidSettingException) {
				this.services.notices()
					.warn("membership.metadata-refused",
							"The metadata " + copy.keySet() + " is not published: " + failure.getMessage());
			}
		});
		return done;
	}

	private synchronized CompletableFuture<Void> putProcessMetadata(Map<String, String> entries) {
		if (this.bound != null || this.closed) {
			return submit((command) -> new Input.PutMetadata(command, entries));
		}
		try {
			putInitialMetadata(entries);
			return CompletableFuture.completedFuture(null);
		}
		catch (InvalidSettingException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	private void tryToPutMetadata(Map<String, String> entries) {
		Future<?> unused = putMetadata(entries);
	}

	@Override
	public CompletableFuture<Void> reportLoad(MemberLoad load) {
		return submit((command) -> new Input.ReportLoad(command, load));
	}

	@Override
	public void sendLoad(MemberLoad load) {
		if (isBound()) {
			this.commands.send((command) -> new Input.ReportLoad(command, load));
		}
	}

	private CompletableFuture<Void> submit(LongFunction<Input> command) {
		return submit(command, () -> {
		});
	}

	private CompletableFuture<Void> submit(LongFunction<Input> command, Runnable onSuccess) {
		return isBound() ? this.commands.submit(command, onSuccess)
				: CompletableFuture.failedFuture(new NotMemberException("This node has not started"));
	}

	private synchronized boolean isBound() {
		return this.bound != null;
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		return this.publisher.subscribe(listener);
	}

	/** Returns the classes of the listeners whose subscriptions are open. */
	public List<Class<?>> subscribed() {
		return this.publisher.subscribed();
	}

	@Override
	public Subscription observe(Consumer<? super ClusterEvent> observer) {
		return this.publisher.observe(observer);
	}

	/**
	 * Returns the present or last term in which this node may grant keys. Its times are
	 * those of {@link #now}.
	 * @return the term; null if there has been none
	 */
	public @Nullable KeyTerm keyTerm() {
		return this.authority.get().keyTerm();
	}

	/**
	 * Sets the listener for what this node reads at the witness, and for the ms that each
	 * request took. It must not block.
	 */
	public void onLeaseRead(ObjLongConsumer<DeputyLeaseStore.Reading> listener) {
		this.leases.onRead(listener);
	}

	public void setKeyDelay(KeyDelay delay) {
		this.keyDelay = delay;
	}

	/** Returns the time for which free keys wait from now on; null if none is known. */
	public @Nullable KeyDelay keyDelay() {
		KeyDelay delay = this.keyDelay;
		return (delay != null) ? delay.asOf(state().leader(), now()) : null;
	}

	/** See {@link Input.TokensUsed}. */
	public void onTokensUsed(long highest) {
		this.loop.offer(new Input.TokensUsed(highest));
	}

	/**
	 * Sets what is asked before the witness is released. The next leader need not wait if
	 * all keys are free.
	 * @param keysFree whether the last term has ended and has left no owner behind; may
	 * block briefly
	 */
	public void setKeysFree(BooleanSupplier keysFree) {
		this.leases.setKeysFree(keysFree);
	}

	/**
	 * Returns when the previous process at the address of this node had ended.
	 * @return a time of {@link #now}, which may be negative; meaningless before
	 * {@link #bind}
	 */
	public long startedAt() {
		return this.startedAt;
	}

	/**
	 * Suspends the node, as if its process was frozen: it handles nothing until
	 * {@link #resume}, and must not be closed before.
	 */
	public void suspend() {
		this.loop.suspend();
	}

	/** Ends the suspension. */
	public void resume() {
		this.loop.resume();
	}

	/**
	 * Stops without leaving: closes the transport, publishes that the node is in no
	 * cluster, and ends the threads. Idempotent.
	 */
	@Override
	public void close() {
		synchronized (this) {
			if (this.closed) {
				return;
			}
			this.closed = true;
			this.joinAwaitedUntil = 0;
		}
		boolean left = this.commands.hasLeft();
		this.watchdog.close();
		this.contactPoints.stop();
		this.loop.stop();
		this.authority.end();
		this.transport.close();
		if (state().clusterId() != null) {
			this.publisher.publishOutside(self(), List.of());
		}
		this.commands.onStopped();
		this.publisher.stop(LISTENERS_TIMEOUT_MS);
		awaitApplication(LISTENERS_TIMEOUT_MS + (left ? timeForListenersMs() : 0));
		this.timer.close();
		this.leases.awaitRelease(RELEASE_TIMEOUT_MS);
		this.contactPoints.awaitDeregistration();
		this.lateWrites.close();
	}

	/** Lets busy listeners finish at a shutdown, while they can still send messages. */
	public void awaitListeners() {
		long begin = now();
		try {
			this.publisher.listeners().awaitIdle(timeForListenersMs());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		this.listenersAwaitedMs = now() - begin;
	}

	private long timeForListenersMs() {
		return Math.max(0, this.settings.shutdownTimeout().toMillis() - this.listenersAwaitedMs);
	}

	/** Listeners and stages may use resources that the application closes next. */
	private void awaitApplication(long timeoutMs) {
		long deadline = now() + timeoutMs;
		try {
			this.publisher.listeners().awaitEnd(timeoutMs);
			this.results.close(deadline - now());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Stops the node after an error of the event loop. Runs on the event loop, which ends
	 * afterwards.
	 */
	private void onFailure(Throwable failure) {
		this.failed = true;
		this.watchdog.onWork();
		this.authority.end();
		this.contactPoints.stop();
		String message = "the member stopped after an internal error: " + failure;
		Loggers.MEMBERSHIP.error("The cluster membership has failed: {}. Restart the application to rejoin, and "
				+ "report a bug unless the cause is an OutOfMemoryError", message, failure);
		this.transport.close();
		this.publisher.publishTermination(new Output.Terminated(Output.Cause.FAILED, message, PreviousIncarnation.NONE),
				null);
		this.publisher.publishOutside(self(), List.of(message));
		this.commands.onStopped();
	}

	/**
	 * Returns the time of this node's clock.
	 * @return monotonic ms
	 */
	public long now() {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.origin);
	}

}
