package io.clusterboot.internal.splits;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.joining.SignsOfLife;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import io.clusterboot.internal.time.Lateness;
import io.clusterboot.internal.time.OutsiderTimes;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Passes what a node observes to {@link Outsiders}, and reports the result to the log,
 * the health indicator, the caches and the readiness. Thread-safe; no method blocks.
 * While no node is outside, the health takes no lock.
 */
public final class SplitWatch {

	private static final long LOOKUP_INTERVAL_MS = Pacing.REST.ms();

	/** Allows for the duration of a lookup. */
	private static final long LOOKUP_MS = PeerWait.PROBE.baseMs();

	private static final long REPORT_PAUSE_MS = Pacing.MEMORY.ms();

	/** For how long after a notice of {@link LateWrites} further writes are assumed. */
	private static final long LATE_WRITES_MS = Pacing.MEMORY.ms() / 2;

	private static final String SHARED = " is the address of this member and of another one";

	private static final int MAX_NAMED = 5;

	static final String LIGHTHOUSE_ROLE = "lighthouse";

	private static final long NO_VIEW = -1;

	private final OutsiderTimes times;

	private final Sources sources;

	private final Outsiders outsiders;

	private final Supplier<ClusterState> state;

	private final LongSupplier clock;

	private final Executor logging;

	private final Lateness lateness;

	private boolean running;

	private boolean looksUp;

	private long startedAt;

	private long lookupIntervalMs = LOOKUP_INTERVAL_MS;

	/** Until when the readiness waits for a lookup that succeeds. */
	private long awaitsLookupUntil = Validity.NEVER;

	/** When the last lookup has succeeded. */
	private long lookedUpAt = Validity.NEVER;

	private volatile boolean wasPrimary;

	/** The row of another running process that advertises the address of this one. */
	private @Nullable Entry rival;

	private long rivalLosses;

	private long lateWritesUntil;

	private long lastView;

	/** The view in which no node was outside, unless anything has happened since. */
	private volatile long wholeView = NO_VIEW;

	private long reportedAt = Validity.NEVER;

	private int reportedNodes;

	private int reportedSilent;

	public SplitWatch(Collection<NodeAddress> seeds, Supplier<ClusterState> state, LongSupplier clock) {
		this(seeds, state, clock, Runnable::run, new Timing(ClusterSettings.builder().build()));
	}

	/**
	 * Creates a watch.
	 * @param logging runs the tasks that write to the log, which may block
	 */
	public SplitWatch(Collection<NodeAddress> seeds, Supplier<ClusterState> state, LongSupplier clock, Executor logging,
			Timing timing) {
		this.sources = new Sources(seeds);
		this.outsiders = new Outsiders(this.sources);
		this.outsiders.setQuickJoin(this.lookupIntervalMs);
		this.logging = logging;
		this.lateness = timing.lateness();
		this.times = timing.outsiders();
		this.state = state;
		this.clock = clock;
	}

	public synchronized void start(boolean looksUp) {
		this.running = true;
		this.looksUp = looksUp;
		this.startedAt = this.clock.getAsLong();
		this.awaitsLookupUntil = looksUp ? this.startedAt + this.times.formationMs() : Validity.NEVER;
	}

	synchronized void stop() {
		this.running = false;
	}

	public synchronized void onEvent(ClusterEvent event) {
		if (event instanceof MemberRemovedEvent removal && (removal.previousStatus() == MemberStatus.LEAVING
				|| removal.previousStatus() == MemberStatus.EXITING)) {
			this.outsiders.onLeft(removal.member().address(), this.clock.getAsLong());
			this.wholeView = NO_VIEW;
		}
		if (!(event instanceof LoadChangedEvent) && event.state().view() != this.lastView) {
			this.lastView = event.state().view();
			update();
		}
	}

	synchronized void onAnswer(NodeAddress address, Response response) {
		this.outsiders.onAnswer(address, response, update());
		this.wholeView = NO_VIEW;
	}

	synchronized void onFailure(NodeAddress address, Input.CallFailed failure) {
		// A process that is later than its timeout learns nothing from that timeout.
		if (failure.reason() != Disconnect.UNREACHABLE || !isLate()) {
			Disconnect reason = (failure.reason() == Disconnect.MUTE && isLate()) ? Disconnect.SLOW : failure.reason();
			this.outsiders.onFailure(address, reason, failure.detail(), update());
			this.wholeView = NO_VIEW;
		}
	}

