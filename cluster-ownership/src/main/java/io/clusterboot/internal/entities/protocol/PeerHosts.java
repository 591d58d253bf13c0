package io.clusterboot.internal.entities.protocol;

import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/** Exchanges announcements with the other hosts of a type, and tells what they hold. */
final class PeerHosts {

	private static final long REPEAT_MS = 200;

	private final BiConsumer<NodeId, ShardAnnouncement> output;

	private final Map<NodeId, Peer> peers = new LinkedHashMap<>();

	private final @Nullable NodeId[] holders = new NodeId[Shards.COUNT];

	private final BitSet offered = new BitSet();

	private Hosts hosts;

	private long versions;

	PeerHosts(Hosts hosts, BiConsumer<NodeId, ShardAnnouncement> output) {
		this.hosts = hosts;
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
		this.peers.keySet().removeIf((peer) -> rejoined || !hosts.all().contains(peer));
		for (NodeId host : hosts.all()) {
			if (!host.equals(hosts.self())) {
				this.peers.computeIfAbsent(host, (added) -> new Peer(++this.versions));
			}
		}
		index();
	}

	void onAnnouncement(NodeId from, ShardAnnouncement announcement) {
		Peer peer = this.peers.get(from);
		if (peer == null) {
			return;
		}
		peer.confirmed = announcement.seen();
		peer.awaitsAnswer |= announcement.unconfirmed();
		if (announcement.version() > peer.receivedVersion) {
			peer.receivedVersion = announcement.version();
			peer.received = announcement.content();
			index();
		}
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

	boolean isOffered(int shard) {
		return this.offered.get(shard);
	}

	ShardAnnouncement.Content of(NodeId host) {
		Peer peer = this.peers.get(host);
		return (peer != null) ? peer.received : ShardAnnouncement.Content.EMPTY;
	}

	/** Sets what each peer must learn. */
	void update(Function<NodeId, ShardAnnouncement.Content> contents) {
		this.peers.forEach((id, peer) -> {
			ShardAnnouncement.Content content = contents.apply(id);
			if (!content.equals(peer.sent)) {
				peer.sent = content;
				peer.sentVersion = ++this.versions;
				peer.repeatAt = Long.MIN_VALUE;
			}
		});
	}

	/** Sends what is due. Hosts that agree send nothing. */
	void flush(long now) {
		this.peers.forEach((id, peer) -> {
			boolean unconfirmed = peer.confirmed < peer.sentVersion;
			if (peer.awaitsAnswer || (unconfirmed && now >= peer.repeatAt && this.hosts.isReachable(id))) {
				peer.awaitsAnswer = false;
				peer.repeatAt = now + REPEAT_MS;
				this.output.accept(id,
						new ShardAnnouncement(peer.sentVersion, peer.receivedVersion, unconfirmed, peer.sent));
			}
		});
	}

	private static final class Peer {

		private ShardAnnouncement.Content received = ShardAnnouncement.Content.EMPTY;

		private long receivedVersion;

		private ShardAnnouncement.Content sent = ShardAnnouncement.Content.EMPTY;

		private long sentVersion;

		private long confirmed;

		private boolean awaitsAnswer;

		private long repeatAt = Long.MIN_VALUE;

		private Peer(long sentVersion) {
			this.sentVersion = sentVersion;
		}

	}

}
