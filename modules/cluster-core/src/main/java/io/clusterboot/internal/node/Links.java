package io.clusterboot.internal.node;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.election.Peers;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.time.Pacing;
import org.jspecify.annotations.Nullable;

/**
 * The links of a member, at most one for each peer: permanent ones to its neighbours in
 * the overlay, and temporary ones. The observer dials its subject. Of two neighbours that
 * observe each other, the one with the lower id dials. The other one dials if no
 * connection arrives in time. Times are monotonic ms.
 */
final class Links implements Peers {

	/** How long a node waits for its neighbour to dial before it dials itself. */
	private static final long DIAL_FALLBACK_MS = 3 * Pacing.ROUND.ms();

	/** How long an unneeded link is kept, as the overlay may need it again. */
	private static final long UNWANTED_LINK_MS = Pacing.REST.ms();

	/** Pause after a failed dial to a neighbour. */
	private static final long REDIAL_PAUSE_MS = Pacing.ROUND.ms();

	/**
	 * More neighbours that refuse extend that pause, so that a large crash does not keep
	 * the survivors busy.
	 */
	private static final int REDIALS_PER_PAUSE = 2;

	/** Pause after the peer closed a link gracefully. */
	private static final long REOPEN_PAUSE_MS = Pacing.TURN.ms();

	/**
	 * Pause after a peer answered that it is not a member yet, or reset a new connection,
	 * as a stopping process does.
	 */
	private static final long QUICK_REDIAL_MS = Pacing.MOMENT.ms();

	private final NodeId self;

	private final Membership membership;

	private final Map<Long, Link> byId = new LinkedHashMap<>();

	private final Map<NodeId, Link> byPeer = new LinkedHashMap<>();

	/** Temporary links, which are closed after a while. */
	private final Set<Link> unwanted = new LinkedHashSet<>();

	/** When the first of these may be closed. Using a link only postpones that. */
	private long closesAt = Long.MAX_VALUE;

	private final DialScheduler dials = new DialScheduler();

	private Set<NodeId> wanted = new TreeSet<>();

	private List<Link> open = List.of();

	private long nextId;

	private long tickedAt;

	Links(Membership membership, long firstId) {
		this.membership = membership;
		this.self = membership.self;
		this.nextId = firstId;
	}

	/** The open links: a new list after each change. */
	List<Link> open() {
		return this.open;
	}

	@Nullable Link get(long id) {
		return this.byId.get(id);
	}

	/** The link to a peer, open or still connecting. */
	@Nullable Link to(NodeId peer) {
		return this.byPeer.get(peer);
	}

	@Nullable Link openTo(NodeId peer) {
		Link link = this.byPeer.get(peer);
		return (link != null && link.open) ? link : null;
	}

	@Override
	public boolean trySend(NodeId peer, Frame frame) {
		Link link = openTo(peer);
		if (link != null) {
			send(link, frame);
		}
		return link != null;
	}

	void send(Link link, Frame frame) {
		this.membership.output.accept(new Output.Send(link.id, frame));
	}

	/**
	 * Sets the neighbours of this node after a change of the overlay.
	 * @param subjects the members that this node observes
	 * @param observers the members that certainly observe this node
	 */
	void setWanted(Set<NodeId> subjects, Set<NodeId> observers, long now) {
		Set<NodeId> before = this.wanted;
		this.wanted = new TreeSet<>(subjects);
		this.wanted.addAll(observers);
		this.dials.retain(this.wanted);
		if (!this.wanted.equals(before)) {
			this.dials.onOverlayChanged(this.wanted.size(), now);
		}
		for (NodeId peer : this.wanted) {
			Link link = this.byPeer.get(peer);
			if (link != null) {
				link.unwantedSince = Long.MAX_VALUE;
				this.unwanted.remove(link);
			}
			else if (!this.dials.isPlanned(peer)) {
				// the observer dials; if both observe each other, the one with the lower
				// id
				boolean peerDials = !subjects.contains(peer)
						|| (peer.compareTo(this.self) < 0 && observers.contains(peer));
				this.dials.plan(peer, peerDials ? now + DIAL_FALLBACK_MS : now);
			}
		}
		for (Link link : this.byPeer.values()) {
			if (!this.wanted.contains(link.peer) && link.unwantedSince == Long.MAX_VALUE) {
				link.unwantedSince = now;
				markUnwanted(link);
			}
		}
	}

	@Override
	public void dial(NodeId peer, long keepUntil, long now) {
		Link link = this.byPeer.get(peer);
		if (link == null) {
			link = new Link(this.nextId++, peer, true, now);
			link.unwantedSince = this.wanted.contains(peer) ? Long.MAX_VALUE : now;
			put(link);
			this.membership.output.accept(new Output.Dial(link.id, peer.address()));
			send(link, new Frame.Hello(Greeting.of(this.membership.settings.name(), this.self),
					this.membership.clusterId, peer));
		}
		link.keepUntil = Math.max(link.keepUntil, keepUntil);
		this.dials.forget(peer);
	}

