package io.clusterboot.internal.suspension;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Suspension;
import io.clusterboot.internal.time.LeaseTimes;
import org.jspecify.annotations.Nullable;

/**
 * The copy that one member has of all suspensions, and what it has yet to tell the other
 * members and the store. A pure state machine. Times are ms since 1970.
 * <ul>
 * <li>A member tells what it writes to each reachable member, and to the store.
 * <li>It tells all that it knows to each member that joins or becomes reachable.
 * <li>It reads the store at its start, and whenever the leader changes or a member is
 * removed, and then writes what the store lacks.
 * <li>A member may have missed a suspension, so it {@linkplain #ask asks} the others
 * before it starts the work.
 * </ul>
 */
public final class SuspensionProtocol {

	/**
	 * A lock outlasts a failure of its holder by more than this. A suspension under a
	 * lock that ends sooner is therefore told only if its member {@linkplain #leave
	 * leaves}, and a job that runs every second causes no traffic.
	 */
	public static final long SHORT_MS = 5000;

	/** Limits the memory to about 14 MB. */
	static final int CAPACITY = 100_000;

	/** For so long, a member that was cut off may return with a former suspension. */
	private static final long RETENTION_MS = Duration.ofDays(7).toMillis();

	private static final long PRUNING_MS = 10_000;

	/** Limits a request to about 32 KB. */
	private static final int BATCH = 400;

	/** No key begins with this. */
	private static final String NO_KEY = "~";

	private final NavigableMap<String, Suspension> suspensions = new TreeMap<>();

	private final Map<NodeId, Peer> peers = new TreeMap<>();

	private final Set<NodeId> unsupported = new HashSet<>();

	/** The keys that the store lacks, each with the number of its first change. */
	private final Map<String, Long> unsaved = new LinkedHashMap<>();

	private Set<NodeId> members = Set.of();

	private @Nullable NodeId leader;

	/** The number of the last change or question. */
	private long number;

	private long prunedAt;

	/** When a member last became unreachable. */
	private long lostAt = Long.MIN_VALUE;

	private boolean hasStore;

	private boolean readDue;

	/** Whether this member has read the store, or has all from a member that has. */
	private boolean complete;

	private boolean leaving;

	public void useStore() {
		this.hasStore = true;
		this.readDue = true;
	}

	public void onState(ClusterState state, long now) {
		Set<NodeId> members = new HashSet<>();
		Set<NodeId> reachable = new HashSet<>();
		for (Member member : state.members()) {
			members.add(member.id());
			if (!member.reachable() && member.status().compareTo(MemberStatus.LEAVING) < 0
					&& this.peers.containsKey(member.id())) {
				this.lostAt = now;
			}
			if (member.reachable() && member.status().compareTo(MemberStatus.EXITING) < 0
					&& !member.id().equals(state.self()) && !this.unsupported.contains(member.id())) {
				reachable.add(member.id());
			}
		}
		// the writer may have ended before its write, or have been in another group
		this.readDue |= this.hasStore && (!members.containsAll(this.members)
				|| (state.leader() != null && !Objects.equals(state.leader(), this.leader)));
		this.members = members;
		this.leader = state.leader();
		this.unsupported.retainAll(members);
		this.peers.keySet().retainAll(reachable);
		reachable.forEach((member) -> this.peers.computeIfAbsent(member, (id) -> introduce(new Peer())));
	}

	private Peer introduce(Peer peer) {
		peer.introducedUpTo = this.suspensions.isEmpty() ? null : "";
		return peer;
	}

	/** Whether this member knows the suspensions from before a stop of all members. */
	public boolean isComplete() {
		return this.complete || !this.hasStore;
	}

	public boolean isSuspended(String key, long now) {
		Suspension known = this.suspensions.get(key);
		return known != null && known.until() > now;
	}

	/** Returns the suspended keys with a prefix, without that prefix. */
	Set<String> suspended(String prefix, long now) {
		Set<String> keys = new TreeSet<>();
		for (Suspension suspension : withPrefix(prefix)) {
			if (suspension.until() > now) {
				keys.add(suspension.key().substring(prefix.length()));
			}
		}
		return keys;
	}

	private Iterable<Suspension> withPrefix(String prefix) {
		return this.suspensions.subMap(prefix, prefix + NO_KEY).values();
	}

