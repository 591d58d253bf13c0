package io.clusterboot.internal.splits;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Voter;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.joining.Bootstrap;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.joining.SignsOfLife;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes may run outside the group of this node, and whether that is a
 * split. A node counts for the caches as soon as it <em>may</em> run. It causes an alarm
 * only when it runs and the two cannot meet. A node that starts, answers or accepts
 * connections is merely slow, until it has been outside for {@link #START_MS}.
 * <p>
 * A row is the best evidence, and counts until it expires. Nothing tells a crash from a
 * cut for any other node, so that counts for a limited time. An address that is only
 * listed is no evidence. Times are monotonic ms. Not thread-safe.
 */
final class Outsiders {

	/** Covers a lookup, the merge that follows, and the pause before a rejoin. */
	static final long MERGE_MS = 10_000;

	/** How long a start or a load explains that a node is outside. */
	static final long START_MS = 120_000;

	/** How long a node counts without a sign of life. */
	static final long DOUBT_MS = 300_000;

	/** The same for a listed address that is silent, as sources drop lost machines. */
	static final long LISTED_DOUBT_MS = 3_600_000;

	/** Less than the time between two renewals of a row. */
	private static final long SIGNS_SPAN_MS = 8000;

	/** More than the time between two renewals of a row. */
	private static final long RENEWED_MS = 13_000;

	/** Well within the 30 s for which a publisher retains its messages. */
	private static final long RETAINED_MS = 20_000;

	private final Map<NodeAddress, Outsider> outsiders = new TreeMap<>();

	/** The addresses that lead to a node that advertises another one. */
	private final Map<NodeAddress, NodeAddress> aliases = DatabaseProof.bounded();

	/** The members that have joined after this node. */
	private final Map<NodeId, Join> joins = new HashMap<>();

	private final Collection<NodeAddress> seeds;

	private Set<NodeAddress> inside = Set.of();

	private Collection<NodeAddress> listed = List.of();

	/** The addresses that were listed when this node started; null before a lookup. */
	private @Nullable Set<NodeAddress> listedAtStart;

	private Map<NodeAddress, Entry> rows = Map.of();

	private long readAt;

	private boolean readable;

	private LeaseActivity lease = new LeaseActivity();

	private @Nullable ClusterState state;

	private long quickJoinMs = 1000;

	private long losses;

	private boolean late;

	Outsiders(Collection<NodeAddress> seeds) {
		this.seeds = seeds;
	}

	/** Sets within which time a node may join without counting as a loss. */
	void setQuickJoin(long millis) {
		this.quickJoinMs = millis;
	}

	/** Sets whether this process is so late that it may have missed an answer. */
	void setLate(boolean late) {
		this.late = late;
	}

	void onListed(Collection<NodeAddress> addresses) {
		this.listed = addresses;
		if (this.listedAtStart == null && !addresses.isEmpty()) {
			this.listedAtStart = Set.copyOf(addresses);
		}
	}

	/** Takes the rows of the other processes, of which the latest is the first. */
	void onRows(List<Entry> entries, long readAt) {
		this.rows = new HashMap<>();
		entries.stream().filter(Entry::valid).forEach((entry) -> this.rows.putIfAbsent(entry.address(), entry));
		this.readAt = readAt;
		this.readable = true;
	}

	void onRowsUnreadable() {
		this.readable = false;
	}

	/**
	 * Takes a reading of the lease, and returns its holder if that has just renewed it.
	 */
	Optional<NodeAddress> onLease(Reading reading, long now) {
		Optional<NodeAddress> renewing = this.lease.onReading(reading, now);
		NodeAddress holder = this.lease.holder();
		if (holder != null && this.lease.changedAt() == now) {
			Outsider node = track(holder, now);
			// a first reading may show the last write of a member that has crashed
			node.onSign(renewing.isPresent() ? now : node.since);
		}
		return renewing;
	}

	void onLeft(NodeAddress member, long now) {
		track(member, now).restart(Origin.EXCUSED, now);
	}

	void onAnswer(NodeAddress address, Response response, long now) {
		if (response instanceof Response.Clustered clustered) {
			this.aliases.put(address, clustered.self().address());
		}
		Outsider node = track(resolve(address), now);
		if (node.origin == Origin.LOST && node.verdict != Verdict.SPLIT && node.returnedAt == Validity.NEVER) {
			node.returnedAt = now;
		}
		node.answer = classify(response);
		node.detail = "answers, but is not in this group";
		if (response instanceof Response.Rejected rejected) {
			node.detail = "is not accepted (" + rejected.message() + ")";
			if (Set.of(Rejection.SHUTTING_DOWN, Rejection.CLUSTER_NAME, Rejection.OTHER_DATABASE)
				.contains(rejected.reason())) {
				node.restart(Origin.EXCUSED, now);
				return;
			}
		}
		if (node.answer == Answer.STARTING || node.origin == Origin.EXCUSED) {
			node.restart(Origin.NEW, now);
		}
		node.onSign(now);
	}

	private Answer classify(Response response) {
		if (response instanceof Response.Rejected rejected) {
			return rejected.reason().isTemporary() ? Answer.NOT_YET : Answer.FOREIGN;
		}
		ClusterId own = (this.state != null) ? this.state.clusterId() : null;
		if (response instanceof Response.Clustered other && own != null && !own.equals(other.summary().clusterId())) {
			return Answer.FOREIGN;
		}
		return (response instanceof Response.Starting) ? Answer.STARTING : Answer.MEMBER;
	}

	void onFailure(NodeAddress address, Disconnect reason, String detail, long now) {
		Outsider node = track(resolve(address), now);
		node.detail = "does not answer (" + detail + ")";
		node.answer = switch (reason) {
			case OTHER_SECRET -> Answer.DISTRUSTS;
			case SLOW -> Answer.SLOW;
			case UNREACHABLE -> Answer.SILENT;
			// These may come from a sidecar in front of a process that does not run.
			case REFUSED, RESET, CLOSED, PROTOCOL, SECURITY -> Answer.REFUSES;
		};
		if (node.answer == Answer.DISTRUSTS && node.rowId == null) {
			if (node.origin == Origin.EXCUSED) {
				node.restart(Origin.NEW, now);
			}
			node.onSign(now);
		}
	}

	/** Applies the state and the time. Precedes each question. */
	void update(ClusterState state, long now) {
		ClusterState earlier = (this.state != null) ? this.state : state;
		this.state = state;
		if (state.isPrimary()) {
			this.lease = new LeaseActivity();
		}
		Set<NodeAddress> before = this.inside;
		NodeAddress self = state.self().address();
		this.inside = new HashSet<>(Set.of(self));
		state.members()
			.stream()
			.filter((member) -> member.reachable() && member.status() != MemberStatus.DOWN)
			.forEach((member) -> this.inside.add(member.address()));
		Set<NodeAddress> listed = new HashSet<>();
		// With two IP families, each node is also listed with an address that it does not
		// use.
		this.listed.stream()
			.filter((address) -> address.host().contains(":") == self.host().contains(":"))
			.forEach((address) -> listed.add(resolve(address)));
		Set<NodeAddress> voters = new HashSet<>();
		((state.clusterId() == null) ? this.seeds.stream() : state.group().missingVoters().stream().map(Voter::address))
			.forEach((voter) -> voters.add(resolve(voter)));
		state.expiredVoters().stream().map(Voter::address).filter(this.outsiders::containsKey).forEach(voters::add);
		Set<NodeAddress> named = new HashSet<>(listed);
		named.addAll(voters);
		named.addAll(this.rows.keySet());
		Optional.ofNullable(this.lease.holder()).ifPresent(named::add);
		before.stream()
			.filter((address) -> !this.inside.contains(address) && address.port() != 0)
			.forEach((address) -> {
				this.outsiders.putIfAbsent(address, new Outsider(Origin.LOST, now));
				track(address, now).lighthouse = earlier.member(address)
					.filter((member) -> member.hasRole(SplitWatch.LIGHTHOUSE_ROLE))
					.isPresent();
			});
		named.stream().filter((address) -> !this.inside.contains(address)).forEach((address) -> track(address, now));
		noteJoins(earlier, state, now);
		this.outsiders.forEach((address, node) -> {
			if (this.inside.contains(address) && node.unheard) {
				onJoined(state.member(address).map(Member::id).orElse(state.self()), node, now);
			}
		});
		this.outsiders.keySet().removeAll(this.inside);
		this.outsiders.forEach((address, node) -> {
			Optional.ofNullable(this.rows.get(address))
				.ifPresent((row) -> node.onRow(row.id(), this.readAt - row.age().toMillis(), now));
			node.wasNamed |= named.contains(address);
			node.voter = voters.contains(address);
			node.listed = listed.contains(address);
			Verdict verdict = judge(address, node, named.contains(address), state.isPrimary(), now);
			if (verdict == Verdict.ENDED && node.verdict != Verdict.ENDED && node.mayHaveRun(address)) {
				this.losses++;
			}
			node.outsideSince = (node.verdict == Verdict.ENDED) ? now : node.outsideSince;
			node.verdict = verdict;
			node.unheard = verdict != Verdict.ENDED
					&& (node.unheard || (state.clusterId() != null && state.member(address).isEmpty()));
		});
		this.outsiders.entrySet()
			.removeIf((entry) -> entry.getValue().verdict == Verdict.ENDED && !named.contains(entry.getKey())
					&& now - entry.getValue().since > MERGE_MS);
	}

	/** A node may start and join between two lookups, so that it is never tracked. */
	private void noteJoins(ClusterState earlier, ClusterState state, long now) {
		this.joins.keySet().removeIf((id) -> state.member(id).isEmpty());
		if (earlier.selfMember().isPresent()) {
			state.members()
				.stream()
				.filter((member) -> earlier.member(member.id()).isEmpty())
				.forEach((member) -> this.joins.put(member.id(), new Join(now, now)));
		}
	}

	/**
	 * Topics answer for the messages of a node only from its join on. The earlier ones
	 * still arrive after a quick join, or while a new node retains them, so the node only
	 * counts as outside until then.
	 */
	private void onJoined(NodeId id, Outsider node, long now) {
		long outsideMs = now - node.outsideSince;
		if (outsideMs >= ((node.origin == Origin.NEW) ? Math.max(RETAINED_MS, this.quickJoinMs) : this.quickJoinMs)) {
			this.losses++;
		}
		else {
			this.joins.put(id, new Join(node.outsideSince, now));
		}
	}

	private Verdict judge(NodeAddress address, Outsider node, boolean named, boolean primary, long now) {
		boolean silent = node.answer == Answer.SILENT;
		boolean recent = now - Math.max(node.since, node.lastSign) < ((node.listed && silent && !this.readable)
				? LISTED_DOUBT_MS : DOUBT_MS);
		if (node.origin == Origin.EXCUSED) {
			// Its successor may have started behind a closed port.
			return (named && silent && recent && node.rowId == null && now - node.since > MERGE_MS) ? Verdict.POSSIBLE
					: Verdict.ENDED;
		}
		if (!named) {
			// A former member for which there is no source.
			return (node.origin == Origin.LOST && !node.wasNamed && recent && !address.isLoopback()) ? Verdict.POSSIBLE
					: Verdict.ENDED;
		}
		if (node.isOnlyListed()) {
			// It may have been cut off before this node started, and still serve.
			boolean older = this.listedAtStart != null && this.listedAtStart.contains(address);
			return (older && silent && recent) ? Verdict.POSSIBLE : Verdict.ENDED;
		}
		boolean byRow = node.rowId != null && this.readable;
		boolean runs = byRow ? this.rows
			.containsKey(address) || (now - node.lastSign < MERGE_MS && node.answer.answers()) : recent
					&& !(node.answer == Answer.REFUSES && address.isLoopback() && !address.equals(this.lease.holder()));
		if (!runs) {
			return Verdict.ENDED;
		}
		boolean proven = node.lastSign > node.since && node.lastSign - node.firstSign >= SIGNS_SPAN_MS;
		if ((!proven && hasCrashed(node, primary, now)) || node.returnedAt > now - MERGE_MS) {
			return Verdict.POSSIBLE;
		}
		boolean overdue = node.verdict != Verdict.ENDED
				&& now - Math.max(node.outsideSince, node.excusedUntil) >= START_MS;
		boolean lost = node.origin == Origin.LOST && !byRow;
		boolean apart = node.answer.keepsApart() ? proven || lost : lost && node.answer == Answer.NONE && !this.late;
		return (overdue || (apart && now - node.since >= MERGE_MS)) ? Verdict.SPLIT : Verdict.POSSIBLE;
	}

	/** Whether a crash is the likely reason why a member shows no sign of life. */
	private boolean hasCrashed(Outsider node, boolean primary, long now) {
		if (node.origin != Origin.LOST) {
			return false;
		}
		if (node.rowId != null) {
			// One failed lookup does not outweigh the last one, nor a row that has
			// stopped.
			return now - this.readAt < MERGE_MS || this.readAt - node.lastSign > RENEWED_MS;
		}
		// If a firewall refuses in its name, the side without a leader raises the alarm.
		return primary && (!node.voter || node.lighthouse) && node.answer == Answer.REFUSES;
	}

	private Outsider track(NodeAddress address, long now) {
		return this.outsiders.computeIfAbsent(address, (key) -> new Outsider(Origin.NEW, now));
	}

	private NodeAddress resolve(NodeAddress address) {
		return this.aliases.getOrDefault(address, address);
	}

	boolean isInside(NodeAddress address) {
		return this.inside.contains(resolve(address));
	}

	/** Returns the last time at which no node was known that may still run outside. */
	long wholeAsOf(long now) {
		return this.outsiders.values()
			.stream()
			.filter((node) -> node.verdict != Verdict.ENDED)
			.mapToLong((node) -> node.outsideSince)
			.reduce(now, Math::min);
	}

	/**
	 * The same, but a new member counts as outside until its first messages have arrived.
	 * No time is sure to suffice for that, because a process that starts is busy.
	 * @param receivedAsOf the time as of which the messages of all members have arrived
	 * @param publishes whether a member may have sent any
	 */
	long wholeAsOf(long now, long receivedAsOf, Predicate<NodeId> publishes) {
		return this.joins.keySet()
			.stream()
			.filter(publishes)
			.map(this.joins::get)
			.filter((join) -> join.at() >= receivedAsOf)
			.mapToLong(Join::outsideSince)
			.reduce(wholeAsOf(now), Math::min);
	}

	/** Returns whether no address is tracked, so that time changes nothing. */
	boolean isEmpty() {
		return this.outsiders.isEmpty();
	}

	/** Returns whether no node is known that may run outside. */
	boolean isWhole() {
		return this.outsiders.values().stream().allMatch((node) -> node.verdict == Verdict.ENDED);
	}

	/** Returns how many nodes no longer count, although their messages may be missing. */
	long losses() {
		return this.losses;
	}

	/** Describes the nodes that make a split. */
	List<String> split() {
		return describe((address, node) -> node.verdict == Verdict.SPLIT);
	}

	/**
	 * Returns whether a node of a split has never been here, and renews its row although
	 * its address is not on loopback, or nothing listens there.
	 */
	boolean splitsAcrossMachines() {
		return !describe((address, node) -> node.verdict == Verdict.SPLIT && node.origin == Origin.NEW
				&& renewsRow(address) && (!address.isLoopback() || node.answer == Answer.REFUSES))
			.isEmpty();
	}

	/** Returns the strongest evidence against the nodes that make a split. */
	Cause cause() {
		List<Answer> answers = this.outsiders.values()
			.stream()
			.filter((node) -> node.verdict == Verdict.SPLIT)
			.map((node) -> (node.answer == Answer.NONE && node.origin == Origin.LOST) ? Answer.SILENT : node.answer)
			.filter(Answer::keepsApart)
			.toList();
		if (answers.isEmpty()) {
			return Cause.SLOWNESS;
		}
		return answers.stream().allMatch(Answer.SILENT::equals) ? Cause.SILENCE : Cause.REFUSAL;
	}

	/**
	 * Describes the listed addresses that have long been silent, and have never answered.
	 * Unless rows would show it, a node may run there behind a closed port.
	 */
	List<String> silentListed(long now) {
		return describe((address, node) -> node.listed && node.isOnlyListed() && node.answer == Answer.SILENT
				&& !this.readable && now - node.since >= START_MS);
	}

	/** Describes the nodes that seem to run, and that a new node has to meet. */
	List<String> unmet(long now) {
		return describe((address, node) -> {
			boolean writes = address.equals(this.lease.holder()) || renewsRow(address);
			return node.verdict != Verdict.ENDED && switch (node.answer) {
				case STARTING -> false;
				case DISTRUSTS -> writes || !this.rows.containsKey(address);
				case NONE -> writes || now - node.since < Bootstrap.CALL_TIMEOUT_MS;
				case MEMBER, NOT_YET, SLOW, FOREIGN, SILENT, REFUSES -> writes;
			};
		});
	}

	/** Returns the nodes that a starting node waits for, instead of forming a group. */
	SignsOfLife signsOfLife(long now) {
		return new SignsOfLife(
				this.lease.runningMembers(now).stream().filter((member) -> !this.inside.contains(member)).toList(),
				this.outsiders.entrySet()
					.stream()
					.filter((entry) -> entry.getValue().origin != Origin.EXCUSED
							&& isWorthWaitingFor(entry.getKey(), entry.getValue().answer))
					.map(Map.Entry::getKey)
					.collect(Collectors.toSet()));
	}

	/**
	 * A connection is also accepted for a frozen process, and a row outlasts a crash. So
	 * neither counts if the rows or the lease show such an end.
	 */
	private boolean isWorthWaitingFor(NodeAddress address, Answer answer) {
		Entry row = this.rows.get(address);
		return switch (answer) {
			case STARTING, MEMBER -> true;
			case SLOW -> this.readable ? renewsRow(address) : !this.lease.names(address);
			case NONE, NOT_YET, SILENT ->
				row != null && renewsRow(address) && !this.lease.wasValidAt(this.readAt - row.age().toMillis());
			case FOREIGN, DISTRUSTS, REFUSES -> false;
		};
	}

	boolean renewsRow(NodeAddress address) {
		Entry row = this.rows.get(address);
		return row != null && row.age().toMillis() < RENEWED_MS;
	}

	private List<String> describe(BiPredicate<NodeAddress, Outsider> filter) {
		return this.outsiders.entrySet()
			.stream()
			.filter((entry) -> filter.test(entry.getKey(), entry.getValue()))
			.map((entry) -> entry.getKey() + " " + entry.getValue().detail)
			.toList();
	}

	/** Why the nodes of a split do not meet. */
	enum Cause {

		/** They may only be slow. */
		SLOWNESS,

		/** Connections time out. */
		SILENCE,

		/** Connections or requests are refused. */
		REFUSAL

	}

	private enum Verdict {

		ENDED, POSSIBLE, SPLIT

	}

	private enum Origin {

		/** It has not been in this group. */
		NEW,

		/** It has been in this group, and has not left. */
		LOST,

		/** It has left, or belongs to another cluster. */
		EXCUSED

	}

	/** The result of the last call. */
	private enum Answer {

		/** It has not been called. */
		NONE,

		/** It looks for a group. */
		STARTING,

		/** It is a member of this cluster, or of one that this node is about to join. */
		MEMBER,

		/** It rejects this node for a reason that passes. */
		NOT_YET,

		/** It accepts connections, but does not answer in time. */
		SLOW,

		/** It is a member of another cluster, or rejects this node permanently. */
		FOREIGN,

		/** It has another secret. */
		DISTRUSTS,

		/** Connections are refused or broken. */
		REFUSES,

		/** Connections time out. */
		SILENT;

		boolean answers() {
			return this == MEMBER || this == NOT_YET || this == FOREIGN;
		}

		/** Whether waiting alone does not bring the two nodes together. */
		boolean keepsApart() {
			return this == FOREIGN || this == DISTRUSTS || this == REFUSES || this == SILENT;
		}

	}

	/** What is known about an address. */
	private static final class Outsider {

		private Origin origin;

		/** Since when the origin holds. */
		private long since;

		private long outsideSince;

		private long excusedUntil = Validity.NEVER;

		/**
		 * The first answer after its loss. It may have restarted, and needs time to
		 * merge.
		 */
		private long returnedAt = Validity.NEVER;

		private long firstSign = Long.MAX_VALUE;

		private long lastSign = Validity.NEVER;

		private @Nullable String rowId;

		private boolean wasNamed;

		private boolean listed;

		private boolean voter;

		private boolean lighthouse;

		/** Whether it may have run while this node was a member, and it was not. */
		private boolean unheard;

		private Answer answer = Answer.NONE;

		private String detail = "has not answered";

		private Verdict verdict = Verdict.ENDED;

		Outsider(Origin origin, long now) {
			this.origin = origin;
			this.since = now;
		}

		void restart(Origin origin, long now) {
			this.excusedUntil = (this.origin == Origin.EXCUSED) ? now : this.excusedUntil;
			this.origin = origin;
			this.since = now;
			this.firstSign = Long.MAX_VALUE;
		}

		void onRow(String id, long writtenAt, long now) {
			boolean otherProcess = (this.rowId != null) ? !this.rowId.equals(id) : writtenAt > this.since;
			if (otherProcess || (this.origin == Origin.EXCUSED && writtenAt > this.since + MERGE_MS)) {
				restart(Origin.NEW, now);
			}
			this.rowId = id;
			onSign(writtenAt);
		}

		void onSign(long at) {
			this.firstSign = Math.min(this.firstSign, at);
			this.lastSign = Math.max(this.lastSign, at);
		}

		/** Whether nothing shows that a node has ever run at the address. */
		boolean isOnlyListed() {
			return this.origin == Origin.NEW && this.lastSign == Validity.NEVER && !this.voter;
		}

		boolean mayHaveRun(NodeAddress address) {
			return this.lastSign != Validity.NEVER || !address.isLoopback();
		}

	}

	private record Join(long outsideSince, long at) {
	}

}