	/**
	 * Opens an inbound link whose peer has passed all checks. Returns null if the
	 * outbound link to the same peer takes precedence.
	 */
	@Nullable Link accept(long id, NodeId peer, long now) {
		Link before = this.byPeer.get(peer);
		boolean ownDialUnderWay = before != null && !before.open && before.outbound
				&& now - before.createdAt < REDIAL_PAUSE_MS;
		if (ownDialUnderWay && this.self.compareTo(peer) < 0) {
			// both nodes dialled: the link of the lower id stays
			this.membership.output.accept(new Output.Close(id, "another link to this peer is being opened"));
			return null;
		}
		Link link = new Link(id, peer, false, now);
		link.open = true;
		link.unwantedSince = this.wanted.contains(peer) ? Long.MAX_VALUE : now;
		if (before != null) {
			link.keepUntil = before.keepUntil;
			close(before, "replaced by a new link");
		}
		put(link);
		this.dials.forget(peer);
		send(link, new Frame.Accepted(this.self));
		return link;
	}

	void onLinkOpened(Link link) {
		link.open = true;
		refreshOpen();
	}

	/** Closes a link. No {@link Input.LinkClosed} follows. */
	void close(Link link, String reason) {
		this.membership.output.accept(new Output.Close(link.id, reason));
		remove(link);
	}

	/** Removes a link that has ended. */
	void remove(Link link) {
		this.byId.remove(link.id);
		this.byPeer.remove(link.peer, link);
		this.unwanted.remove(link);
		refreshOpen();
	}

	/** Decides when to dial a wanted peer again after its link ended. */
	void retry(Link ended, Disconnect reason, boolean wasOpen, long now) {
		NodeId peer = ended.peer;
		if (this.wanted.contains(peer) && !this.byPeer.containsKey(peer)) {
			if (wasOpen && reason != Disconnect.CLOSED) {
				// a refused connection would be evidence of a crash, so find out at once
				dial(peer, now, now);
			}
			else {
				this.dials.plan(peer, now + pause(ended, reason, now));
			}
		}
	}

	private long pause(Link ended, Disconnect reason, long now) {
		return switch (reason) {
			case CLOSED -> REOPEN_PAUSE_MS;
			case RESET -> QUICK_REDIAL_MS;
			// the time spent connecting is part of the pause
			case UNREACHABLE, SLOW, MUTE -> Math.max(QUICK_REDIAL_MS, ended.createdAt + REDIAL_PAUSE_MS - now);
			case REFUSED -> REDIAL_PAUSE_MS * Math.max(1, countUnlinked() / REDIALS_PER_PAUSE);
			case PROTOCOL, SECURITY, OTHER_SECRET -> REDIAL_PAUSE_MS;
		};
	}

	private long countUnlinked() {
		return this.wanted.stream().filter((peer) -> openTo(peer) == null).count();
	}

	/** Dials a peer again soon: it is about to become a member. */
	void retrySoon(NodeId peer, long now) {
		if (this.wanted.contains(peer)) {
			this.dials.plan(peer, now + QUICK_REDIAL_MS);
		}
	}

	/**
	 * This node has missed changes. Without an open link it dials at once: its expected
	 * dialers may know a newer overlay, in which they are no longer its neighbours.
	 */
	void catchUp(long now) {
		if (this.open.isEmpty()) {
			this.dials.dialAllNow(now);
		}
	}

	/**
	 * The event loops were delayed, so inbound connections may be late as well: dials
	 * wait for them.
	 */
	void onNetworkDelay(long millis) {
		this.dials.postpone(millis);
	}

	/** Opens the links that are due and closes expired temporary ones. */
	void tick(long now) {
		this.tickedAt = now;
		this.dials.dueDials(this.byPeer.values(), this.open.size(), now).forEach((peer) -> dial(peer, now, now));
		if (this.closesAt <= now) {
			this.closesAt = Long.MAX_VALUE;
			for (Link link : List.copyOf(this.unwanted)) {
				if (closesAt(link) <= now) {
					close(link, "no longer a neighbour");
				}
				else {
					this.closesAt = Math.min(this.closesAt, closesAt(link));
				}
			}
		}
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		return Math.min(this.dials.deadline(this.byPeer.values(), this.open.size(), this.tickedAt), this.closesAt);
	}

	private static long closesAt(Link link) {
		return Math.max(link.keepUntil, Math.max(link.unwantedSince, link.probedAt) + UNWANTED_LINK_MS);
	}

	void closeAll(String reason) {
		for (Link link : List.copyOf(this.byId.values())) {
			close(link, reason);
		}
		this.dials.clear();
	}

	Collection<Link> all() {
		return List.copyOf(this.byPeer.values());
	}

	private void put(Link link) {
		this.byId.put(link.id, link);
		this.byPeer.put(link.peer, link);
		if (link.unwantedSince != Long.MAX_VALUE) {
			markUnwanted(link);
		}
		refreshOpen();
	}

	private void markUnwanted(Link link) {
		this.unwanted.add(link);
		this.closesAt = Math.min(this.closesAt, closesAt(link));
	}

	private void refreshOpen() {
		this.open = this.byPeer.values().stream().filter((link) -> link.open).toList();
	}

}
