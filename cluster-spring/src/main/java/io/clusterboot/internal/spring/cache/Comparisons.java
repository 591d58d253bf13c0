package io.clusterboot.internal.spring.cache;

import java.lang.ref.WeakReference;
import java.util.Optional;

import io.clusterboot.internal.spring.cache.CacheMessage.Comparison;
import org.jspecify.annotations.Nullable;

/**
 * Handles the puts that may be a load or a write. To evict would let the loads of two
 * members evict each other. So a member keeps the same value, and evicts another one only
 * at the end of the bound. Where no comparison is possible, the put counts as a load.
 */
record Comparisons(String name, CoveredCache local, Keys keys, SharedCache.Others others) {

	/** Returns what announces a put, once its transaction has ended; null for nothing. */
	@Nullable Runnable prepare(Object key, @Nullable Object value) {
		Optional<String> text = this.keys.tryEncode(key);
		String hash = text.isPresent() ? ValueHash.of(value) : ValueHash.NONE;
		if (hash.equals(ValueHash.NONE)) {
			return skip(text.isEmpty() ? "its key cannot travel" : "its value is too large or not readable");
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

	private @Nullable Runnable skip(String reason) {
		if (this.others.canRace()) {
			this.local.notices.warnOnce("messaging.cache-put-uncompared", this.name,
					"A put after a miss counts as a load, and stays on this member: cache '" + this.name
							+ "'. It cannot be compared, because " + reason
							+ ". That is correct for a load. After a write, call evict.");
		}
		return null;
	}

	/** A node of 0.1.0-M3 also announces what cannot be compared. */
	void onMessage(Comparison comparison) {
		String hash = comparison.hash();
		if (!hash.equals(ValueHash.NONE)) {
			this.local.review((version) -> this.keys.decode(comparison.key())
				.ifPresent((key) -> this.local.evictUnless(key, (held) -> hash.equals(ValueHash.of(held)), version)));
		}
	}

}