	boolean hasRoomFor(String key, long now) {
		prune(now);
		return this.suspensions.size() < CAPACITY || this.suspensions.containsKey(key);
	}

	/** Whether the other members must know of a suspension before its work starts. */
	public boolean isShared(long until, long now) {
		return until > now + SHORT_MS || (this.leaving && until > now);
	}

	/**
	 * Replaces the suspension of work that this member owns.
	 * @param until 0 lifts it
	 */
	public void suspend(String key, long until, long now) {
		prune(now);
		Suspension former = this.suspensions.getOrDefault(key, new Suspension(key, 0, 0, 0));
		long keptUntil = Math.max(until, Math.min(former.keptUntil(), now + RETENTION_MS));
		this.suspensions.put(key, new Suspension(key, Math.max(now, former.version() + 1), until, keptUntil));
		if (isShared(keptUntil, now)) {
			share(key);
		}
	}

	private void share(String key) {
		Item item = new Item(++this.number, key, false);
		this.peers.values().forEach((peer) -> peer.queue.add(item));
		if (this.hasStore) {
			this.unsaved.putIfAbsent(key, this.number);
		}
	}

	/** Asks the reachable members for the suspensions whose key has a prefix. */
	public void ask(String prefix) {
		Item item = new Item(++this.number, prefix, true);
		this.peers.values().forEach((peer) -> peer.queue.add(item));
	}

	/** The locks of this member are about to end, so short suspensions count too. */
	public void leave(long now) {
		if (!this.leaving) {
			this.leaving = true;
			for (Suspension suspension : this.suspensions.values()) {
				if (suspension.until() > now && suspension.until() <= now + SHORT_MS) {
					share(suspension.key());
				}
			}
		}
	}

	/** Returns the number of the last change or question. */
	public long number() {
		return this.number;
	}

	/** Whether each reachable member has answered the requests up to a number. */
	public boolean isAnswered(long number) {
		return this.peers.values().stream().allMatch((peer) -> peer.firstUnanswered() > number);
	}

	/**
	 * Returns how long work waits at most for {@link #isSpread}. A leader that is cut off
	 * keeps its votes for one validity, and its last lease for another. So a lock that is
	 * still held after this wait proves that the next leader is in a group that knows.
	 */
	public static long spreadTimeout(LeaseTimes leases) {
		return 2 * leases.bound();
	}

	/**
	 * Whether the next leader has members that know of the changes up to a number. After
	 * a member has become unreachable, that may be the one whose side leads next.
	 * @param since when the wait began
	 */
	public boolean isSpread(long number, long since, LeaseTimes leases) {
		return isAnswered(number) && this.lostAt < since - spreadTimeout(leases);
	}

	/** Whether each reachable member has all that this one knows. */
	public boolean isIdle() {
		return this.peers.values().stream().allMatch((peer) -> peer.sent == null && !peer.hasNews());
	}

	/** Whether the store has the changes up to a number. */
	public boolean isSaved(long number) {
		return isComplete() && (this.unsaved.isEmpty() || this.unsaved.values().iterator().next() > number);
	}

	/** Returns the requests to send now. A member gets one at a time. */
	public List<Request> takeRequests() {
		List<Request> requests = new ArrayList<>();
		this.peers.forEach((member, peer) -> {
			if (peer.sent == null && peer.hasNews()) {
				peer.sent = request(member, peer);
				requests.add(peer.sent);
			}
		});
		return requests;
	}

	private Request request(NodeId member, Peer peer) {
		long first = peer.firstUnanswered();
		List<Suspension> told = new ArrayList<>();
		List<String> questions = new ArrayList<>();
		for (int i = 0; i < BATCH && !peer.queue.isEmpty(); i++) {
			Item item = peer.queue.remove();
			Suspension suspension = this.suspensions.get(item.key());
			if (item.question()) {
				questions.add(item.key());
			}
			else if (suspension != null) {
				told.add(suspension);
			}
		}
		if (peer.introducedUpTo != null) {
			Iterator<Suspension> rest = this.suspensions.tailMap(peer.introducedUpTo, false).values().iterator();
			while (rest.hasNext() && told.size() < BATCH) {
				Suspension next = rest.next();
				told.add(next);
				peer.introducedUpTo = next.key();
			}
			peer.introducedUpTo = rest.hasNext() ? peer.introducedUpTo : null;
		}
		return new Request(member, first, new Exchange(told, questions, this.complete && peer.introducedUpTo == null));
	}

