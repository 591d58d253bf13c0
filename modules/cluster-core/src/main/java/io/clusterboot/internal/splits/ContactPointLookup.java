package io.clusterboot.internal.splits;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.ContactPointProvider;
import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.LeaseStore;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.health.VitalTimer;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.joining.LoopbackSeeds;
import io.clusterboot.internal.joining.SignsOfLife;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the contact points of a node on a dedicated thread. A node needs them to join,
 * and its group needs them to find other groups. Each member looks them up, because each
 * must know of a split. It also keeps its entry in a {@link ContactPointRegistry}.
 * <p>
 * The thread sleeps until a lookup or a renewal is due, or the members change. While they
 * do not, followers leave the sources other than the registry to the leader: a new
 * address there is no evidence of a node, and the list grows with the cluster.
 */
public final class ContactPointLookup {

	/** The pause of a node that has no leader, or whose last attempt has failed. */
	private static final long INTERVAL_MS = Pacing.ROUND.ms();

	/** How often a follower asks the other sources while the members do not change. */
	private static final long CALM_INTERVAL_MS = Pacing.MEMORY.ms();

	private static final long DEREGISTRATION_TIMEOUT_MS = 2000;

	private final Notices notices = new Notices();

	private final List<ContactPointProvider> providers;

	private final @Nullable ContactPointRegistry database;

	/** The witness, if it is the only voter of nodes that look for each other. */
	private final @Nullable DeputyLeaseStore witness;

	private final Supplier<ClusterState> state;

	/** Adds to the metadata of this member. The next tick repeats it if it fails. */
	private final Consumer<Map<String, String>> metadata;

	private final DatabaseGate gate;

	private final SplitWatch split;

	private final Consumer<Input> inputs;

	private final LongSupplier clock;

	private final VitalTimer timer = new VitalTimer("cluster-contact-points");

	private @Nullable Future<?> ticks;

	private volatile boolean stopped;

	/** Whether the members have changed since the last tick. */
	private final AtomicBoolean changed = new AtomicBoolean();

	private final Semaphore wakeUps = new Semaphore(0);

	private long listedAt = Validity.NEVER;

	/** What each source has listed last. A failure says nothing about the nodes. */
	private final Map<ContactPointProvider, Collection<NodeAddress>> listed = new HashMap<>();

	private long lookedUpAt = Validity.NEVER;

	private boolean registered = true;

	public ContactPointLookup(ClusterSettings settings, @Nullable ContactPointRegistry database,
			@Nullable LeaseStore leases, Supplier<ClusterState> state, Consumer<Map<String, String>> metadata,
			Consumer<Input> inputs, DatabaseGate gate, SplitWatch split, LongSupplier clock) {
		this.providers = settings.contactPoints();
		this.database = database;
		this.witness = (settings.quorum().mode() == QuorumMode.WITNESS && settings.groupSettings().seedNodes().isEmpty()
				&& leases instanceof DeputyLeaseStore store) ? store : null;
		this.state = state;
		this.metadata = metadata;
		this.inputs = inputs;
		this.gate = gate;
		this.split = split;
		this.clock = clock;
	}

	/**
	 * Returns the registry among the contact points, or else that of the witness.
	 * Replicas that do not look for each other need none.
	 */
	public static @Nullable ContactPointRegistry database(ClusterSettings settings,
			ContactPointRegistry.@Nullable OfWitness witness) {
		for (ContactPointProvider provider : settings.contactPoints()) {
			if (provider instanceof ContactPointRegistry registry) {
				return registry;
			}
		}
		boolean alone = settings.contactPoints().isEmpty() && settings.groupSettings().seedNodes().isEmpty()
				&& !LoopbackSeeds.areReplacedByWitness(settings);
		return (witness != null && settings.quorum().mode() == QuorumMode.WITNESS && !alone) ? witness.create() : null;
	}

	/** Lets a watchdog report the death of the thread. */
	public void reportTo(Watchdog watchdog) {
		this.timer.reportTo(watchdog);
	}

