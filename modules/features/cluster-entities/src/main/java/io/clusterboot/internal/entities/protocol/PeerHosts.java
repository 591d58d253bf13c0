package io.clusterboot.internal.entities.protocol;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.clusterboot.NodeId;
import io.clusterboot.internal.ExponentialBackoff;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges announcements with the other hosts of a type, and tells what they hold. A
 * host that has announced nothing counts as holding nothing, so hosts without shards and
 * calls need no connection to each other.
 */
final class PeerHosts {

	/** The pause before the first repetition. It doubles, as the peer may be slow. */
	private static final long REPEAT_MS = 200;

	private static final long LONGEST_REPEAT_MS = 1600;

	/**
	 * A peer that has no part in a move gets the next state only after a pause, and a
	 * repetition after twice that. Each host beyond the third adds this time, so that
	 * more hosts cause few more announcements.
	 */
	private static final long BYSTANDER_PAUSE_MS = 100;

	/** Far fewer hosts are removed before one of them returns with a merge. */
	private static final int FORMER_PEERS = 256;

	/** How often a neighbour is asked, and how long its answer may take. */
	private static final PeerWait WATCH = PeerWait.NEWS;

	private final Timing timing;

	private final BiConsumer<NodeId, ShardAnnouncement> output;

	private final Map<NodeId, Peer> peers = new LinkedHashMap<>();

	/** One that returns must learn that this host has forgotten what they have agreed. */
	private final Set<NodeId> former = new LinkedHashSet<>();

	private final @Nullable NodeId[] holders = new NodeId[Shards.COUNT];

	private final BitSet offered = new BitSet();

	private Hosts hosts;

	private long versions;

	private long watchAt = Long.MIN_VALUE;

	PeerHosts(Hosts hosts, Timing timing, BiConsumer<NodeId, ShardAnnouncement> output) {
		this.hosts = hosts;
		this.timing = timing;
		this.output = output;
		onHosts(hosts);
	}

	Hosts hosts() {
		return this.hosts;
	}

	void onHosts(Hosts hosts) {
		// the peers know nothing of a new incarnation of this node
		boolean rejoined = !hosts.self().equals(this.hosts.self());
		this.hosts = hosts;
		this.peers.keySet().stream().filter((peer) -> !hosts.all().contains(peer)).forEach(this.former::add);
		this.peers.keySet().removeIf((peer) -> rejoined || !hosts.all().contains(peer));
		this.former.removeAll(this.former.stream().limit(Math.max(0, this.former.size() - FORMER_PEERS)).toList());
		for (NodeId host : hosts.all()) {
			if (!host.equals(hosts.self())) {
				this.peers.computeIfAbsent(host, (added) -> new Peer(this.former.remove(added) ? ++this.versions : 0));
			}
		}
		index();
	}

	/** Returns whether it is the first announcement of a peer. */
	boolean onAnnouncement(NodeId from, ShardAnnouncement announcement) {
		Peer peer = this.peers.get(from);
		if (peer == null) {
			return false;
		}
		boolean first = !peer.hasAnnounced;
		peer.hasAnnounced = true;
		peer.confirmed = announcement.seen();
		if (peer.confirmed >= peer.sentVersion) {
			peer.known = peer.sent;
		}
		peer.awaitsAnswer |= announcement.unconfirmed();
		if (announcement.version() > peer.receivedVersion) {
			peer.receivedVersion = announcement.version();
			peer.received = announcement.content();
			index();
		}
		return first;
	}

	private void index() {
		Arrays.fill(this.holders, null);
		this.offered.clear();
		this.peers.forEach((id, peer) -> {
			if (this.hosts.isReachable(id)) {
				this.offered.or(peer.received.offered());
				peer.received.held().stream().forEach((shard) -> this.holders[shard] = id);
				peer.received.accepted()
					.stream()
					.filter((shard) -> this.holders[shard] == null)
					.forEach((shard) -> this.holders[shard] = id);
			}
		});
	}

	/**
	 * Returns the reachable peer that holds a shard or is about to; null if none does.
	 */
	@Nullable NodeId holder(int shard) {
		return this.holders[shard];
	}

	/**
	 * Asks the following hosts to confirm their state, up to the first candidate that
	 * does. One that others still reach may have lost its shards behind a cut link, and
	 * no caller would reveal that for ids that are always on.
	 * @return when to call it again
	 */
	long watchNeighbours(List<NodeId> candidates, long now) {
		if (now >= this.watchAt) {
			this.watchAt = now + this.timing.of(WATCH);
			this.peers.values().forEach((peer) -> peer.silent = peer.confirmed < peer.askedVersion);
			List<NodeId> up = this.hosts.up();
			int self = up.indexOf(this.hosts.self());
			for (int i = 1; self >= 0 && i < up.size(); i++) {
				NodeId next = up.get((self + i) % up.size());
				Peer peer = Objects.requireNonNull(this.peers.get(next));
				if (!peer.silent) {
					peer.sentVersion = ++this.versions;
					peer.askedVersion = peer.sentVersion;
					if (candidates.contains(next)) {
						break;
					}
				}
			}
		}
		return this.watchAt;
	}

	/** Whether the holder of a shard has not confirmed its state in time. */
	boolean isHolderSilent(int shard) {
		Peer holder = this.peers.get(this.holders[shard]);
		return holder != null && holder.silent && holder.confirmed < holder.askedVersion;
	}

