package io.clusterboot.internal.spring.cache;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.cache.CacheMessage.Comparison;
import org.jspecify.annotations.Nullable;

/**
 * Handles the puts that may be a load or a write. To evict would let the loads of two
 * members evict each other. So a member keeps the same value, and evicts another one only
 * at the end of the bound. Where no comparison is possible, the put counts as a load.
 */
final class Comparisons {

	/**
	 * A member that has evicted its value loads that of the sender, unless a further
	 * write has followed. If it finds yet another one this often in a row, loads never
	 * agree.
	 */
	private static final int MAX_DISSENTS = 2;

	private static final int MAX_DISPUTES = 10_000;

	private final Map<Object, Dispute> disputes = new ConcurrentHashMap<>();

	private final AtomicBoolean warned = new AtomicBoolean();

	private final String name;

	private final CoveredCache local;

	private final Keys keys;

	private final SharedCache.Others others;

	Comparisons(String name, CoveredCache local, Keys keys, SharedCache.Others others) {
		this.name = name;
		this.local = local;
		this.keys = keys;
		this.others = others;
	}

	/** Returns what announces a put, once its transaction has ended; null for nothing. */
	@Nullable Runnable prepare(Object key, @Nullable Object value) {
		Optional<String> text = this.keys.tryEncode(key);
		String hash = text.isPresent() ? ValueHash.of(value) : ValueHash.NONE;
		if (hash.equals(ValueHash.NONE)) {
			return skip(text.isEmpty() ? "its key cannot travel" : "its value is too large or not readable");
		}
		if (countDissent(key, hash) >= MAX_DISSENTS) {
			return skip("its value differs on each load");
		}
		// The application may change its object, which is then still the right one
		WeakReference<@Nullable Object> own = new WeakReference<>(value);
		return () -> {
			this.others.send(new Comparison(this.name, text.orElseThrow(), hash));
			if (this.others.canRace()) {
				this.local.review((version) -> this.local.evictUnless(key,
						(held) -> (held != null && own.refersTo(held)) || hash.equals(ValueHash.of(held)), version));
			}
		};
	}

	private int countDissent(Object key, String hash) {
		Dispute dispute = this.disputes.remove(key);
		if (dispute == null || dispute.hash().equals(hash)) {
			return 0;
		}
		// Only the put that follows the eviction dissents
		int dissents = dispute.open() ? dispute.dissents() + 1 : 0;
		this.disputes.put(key, new Dispute(hash, dissents, false));
		return dissents;
	}

	private @Nullable Runnable skip(String reason) {
		if (this.others.canRace() && !this.warned.getAndSet(true)) {
			Loggers.MESSAGING.warn(
					"A put after a miss counts as a load, and stays on this member: cache '{}'. It cannot "
							+ "be compared, because {}. That is correct for a load. After a write, call evict.",
					Printable.of(this.name), reason);
		}
		return null;
	}

	/** A load that is certain has found what the writer has put. */
	void onLoad(Object key) {
		if (!this.disputes.isEmpty()) {
			this.disputes.remove(key);
		}
	}

	/** A node of 0.1.0-M3 also announces what cannot be compared. */
	void onMessage(Comparison comparison) {
		String hash = comparison.hash();
		if (!hash.equals(ValueHash.NONE)) {
			this.local.review((version) -> this.keys.decode(comparison.key())
				.ifPresent((key) -> this.local.evictUnless(key, (held) -> agrees(key, held, hash), version)));
		}
	}

	private boolean agrees(Object key, @Nullable Object held, String hash) {
		if (hash.equals(ValueHash.of(held))) {
			return true;
		}
		if (this.disputes.size() >= MAX_DISPUTES) {
			this.disputes.clear();
		}
		this.disputes.compute(key, (same, last) -> new Dispute(hash, (last != null) ? last.dissents() : 0, true));
		return false;
	}

	/**
	 * A key on which the members have differed.
	 *
	 * @param hash that of the last value
	 * @param dissents how often in a row this member has put yet another value
	 * @param open whether it has evicted its value, and not put one since
	 */
	private record Dispute(String hash, int dissents, boolean open) {

	}

}