	/**
	 * Takes the result of a lookup.
	 * @param rows those of the other processes; null if they cannot be read
	 * @return the evidence for a node that looks for a group
	 */
	synchronized SignsOfLife onLookup(Collection<NodeAddress> listed, @Nullable List<Entry> rows, long startedAt,
			boolean complete) {
		// The failure of a late node may be its own.
		long failsSince = isLate() ? this.clock.getAsLong() : this.startedAt;
		this.awaitsLookupUntil = complete ? Validity.NEVER
				: Math.min(this.awaitsLookupUntil, failsSince + this.times.failingLookupMs());
		this.lookedUpAt = complete ? this.clock.getAsLong() : this.lookedUpAt;
		this.sources.onListed(listed);
		if (rows == null) {
			this.sources.onRowsUnreadable();
		}
		else {
			this.sources.onRows(rows, startedAt);
			// The last write of a predecessor may arrive shortly after this node has
			// started.
			Entry rival = rows.stream()
				.filter((row) -> row.valid() && row.address().equals(this.state.get().self().address())
						&& startedAt - row.age().toMillis() > this.startedAt + LeaseActivity.SILENCE_MS)
				.findFirst()
				.orElse(null);
			this.rivalLosses += (rival == null && this.rival != null) ? 1 : 0;
			this.rival = rival;
		}
		this.wholeView = NO_VIEW;
		return this.outsiders.signsOfLife(update());
	}

	/**
	 * Takes a reading of the lease, and returns its holder if that has just renewed it.
	 */
	synchronized void onLease(Reading lease) {
		long now = update();
		this.wholeView = NO_VIEW;
		this.outsiders.onLease(lease, now);
	}

	/** Returns whether no earlier notice still counts. */
	synchronized boolean onLateWrite(NodeAddress sender) {
		long now = this.clock.getAsLong();
		boolean first = now >= this.lateWritesUntil;
		this.lateWritesUntil = now + LATE_WRITES_MS;
		if (first) {
			Loggers.MEMBERSHIP.info(
					"A node may write after it has left: reported by {}. Listed caches are cleared "
							+ "once per max-staleness, until {} ms after the last report. To avoid that, evict in "
							+ "SmartLifecycle.stop() instead of @PreDestroy, and stop a process after it was drained",
					sender, LATE_WRITES_MS);
		}
		return first;
	}

	synchronized boolean isInside(NodeAddress address) {
		return this.outsiders.isInside(address);
	}

	synchronized boolean isWhole() {
		update();
		return this.outsiders.isWhole();
	}

	/**
	 * Returns whether no other node could run the jobs, locks or entities of this one.
	 */
	public boolean isAlone() {
		ClusterState state = this.state.get();
		return state.clusterId() != null && state.members()
			.stream()
			.allMatch((member) -> member.id().equals(state.self()) || member.isStandby()
					|| member.hasRole(LIGHTHOUSE_ROLE))
				&& isWhole();
	}

	synchronized long lookupIntervalMs() {
		return Math.max(this.lookupIntervalMs, Pacing.ROUND.among(this.state.get().members().size()));
	}

	/** Makes the node look up contact points often enough for a bound of staleness. */
	public synchronized void detectWithin(Duration bound) {
		this.lookupIntervalMs = Math.min(this.lookupIntervalMs, Math.max(1, bound.toSeconds() / 3) * 1000);
		// a third of the bound to notice a node, one for its join, and one for its
		// messages
		this.outsiders.setQuickJoin(this.lookupIntervalMs);
	}

	/** Returns for how long a node may have been running outside this group. */
	public Duration outsiderAge() {
		return outsiderAge(() -> Duration.ZERO, (member) -> false);
	}

	/**
	 * The same, but a new member counts until its first messages have arrived.
	 * @param lag how long ago the messages of all members had arrived. It is read after
	 * the clock, so that a pause in between proves no arrival
	 * @param publishes whether a member may have sent any
	 */
	public synchronized Duration outsiderAge(Supplier<Duration> lag, Predicate<Member> publishes) {
		long now = update();
		long asOf = (this.rival != null) ? this.startedAt : this.outsiders.wholeAsOf(now, now - lag.get().toMillis(),
				(id) -> this.state.get().member(id).filter(publishes).isPresent());
		return Duration.ofMillis(now - asOf + (this.looksUp ? lookupIntervalMs() + LOOKUP_MS : 0));
	}

	/**
	 * Returns a number that rises when a node outside this group has ended or joined, and
	 * for as long as one that has left may write.
	 */
	public synchronized long losses() {
		return this.outsiders.losses() + this.rivalLosses + Math.min(this.clock.getAsLong(), this.lateWritesUntil);
	}

	/** Returns why this node, if it does not serve yet, must not begin to. */
	public Optional<String> notReadyBecause() {
		return this.wasPrimary ? Optional.empty() : findUnmet();
	}