	/** Starts with the address that the node has bound. */
	public synchronized void start(String cluster, NodeAddress self) {
		if (this.timer.isShutdown()) {
			return;
		}
		boolean looksUp = !this.providers.isEmpty() || this.database != null;
		this.split.start(looksUp);
		if (looksUp) {
			this.ticks = this.timer.submit(() -> run(cluster, self));
		}
	}

	/** Returns whether the event makes the next tick due within a second. */
	public boolean onEvent(ClusterEvent event) {
		boolean relevant = !(event instanceof LoadChangedEvent || event instanceof MetadataChangedEvent);
		if (relevant && !this.changed.getAndSet(true)) {
			this.wakeUps.release();
		}
		return relevant;
	}

	/** Interrupts the lookup, and begins to remove the entries of this node. */
	public synchronized void stop() {
		this.split.stop();
		// in case that a source swallows the interrupt
		this.stopped = true;
		this.wakeUps.release();
		if (this.ticks != null && !this.timer.isShutdown()) {
			this.ticks.cancel(true);
			if (this.database != null) {
				this.timer.execute(this.database::deregister);
			}
		}
		this.timer.shutdown();
	}

	/** Waits briefly after {@link #stop}. An entry that remains expires. */
	public void awaitDeregistration() {
		try {
			if (this.database != null
					&& !this.timer.awaitTermination(DEREGISTRATION_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
				Loggers.NETWORK.debug("This node stops before it has been removed from {}", this.database);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void run(String cluster, NodeAddress self) {
		while (!this.stopped) {
			try {
				sleep(tick(cluster, self));
			}
			catch (InterruptedException ex) {
				Loggers.NETWORK.trace("The lookup of contact points was interrupted", ex);
			}
		}
	}

	/** Changes end the sleep, but cause no more than one tick in each interval. */
	private void sleep(long millis) throws InterruptedException {
		// a source may have left the flag set
		Thread.interrupted();
		long earliest = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(millis, INTERVAL_MS));
		if (this.wakeUps.tryAcquire(millis, TimeUnit.MILLISECONDS) && !this.stopped) {
			TimeUnit.NANOSECONDS.sleep(earliest - System.nanoTime());
		}
	}

	/** Does what is due, and returns the ms until the next tick. */
	public long tick(String cluster, NodeAddress self) {
		if (this.changed.getAndSet(false)) {
			this.listedAt = Validity.NEVER;
		}
		List<String> problems = new ArrayList<>();
		ClusterState state = this.state.get();
		boolean member = state.clusterId() != null;
		if (this.database != null) {
			register(this.database, cluster, self, problems);
		}
		if (this.witness != null && problems.isEmpty() && !state.isPrimary()) {
			readLease(this.witness, cluster);
		}
		// Measured on the clock, because a registry that is away may block each tick.
		long now = this.clock.getAsLong();
		if (!member || now >= nextLookup(state)) {
			this.lookedUpAt = now;
			this.inputs.accept(lookUp(state, problems));
		}
		// a node that is not a member reports the problems as the reason
		if (member && !problems.isEmpty() && !this.timer.isShutdown()) {
			this.notices.warn("network.contact-points", "The lookup of contact points failed: "
					+ String.join("; ", problems) + ". New nodes may not find the cluster. "
					+ "Restore that source or, if it works, check clusterboot.contact-points and the permissions");
		}
		if (!state.isPrimary() || !this.registered || !problems.isEmpty()) {
			return INTERVAL_MS;
		}
		long untilRenewal = (this.database != null) ? this.database.untilRenewal().toMillis() : Long.MAX_VALUE;
		return 1 + Math.max(0, Math.min(untilRenewal, nextLookup(state) - this.clock.getAsLong()));
	}

	private long nextLookup(ClusterState state) {
		long next = this.lookedUpAt + this.split.lookupIntervalMs();
		return (this.database == null && mayKeepList(state)) ? Math.max(next, this.listedAt + CALM_INTERVAL_MS) : next;
	}

	private boolean mayKeepList(ClusterState state) {
		return state.isPrimary() && !state.self().equals(state.leader()) && this.split.isWhole();
	}

	private void register(ContactPointRegistry database, String cluster, NodeAddress self, List<String> problems) {
		try {
			database.register(cluster, self);
			this.registered = true;
			if (this.state.get()
				.selfMember()
				.filter((own) -> !own.metadata().containsKey(DatabaseGate.FLAG))
				.isPresent()) {
				this.metadata.accept(Map.of(DatabaseGate.FLAG, database.id()));
			}
		}
		catch (Throwable ex) {
			onDatabaseFailure(database, ex, problems);
		}
		this.gate.onRegistration(this.registered);
	}

	private void onDatabaseFailure(ContactPointRegistry database, Throwable failure, List<String> problems) {
		if (this.providers.contains(database)) {
			problems.add(problem(database, failure));
		}
		else if (this.registered && !this.timer.isShutdown()) {
			Loggers.MEMBERSHIP.warn(
					"This node cannot prove which database it uses: {}. Meanwhile, it meets only nodes that it knows, or that cannot either. "
							+ "Check the database and its table clusterboot_node",
					problem(database, failure));
		}
		this.registered = false;
	}

	private void readLease(DeputyLeaseStore witness, String cluster) {
		try {
			if (witness.supportsDeputies()) {
				witness.read(cluster).ifPresent(this.split::onLease);
			}
		}
		catch (Throwable ex) {
			// The election reports a witness that is away.
			Loggers.MEMBERSHIP.debug("The holder of the lease is unknown", ex);
		}
	}

	private Input.ContactPointsFound lookUp(ClusterState state, List<String> problems) {
		Set<NodeAddress> addresses = new TreeSet<>();
		List<Entry> rows = (this.database != null && this.registered)
				? readRows(this.database, state, addresses, problems) : null;
		if (this.database != null && rows == null) {
			// only a query tells a slow member from one that is cut off
			state.unreachable().forEach((lost) -> addresses.add(lost.member().address()));
		}
		if (!mayKeepList(state) || this.lookedUpAt - this.listedAt >= CALM_INTERVAL_MS) {
			list(addresses, problems);
			this.listedAt = problems.isEmpty() ? this.lookedUpAt : Validity.NEVER;
		}
		SignsOfLife signs = this.split.onLookup(this.listed.values().stream().flatMap(Collection::stream).toList(),
				rows, this.lookedUpAt, problems.isEmpty());
		if (state.isPrimary() && !state.self().equals(state.leader())) {
			// It suffices that the leader checks the other addresses of members again.
			addresses.removeIf(this.split::isInside);
		}
		return new Input.ContactPointsFound(List.copyOf(addresses), problems, signs);
	}

	private void list(Set<NodeAddress> addresses, List<String> problems) {
		for (ContactPointProvider provider : this.providers) {
			if (provider instanceof ContactPointRegistry) {
				continue;
			}
			try {
				Collection<NodeAddress> found = List.copyOf(provider.findContactPoints());
				this.listed.put(provider, found);
				addresses.addAll(found);
				if (found.isEmpty()) {
					problems.add(provider + ": no member found");
				}
			}
			catch (Throwable ex) {
				problems.add(problem(provider, ex));
			}
		}
	}

	/** Returns null if rows of running nodes may be missing. */
	private @Nullable List<Entry> readRows(ContactPointRegistry database, ClusterState state,
			Set<NodeAddress> addresses, List<String> problems) {
		boolean source = this.providers.contains(database);
		if (source && state.clusterId() == null && database.isRecovering()) {
			problems.add(database + ": available again, waiting for running members to register");
			return null;
		}
		try {
			Collection<NodeAddress> found = database.findContactPoints();
			addresses
				.addAll(source ? found : database.entries().stream().filter(Entry::valid).map(Entry::address).toList());
			this.gate.onEntries(database.entries(), database.isRecovering() ? List.of() : state.members());
			return database.isRecovering() ? null : database.entries();
		}
		catch (Throwable ex) {
			onDatabaseFailure(database, ex, problems);
			return null;
		}
	}

	/** Also takes errors of the application, which would end all further lookups. */
	private static String problem(ContactPointProvider provider, Throwable failure) {
		Loggers.NETWORK.debug("The lookup of {} failed", provider, failure);
		return provider + ": " + Printable.clause(Objects.requireNonNullElse(failure.getMessage(), failure));
	}

}
