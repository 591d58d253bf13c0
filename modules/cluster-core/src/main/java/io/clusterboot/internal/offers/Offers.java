package io.clusterboot.internal.offers;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.NodeId;
import io.clusterboot.internal.offers.Offer.Kind;
import org.jspecify.annotations.Nullable;

/**
 * What this node offers, and what it knows of the offers of the other members. It has no
 * I/O: the membership carries the digests, and the messaging fetches the lists.
 * Thread-safe.
 */
public final class Offers {

	/** The room of the digest in the metadata is for 48 bits. */
	public static final int DIGEST_LENGTH = 8;

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final AtomicLong version = new AtomicLong();

	/** How often each offer of this node was added. */
	private final Map<Offer, Integer> own = new HashMap<>();

	/** The last list that is known of each other member. */
	private final Map<NodeId, Listed> lists = new HashMap<>();

	/** The members for whose lists messages no longer wait. */
	private final Set<NodeId> overdue = new HashSet<>();

	private final Set<String> singletons = new HashSet<>();

	private Map<NodeId, String> announced = Map.of();

	private @Nullable NodeId self;

	/** The sum of the hashes of {@link #own}. */
	private long sum;

	private @Nullable Listed ownList;

	private volatile @Nullable String digest;

	/** Adds an offer of this node, and returns what withdraws it. */
	public Runnable add(Offer offer) {
		count(offer, 1);
		AtomicBoolean offered = new AtomicBoolean(true);
		return () -> {
			if (offered.getAndSet(false)) {
				count(offer, -1);
			}
		};
	}

	private void count(Offer offer, int change) {
		synchronized (this) {
			int before = this.own.size();
			this.own.merge(offer, change, Integer::sum);
			this.own.remove(offer, 0);
			this.sum += (this.own.size() - before) * hash(offer);
			this.ownList = null;
			this.digest = (this.digest != null) ? text(this.sum) : null;
		}
		changed();
	}

	private static long hash(Offer offer) {
		String text = offer.kind() + ":" + offer.name().length() + ":" + offer.name() + offer.detail();
		UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
		return hash.getMostSignificantBits() ^ hash.getLeastSignificantBits();
	}

	private static String text(long sum) {
		return Base64.getUrlEncoder()
			.encodeToString(ByteBuffer.allocate(Long.BYTES).putLong(sum).array())
			.substring(0, DIGEST_LENGTH);
	}

	/**
	 * Lets this node announce its offers. The caller ensures that they include each
	 * handler, and that other members can get the list unless it is empty.
	 */
	public void announce() {
		synchronized (this) {
			this.digest = text(this.sum);
		}
		changed();
	}

	/** Returns the digest that this node announces; null if it announces none. */
	public @Nullable String digest() {
		return this.digest;
	}

	/** Returns the present offers of this node. */
	public synchronized Listed own() {
		if (this.ownList == null) {
			this.ownList = new Listed(text(this.sum), new OfferList(this.own.keySet()));
		}
		return this.ownList;
	}

	/**
	 * Returns the last known offers of a member, which may be this node.
	 * @return the offers; null if it announces none, or if no list has arrived yet
	 */
	public synchronized @Nullable OfferList of(NodeId member) {
		Listed listed = (member.equals(this.self) && this.digest != null) ? own() : this.lists.get(member);
		return (listed != null) ? listed.offers() : null;
	}

	/** While a new list is on its way, a member still offers what its former one has. */
	public synchronized Offered offered(NodeId member, Kind kind, String name) {
		OfferList offers = of(member);
		if (offers != null && offers.contains(kind, name)) {
			return Offered.YES;
		}
		if (isMissing(member)) {
			return this.overdue.contains(member) ? Offered.OVERDUE : Offered.AWAITED;
		}
		return (offers != null) ? Offered.NO : Offered.UNKNOWN;
	}

	/**
	 * States that a handler moves with a singleton, before a router for it is created.
	 */
	public synchronized void expectSingleton(String handler) {
		this.singletons.add(handler);
	}

	/** Returns whether a caller on this node, or another member, has stated that. */
	public synchronized boolean isSingleton(String handler, List<NodeId> members) {
		return this.singletons.contains(handler)
				|| members.stream().anyMatch((member) -> offered(member, Kind.SINGLETON, handler) == Offered.YES);
	}

	/**
	 * Returns whether members all announce one digest, and no list of them has arrived.
	 */
	public synchronized boolean shareFirstList(Set<NodeId> members) {
		return members.stream().allMatch((member) -> isMissing(member) && !this.lists.containsKey(member))
				&& members.stream().map(this.announced::get).distinct().count() == 1;
	}

	private boolean isMissing(NodeId member) {
		String digest = this.announced.get(member);
		Listed known = this.lists.get(member);
		return digest != null && (known == null || !known.digest().equals(digest));
	}

	/**
	 * Returns the digests whose lists are missing, each with the members that have it.
	 */
	public synchronized Map<String, List<NodeId>> missing() {
		Map<String, List<NodeId>> missing = new HashMap<>();
		this.announced.forEach((member, digest) -> {
			if (isMissing(member)) {
				missing.computeIfAbsent(digest, (first) -> new ArrayList<>()).add(member);
			}
		});
		return missing;
	}

	/** Sets the digests that the other members announce. */
	public void onAnnounced(NodeId self, Map<NodeId, String> digests) {
		synchronized (this) {
			if (self.equals(this.self) && digests.equals(this.announced)) {
				return;
			}
			this.self = self;
			this.announced = Map.copyOf(digests);
			Set<Listed> known = new HashSet<>(this.lists.values());
			known.add(own());
			known.add(new Listed(text(0), OfferList.EMPTY));
			this.lists.keySet().retainAll(digests.keySet());
			this.overdue.retainAll(digests.keySet());
			known.forEach(this::assign);
		}
		changed();
	}

	/**
	 * Takes a list for all members that announce its digest. It is also the last known
	 * one of its sender, whose offers may have changed since its announcement.
	 */
	public void onList(NodeId sender, Listed list) {
		synchronized (this) {
			if (isMissing(sender)) {
				this.lists.put(sender, list);
			}
			assign(list);
		}
		changed();
	}

	private void assign(Listed list) {
		this.announced.forEach((member, digest) -> {
			if (digest.equals(list.digest())) {
				this.lists.put(member, list);
				this.overdue.remove(member);
			}
		});
	}

	/** Ends the wait of messages for the list of a member. */
	public void onOverdue(NodeId member) {
		synchronized (this) {
			if (!isMissing(member) || !this.overdue.add(member)) {
				return;
			}
		}
		changed();
	}

	/** Returns a number that rises after each change. */
	public long version() {
		return this.version.get();
	}

	/**
	 * Adds a listener for all changes, and returns what removes it. It runs on the thread
	 * that made the change, which may be an event loop, so it only sets an alarm or the
	 * like. The state of the cluster lists a new member only a moment later.
	 */
	public Runnable onChange(Runnable listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void changed() {
		this.version.incrementAndGet();
		this.listeners.forEach(Runnable::run);
	}

	/**
	 * A list with its digest.
	 *
	 * @param digest what its members announce
	 * @param offers the offers of the kinds that this build knows
	 */
	public record Listed(String digest, OfferList offers) {
	}

}