	private synchronized Optional<String> findUnmet() {
		long now = update();
		if (!this.running || this.wasPrimary) {
			return Optional.empty();
		}
		if (now < this.awaitsLookupUntil) {
			return Optional.of("The lookup of contact points has not finished");
		}
		List<String> unmet = new ArrayList<>(this.outsiders.unmet());
		NodeAddress self = this.state.get().self().address();
		if (this.sources.renewsRow(self, this.times)) {
			unmet.add(self + SHARED);
		}
		return unmet.isEmpty() ? Optional.empty()
				: Optional.of("This node is not ready until it has joined the running members: " + enumerate(unmet));
	}

	public List<Problem> problems() {
		return (this.state.get().view() == this.wholeView) ? List.of() : findProblems();
	}

	private synchronized List<Problem> findProblems() {
		update();
		return this.running ? describe().map((message) -> new Problem(Problem.Type.SPLIT, message)).stream().toList()
				: List.of();
	}

	private Optional<String> describe() {
		List<String> nodes = new ArrayList<>(this.outsiders.split());
		if (this.rival != null) {
			nodes.add(this.rival.address() + SHARED);
		}
		if (nodes.isEmpty()) {
			return Optional.empty();
		}
		if (this.rival == null && this.outsiders.onlySecretsDiffer()) {
			return Optional.of("A node with another secret is running: " + enumerate(nodes)
					+ ". Events and evictions do not pass between that node and this one. "
					+ "Give both the same clusterboot.security.secret and clusterboot.name");
		}
		return Optional.of("The cluster is split: " + enumerate(nodes)
				+ ". Events and evictions do not cross the split, and only one side has jobs, locks and entities. "
				+ advice());
	}

	private String advice() {
		String network = "Unless the other side has crashed, check the firewall for that port, clusterboot.host and the secret";
		return switch ((this.rival != null) ? AlarmRule.Cause.REFUSAL : this.outsiders.cause()) {
			case REFUSAL -> network;
			case SILENCE -> this.lateness.explainOr(network);
			case SLOWNESS ->
				this.lateness.explainOr("Check the log and the load of the other side, and any proxy in between");
		};
	}

	/** Returns the time. Caches call it often, so it does nothing while all is well. */
	private long update() {
		long now = this.clock.getAsLong();
		ClusterState state = this.state.get();
		if (this.running && state.view() != this.wholeView) {
			this.wasPrimary |= state.isPrimary();
			// Each lookup leads to calls, but to few at a time while nodes are slow.
			boolean awaitsCalls = isLate() || now - this.lookedUpAt < this.times.meetMs();
			this.outsiders.update(state, awaitsCalls, this.times, now);
			report(now);
			reportSilent();
			this.wholeView = (this.outsiders.isEmpty() && this.rival == null) ? state.view() : NO_VIEW;
		}
		return now;
	}

	private boolean isLate() {
		return this.lateness.recentMs() >= PeerWait.CALL.baseMs();
	}

	private void reportSilent() {
		List<String> silent = this.outsiders.silentListed();
		if (silent.size() > this.reportedSilent) {
			String advice = this.lateness.explainOr(
					"If the application runs there, check the firewall for that port, as its evictions do not arrive");
			this.logging.execute(() -> Loggers.MEMBERSHIP.warn("A contact point has never answered: {}. {}",
					enumerate(silent), advice));
		}
		this.reportedSilent = silent.size();
	}

	private void report(long now) {
		Optional<String> split = describe();
		int nodes = Math.min(this.outsiders.split().size(), MAX_NAMED);
		if (split.isPresent() && (now - this.reportedAt >= REPORT_PAUSE_MS || nodes > this.reportedNodes)) {
			this.reportedNodes = nodes;
			this.reportedAt = now;
			String readiness = (this.wasPrimary || this.outsiders.unmet().isEmpty()) ? ""
					: ". This node does not become ready meanwhile";
			this.logging.execute(() -> Loggers.MEMBERSHIP.warn("{}{}", split.get(), readiness));
		}
		else if (split.isEmpty() && this.reportedAt != Validity.NEVER) {
			this.reportedAt = Validity.NEVER;
			this.logging.execute(() -> Loggers.MEMBERSHIP
				.info("The split has ended: the other members have returned, or show no sign of life"));
		}
	}

	static String enumerate(Collection<?> nodes) {
		return nodes.stream().limit(MAX_NAMED).map(String::valueOf).collect(Collectors.joining("; "))
				+ ((nodes.size() > MAX_NAMED) ? "; and " + (nodes.size() - MAX_NAMED) + " more" : "");
	}

}
