package io.clusterboot.internal.runtime;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.Voter;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.joining.Bootstrap;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.runtime.ContactPointRegistry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes may run outside the group of this node, and whether that is a
 * split. A node counts for the caches as soon as it <em>may</em> run. It causes an alarm
 * only when a start or a stop no longer explains it.
 * <p>
 * A row is the best evidence, and counts until it expires. Nothing tells a crash from a
 * cut for any other node, so that counts for a limited time. Times are monotonic ms. Not
 * thread-safe.
 */
final class Outsiders {

	/** Covers a lookup, the merge that follows, and the pause before a rejoin. */
	static final long MERGE_MS = 10_000;

	/** How long an address may be listed before its application listens. */
	static final long START_MS = 120_000;

	/** How long a node counts without a sign of life. */
	static final long DOUBT_MS = 300_000;

	/** The same for a listed address that is silent, as sources drop lost machines. */
	static final long LISTED_DOUBT_MS = 3_600_000;

	/** Less than the time between two renewals of a row. */
	private static final long SIGNS_SPAN_MS = 8000;

	/** More than the time between two renewals of a row. */
	private static final long RENEWED_MS = 13_000;

	private final Map<NodeAddress, Outsider> outsiders = new TreeMap<>();

	/** The addresses that lead to a node that advertises another one. */
	private final Map<NodeAddress, NodeAddress> aliases = DatabaseProof.bounded();

	private final Collection<NodeAddress> seeds;

	private Set<NodeAddress> inside = Set.of();

	private Collection<NodeAddress> listed = List.of();

	private Map<NodeAddress, Entry> rows = Map.of();

	private long readAt;

	private boolean readable;

	private @Nullable NodeAddress leaseHolder;

	private long losses;

	Outsiders(Collection<NodeAddress> seeds) {
		this.seeds = seeds;
	}

	void onListed(Collection<NodeAddress> addresses) {
		this.listed = addresses;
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

	/** Takes the node that renews the lease; null if there is none. */
	void onLeaseHolder(@Nullable NodeAddress holder, long renewedAt) {
		this.leaseHolder = holder;
		if (holder != null) {
			track(holder, renewedAt).onSign(renewedAt);
		}
	}

	void onLeft(NodeAddress member, long now) {
		track(member, now).restart(Origin.EXCUSED, now);
	}

	void onAnswer(NodeAddress address, Response response, long now) {
		if (response instanceof Response.Clustered clustered) {
			this.aliases.put(address, clustered.self().address());
		}
		Outsider node = track(resolve(address), now);
		node.answer = (response instanceof Response.Starting) ? Answer.STARTING : Answer.RUNNING;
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

	void onFailure(NodeAddress address, Disconnect reason, String detail, long now) {
		Outsider node = track(resolve(address), now);
		node.detail = "does not answer (" + detail + ")";
		node.answer = switch (reason) {
			case OTHER_SECRET -> Answer.DISTRUSTS;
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
		Set<NodeAddress> named = new HashSet<>(listed);
		((state.clusterId() == null) ? this.seeds.stream() : state.group().missingVoters().stream().map(Voter::address))
			.forEach((voter) -> named.add(resolve(voter)));
		state.expiredVoters().stream().map(Voter::address).filter(this.outsiders::containsKey).forEach(named::add);
		named.addAll(this.rows.keySet());
		Optional.ofNullable(this.leaseHolder).ifPresent(named::add);
		before.stream()
			.filter((address) -> !this.inside.contains(address) && address.port() != 0)
			.forEach((address) -> this.outsiders.putIfAbsent(address, new Outsider(Origin.LOST, now)));
		named.stream().filter((address) -> !this.inside.contains(address)).forEach((address) -> track(address, now));
		// Topics answer for the messages of a node only from its join on.
		this.losses += this.outsiders.entrySet()
			.stream()
			.filter((entry) -> this.inside.contains(entry.getKey()) && entry.getValue().unheard)
			.count();
		this.outsiders.keySet().removeAll(this.inside);
		this.outsiders.forEach((address, node) -> {
			Optional.ofNullable(this.rows.get(address))
				.ifPresent((row) -> node.onRow(row.id(), this.readAt - row.age().toMillis(), now));
			node.wasNamed |= named.contains(address);
			Verdict verdict = judge(address, node, named.contains(address), listed.contains(address), now);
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

	private Verdict judge(NodeAddress address, Outsider node, boolean named, boolean listed, long now) {
		boolean silent = node.answer == Answer.SILENT;
		boolean recent = now - Math.max(node.since, node.lastSign) < ((listed && silent && !this.readable)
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
		boolean byRow = node.rowId != null && this.readable;
		boolean runs = byRow ? this.rows
			.containsKey(address) || (now - node.lastSign < MERGE_MS && node.answer == Answer.RUNNING) : recent
					&& !(node.answer == Answer.REFUSES && address.isLoopback() && !address.equals(this.leaseHolder));
		if (!runs) {
			return Verdict.ENDED;
		}
		boolean proven = node.lastSign > node.since && node.lastSign - node.firstSign >= SIGNS_SPAN_MS;
		boolean overdue = node.verdict != Verdict.ENDED
				&& now - Math.max(node.outsideSince, node.excusedUntil) >= START_MS;
		return (overdue || (now - node.since >= MERGE_MS && (proven || (node.origin == Origin.LOST && !byRow))))
				? Verdict.SPLIT : Verdict.POSSIBLE;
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
			.min()
			.orElse(now);
	}

	/** Returns how many nodes no longer count, although their messages may be missing. */
	long losses() {
		return this.losses;
	}

	/** Describes the nodes that make a split. */
	List<String> split() {
		return describe((address, node) -> node.verdict == Verdict.SPLIT);
	}

	/** Describes the nodes that seem to run, and that a new node has to meet. */
	List<String> unmet(long now) {
		return describe((address, node) -> {
			boolean writes = address.equals(this.leaseHolder) || renewsRow(address);
			return node.verdict != Verdict.ENDED && switch (node.answer) {
				case STARTING -> false;
				case DISTRUSTS -> writes || !this.rows.containsKey(address);
				case NONE -> writes || now - node.since < Bootstrap.CALL_TIMEOUT_MS;
				case RUNNING, SILENT, REFUSES -> writes;
			};
		});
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

	private enum Answer {

		NONE, STARTING, RUNNING, DISTRUSTS, REFUSES, SILENT

	}

	/** What is known about an address. */
	private static final class Outsider {

		private Origin origin;

		/** Since when the origin holds. */
		private long since;

		private long outsideSince;

		private long excusedUntil = Validity.NEVER;

		private long firstSign = Long.MAX_VALUE;

		private long lastSign = Validity.NEVER;

		private @Nullable String rowId;

		private boolean wasNamed;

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

		boolean mayHaveRun(NodeAddress address) {
			return this.lastSign != Validity.NEVER || !address.isLoopback();
		}

	}

}