	/** Whether a peer has confirmed the present times of a shard. */
	boolean hasTimes(NodeId host, Shard shard) {
		return confirmedBy(host).handed()
			.stream()
			.anyMatch((handed) -> handed.shard() == shard.number && handed.times().equals(shard.times));
	}

	/** Returns the last state of this host that a peer has confirmed. */
	ShardAnnouncement.Content confirmedBy(NodeId host) {
		Peer peer = this.peers.get(host);
		return (peer != null) ? peer.known : ShardAnnouncement.Content.EMPTY;
	}

	boolean hasAccepted(NodeId host, Shard shard) {
		return of(host).accepted().get(shard.number);
	}

	boolean isOffered(int shard) {
		return this.offered.get(shard);
	}

	ShardAnnouncement.Content of(NodeId host) {
		Peer peer = this.peers.get(host);
		return (peer != null) ? peer.received : ShardAnnouncement.Content.EMPTY;
	}

	/**
	 * Sets what peers must learn.
	 * @param all false if it concerns only those that have announced something
	 */
	void update(boolean all, Function<NodeId, ShardAnnouncement.Content> contents) {
		this.peers.forEach((id, peer) -> {
			ShardAnnouncement.Content content = contents.apply(id);
			// a first announcement also asks for the state of the peer, which may be late
			boolean isNews = (all && peer.sentVersion == 0)
					|| ((all || peer.hasAnnounced) && !content.equals(peer.sent));
			peer.next = isNews ? content : null;
		});
	}

	/**
	 * Sends what is due. Hosts that agree send nothing.
	 * @return the time of the next repetition
	 */
	long flush(long now) {
		long due = Long.MAX_VALUE;
		boolean anyTakesShards = anyTakesShards();
		for (Map.Entry<NodeId, Peer> entry : this.peers.entrySet()) {
			Peer peer = entry.getValue();
			due = Math.min(due, advance(peer, anyTakesShards, now));
			boolean unconfirmed = peer.confirmed < peer.sentVersion;
			boolean repeats = unconfirmed && this.hosts.isReachable(entry.getKey());
			if (!repeats || peer.repeatAt == Long.MIN_VALUE) {
				peer.pauses.reset();
			}
			if (peer.awaitsAnswer || (repeats && now >= peer.repeatAt)) {
				peer.awaitsAnswer = false;
				peer.repeatAt = now + peer.pauses.next(LONGEST_REPEAT_MS)
						+ (peer.isInMove() ? 0 : 2 * bystanderPause());
				this.output.accept(entry.getKey(),
						new ShardAnnouncement(peer.sentVersion, peer.receivedVersion, unconfirmed, peer.sent));
			}
			due = repeats ? Math.min(due, peer.repeatAt) : due;
		}
		return due;
	}

	/** Gives the next state a version, or returns when that is due. */
	private long advance(Peer peer, boolean anyTakesShards, long now) {
		ShardAnnouncement.Content next = peer.next;
		if (next == null) {
			return Long.MAX_VALUE;
		}
		boolean urgent = next.refusing() != peer.sent.refusing() || !next.offered().isEmpty()
				|| !next.handed().isEmpty() || peer.isInMove() || next.unblocksRunsAfter(peer.sent);
		if (!urgent && next.refusing() && peer.received.refusing() && anyTakesShards) {
			// as when many hosts stop at once: no shard passes between these two
			return Long.MAX_VALUE;
		}
		if (!urgent && now < peer.nextAt) {
			return peer.nextAt;
		}
		peer.next = null;
		peer.nextAt = now + bystanderPause();
		peer.sent = next;
		peer.sentVersion = ++this.versions;
		peer.repeatAt = Long.MIN_VALUE;
		return Long.MAX_VALUE;
	}

	/** Otherwise the hosts that retire serve calls, and must know the holders. */
	private boolean anyTakesShards() {
		return this.hosts.up().stream().anyMatch((host) -> !host.equals(this.hosts.self()) && !of(host).refusing());
	}

	private long bystanderPause() {
		return Math.min(LONGEST_REPEAT_MS, BYSTANDER_PAUSE_MS * Math.max(0, this.peers.size() - 2));
	}

	private static final class Peer {

		private ShardAnnouncement.Content received = ShardAnnouncement.Content.EMPTY;

		private long receivedVersion;

		private ShardAnnouncement.Content sent = ShardAnnouncement.Content.EMPTY;

		private long sentVersion;

		/** The last state of this host that it has confirmed. */
		private ShardAnnouncement.Content known = ShardAnnouncement.Content.EMPTY;

		/** A later state, which waits until {@link #nextAt} unless it is urgent. */
		private ShardAnnouncement.@Nullable Content next;

		private long nextAt = Long.MIN_VALUE;

		private long confirmed;

		/** The version that was last sent only to be confirmed. */
		private long askedVersion;

		private boolean silent;

		private boolean hasAnnounced;

		private boolean awaitsAnswer;

		private final ExponentialBackoff pauses = new ExponentialBackoff(REPEAT_MS);

		private long repeatAt = Long.MIN_VALUE;

		private Peer(long sentVersion) {
			this.sentVersion = sentVersion;
		}

		private boolean isInMove() {
			return !this.sent.offered().isEmpty() || !this.sent.handed().isEmpty()
					|| !this.received.offered().isEmpty();
		}

	}

}