	/** Whether a request that has failed must be sent again. */
	@SuppressWarnings("ReferenceEquality") // a later request can have the same content
	public boolean isOpen(Request request) {
		Peer peer = this.peers.get(request.to());
		return peer != null && peer.sent == request;
	}

	/** Handles a request, and returns the answer. */
	public Exchange onRequest(NodeId from, Exchange request, long now) {
		Peer peer = this.peers.get(from);
		boolean complete = this.complete && peer != null && peer.sent == null && !peer.hasNews();
		learn(request.suspensions(), request.complete(), now);
		List<Suspension> asked = new ArrayList<>();
		request.questions().forEach((prefix) -> withPrefix(prefix).forEach(asked::add));
		return new Exchange(asked, List.of(), complete);
	}

	public void onAnswer(Request request, Exchange answer, long now) {
		if (isOpen(request)) {
			Objects.requireNonNull(this.peers.get(request.to())).sent = null;
		}
		learn(answer.suspensions(), answer.complete(), now);
	}

	/** A member has no handler for suspensions. */
	public void onUnsupported(NodeId member) {
		this.peers.remove(member);
		this.unsupported.add(member);
	}

	private void learn(List<Suspension> learned, boolean complete, long now) {
		prune(now);
		learned.forEach((suspension) -> this.suspensions.merge(suspension.key(), suspension, Suspension::merge));
		if (complete && !this.complete) {
			this.complete = true;
			this.peers.values().forEach(this::introduce);
		}
	}

	private void prune(long now) {
		if (Math.abs(now - this.prunedAt) >= PRUNING_MS) {
			this.prunedAt = now;
			this.suspensions.values().removeIf((suspension) -> suspension.keptUntil() <= now);
			this.unsaved.keySet().retainAll(this.suspensions.keySet());
		}
	}

	public boolean isReadDue() {
		return this.readDue;
	}

	/** Takes what the store has. */
	public void onRead(List<Suspension> stored, long now) {
		this.readDue = false;
		learn(stored, true, now);
		Map<String, Suspension> byKey = new HashMap<>();
		stored.forEach((suspension) -> byKey.put(suspension.key(), suspension));
		for (Suspension known : this.suspensions.values()) {
			if (!known.equals(byKey.get(known.key())) && isShared(known.keptUntil(), now)) {
				this.unsaved.putIfAbsent(known.key(), ++this.number);
			}
		}
	}

	/** Without the store, this member depends on another one that has read it. */
	public void onStoreFailed() {
		if (!this.complete && isIdle()) {
			ask(NO_KEY);
		}
	}

	/** Returns what to write to the store next. */
	public List<Suspension> unsaved() {
		return this.unsaved.keySet()
			.stream()
			.limit(BATCH)
			.map((key) -> Objects.requireNonNull(this.suspensions.get(key)))
			.toList();
	}

	public void onWritten(List<Suspension> written) {
		for (Suspension suspension : written) {
			if (suspension.equals(this.suspensions.get(suspension.key()))) {
				this.unsaved.remove(suspension.key());
			}
		}
	}

	/**
	 * A request to a member.
	 *
	 * @param first the number of its first change or question
	 */
	public record Request(NodeId to, long first, Exchange exchange) {
	}

	/** A key that has changed, or the prefix of a question. */
	private record Item(long number, String key, boolean question) {
	}

	/** What a reachable member has yet to get. */
	private static final class Peer {

		private final Deque<Item> queue = new ArrayDeque<>();

		/** The last key that the member was told; null if it was told all. */
		private @Nullable String introducedUpTo;

		/** The request that has no answer yet. */
		private @Nullable Request sent;

		private boolean hasNews() {
			return !this.queue.isEmpty() || this.introducedUpTo != null;
		}

		private long firstUnanswered() {
			long queued = this.queue.isEmpty() ? Long.MAX_VALUE : this.queue.element().number();
			return (this.sent != null) ? Math.min(this.sent.first(), queued) : queued;
		}

	}

}
