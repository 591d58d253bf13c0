package io.clusterboot.internal.spring.cache;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import io.clusterboot.internal.spring.cache.CacheMessage.Comparison;
import org.jspecify.annotations.Nullable;

/**
 * Handles the puts that may be a load or a write. To evict would let the loads of two
 * members evict each other. So a member keeps the same value, and evicts one that differs
 * or cannot be compared. If it has recently put the key itself, it does so only at the
 * end of the bound, because some values differ on each load.
 */
final class Comparisons {

	/** Keys share the slots, so a collision delays an eviction until the bound. */
	private static final int SLOTS = 128;

	private final String name;

	private final CoveredCache local;

	private final Keys keys;

	private final SharedCache.Others others;

	private final KeySearch search;

	private final Map<Integer, Long> putAtNanos = new ConcurrentHashMap<>();

	Comparisons(String name, CoveredCache local, Keys keys, SharedCache.Others others) {
		this.name = name;
		this.local = local;
		this.keys = keys;
		this.others = others;
		this.search = new KeySearch(local);
	}

	/** Returns what announces a put, once its transaction has ended. */
	Runnable prepare(Object key, @Nullable Object value) {
		this.putAtNanos.put(slotOf(key), this.local.nowNanos());
		String text = this.keys.tryEncode(key).orElseGet(() -> KeySearch.fingerprintOf(key));
		String hash = hashOf(value);
		// The application may change its object, which is then still the right one
		WeakReference<@Nullable Object> own = new WeakReference<>(value);
		return () -> {
			this.others.send(new Comparison(this.name, text, hash));
			if (this.others.canRace()) {
				this.local.review((version) -> this.local.evictUnless(key,
						(held) -> (held != null && own.refersTo(held)) || matches(hash, held), version));
			}
		};
	}

	private static int slotOf(Object key) {
		return Math.floorMod(key.hashCode(), SLOTS);
	}

	private String hashOf(@Nullable Object value) {
		String hash = QuickHash.forValues().of(value);
		if (hash.equals(QuickHash.NONE) && this.others.canRace()) {
			this.local.notices
				.warnOnce("messaging.cache-put-uncompared", this.name, "A put after a miss counts as a write: cache '"
						+ this.name
						+ "'. Its value is too large or not readable, so the other members cannot compare it, and load "
						+ "the key again. If such puts only load, add the cache to clusterboot.cache.assume.put-is-load.");
		}
		return hash;
	}

	private static boolean matches(String hash, @Nullable Object value) {
		return !hash.equals(QuickHash.NONE) && hash.equals(QuickHash.forValues().of(value));
	}

	void onMessage(Comparison comparison) {
		String text = comparison.key();
		Predicate<@Nullable Object> same = (held) -> matches(comparison.hash(), held);
		if (KeySearch.isFingerprint(text)) {
			this.search.evictUnless(text, same);
		}
		else {
			this.local.review(
					(version) -> this.keys.decode(text).ifPresent((key) -> this.local.evictUnless(key, same, version)));
			this.keys.decode(text).filter(this::isSettled).ifPresent((key) -> this.local.dropUnless(key, same));
		}
	}

	private boolean isSettled(Object key) {
		Long putAt = this.putAtNanos.get(slotOf(key));
		return putAt == null || this.local.nowNanos() - putAt > this.local.boundNanos();
	}

}
