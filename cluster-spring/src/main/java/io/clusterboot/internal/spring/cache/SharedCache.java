package io.clusterboot.internal.spring.cache;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.cache.CacheMessage.Comparison;
import io.clusterboot.internal.spring.cache.CacheMessage.Invalidation;
import io.clusterboot.internal.spring.cache.CacheMessage.KeyFormats;
import io.clusterboot.internal.spring.cache.CoveredCache.Target;
import io.clusterboot.internal.spring.cache.Transactions.Completion;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * A listed cache, and the changes that reach all members. A change applies here at once.
 * In a transaction, it counts and is sent only at the end, because a load until then
 * finds the old value or one that is rolled back. Each eviction is {@link Reviews
 * repeated}.
 */
final class SharedCache {

	private final String name;

	private final CoveredCache local;

	private final Keys keys;

	private final Others others;

	private final Loads loads;

	private final AtomicBoolean reportedValue = new AtomicBoolean();

	private final AtomicBoolean reportedCondition = new AtomicBoolean();

	SharedCache(String name, CoveredCache local, KeyCodec codec, Others others) {
		this.name = name;
		this.local = local;
		this.keys = new Keys(name, codec);
		this.others = others;
		this.loads = new Loads(local, this.keys);
	}

	CoveredCache local() {
		return this.local;
	}

	Loads loads() {
		return this.loads;
	}

	Keys keys() {
		return this.keys;
	}

	/** Returns a new view of a provider's cache, which becomes a target. */
	Cache viewOf(Cache cache) {
		Target target = this.local.findTarget(cache);
		return ((target != null) ? target : this.local.addTarget(cache)).views()
			.wrapper()
			.apply(new CacheView(this, cache));
	}

	/** Returns whether the application has a region, or has stored or evicted a key. */
	boolean isUsed() {
		return this.keys.hasAny() || this.local.hasRegions();
	}

	boolean trustsAnnotations() {
		return this.others.trustsAnnotations();
	}

	void put(Cache target, Object key, @Nullable Object value, Origin origin) {
		change(() -> this.local.replace(target, key, value, origin, false), (committed) -> {
			if (!committed || !this.local.replace(target, key, value, origin, true)) {
				invalidate((version) -> this.local.evict(key, version));
			}
		}, key, new Invalidation(this.name, this.keys.encode(key)));
	}

	void evict(Object key) {
		change(() -> this.local.drop(key), (committed) -> invalidate((version) -> this.local.evict(key, version)), key,
				new Invalidation(this.name, this.keys.encode(key)));
	}

	void clear() {
		change(this.local::dropAll, (committed) -> invalidate(this.local::clear), null,
				Invalidation.ofAllKeys(this.name));
	}

	/**
	 * Follows a put that may be a load or a write. To evict would let the loads of two
	 * members evict each other. So each member keeps the same value, and evicts another
	 * one only at the end of the bound.
	 */
	void compare(Object key, @Nullable Object value, boolean stored) {
		if (!stored) {
			this.local.drop(key);
		}
		String hash = ValueHash.of(value);
		if (hash.equals(ValueHash.NONE) && value != null && this.others.canRace()
				&& !this.reportedValue.getAndSet(true)) {
			Loggers.MESSAGING
				.warn("Cannot compare a value of cache '{}': {}. A put after a miss may be a write, so the "
						+ "other members evict its key, and load it again. Load with Cache.get(key, loader) or @Cacheable.",
						Printable.of(this.name), value.getClass().getName());
		}
		Predicate<@Nullable Object> same = has(hash).or((held) -> held == value);
		change(() -> {
		}, (committed) -> review((version) -> this.local.evictUnless(key, same, version)), key,
				new Comparison(this.name, this.keys.encode(key), hash));
	}

	void reportConditionalEviction() {
		if (!this.reportedCondition.getAndSet(true)) {
			Loggers.MESSAGING
				.warn("An eviction follows a hit of its key: cache '{}'. If the code skips it where the key "
						+ "is absent, the other members serve the old value for up to {}. Evict without that check.",
						Printable.of(this.name), ClusterCaches.MAX_AGE_PROPERTY);
		}
	}

	private static Predicate<@Nullable Object> has(String hash) {
		return (value) -> !hash.equals(ValueHash.NONE) && hash.equals(ValueHash.of(value));
	}

	/** Tells the others of a change of a region, which has applied it here. */
	void announce() {
		review(this.local::clear);
		this.others.send(Invalidation.ofAllKeys(this.name));
	}

	private void change(Runnable inTransaction, Completion completion, @Nullable Object key, CacheMessage message) {
		if (!Transactions.isActive()) {
			complete(completion, true, key, message);
			return;
		}
		Runnable release = this.others.reserve();
		try {
			inTransaction.run();
		}
		finally {
			Transactions.defer((committed) -> {
				try {
					complete(completion, committed, key, message);
				}
				finally {
					release.run();
				}
			});
		}
	}

	private void complete(Completion completion, boolean committed, @Nullable Object key, CacheMessage message) {
		try {
			completion.run(committed);
		}
		finally {
			this.others.send(message);
			String formats = (key instanceof String) ? this.keys.formats() : "";
			if (!formats.isEmpty()) {
				this.others.send(new KeyFormats(this.name, formats));
			}
		}
	}

	private void invalidate(LongConsumer invalidation) {
		invalidation.accept(Versions.next());
		review(invalidation);
	}

	/** A member that is alone or starts keeps what it would keep without the cluster. */
	private void review(LongConsumer invalidation) {
		if (this.others.canRace()) {
			this.local.review(invalidation);
		}
	}

	void onMessage(CacheMessage message) {
		if (message instanceof Invalidation invalidation) {
			onChange(ofKey(invalidation.key(), this.local::evict));
		}
		else if (message instanceof Comparison comparison) {
			this.local.review(ofKey(comparison.key(),
					(key, version) -> this.local.evictUnless(key, has(comparison.hash()), version)));
		}
		else if (message instanceof KeyFormats other && this.keys.differFrom(other.formats())) {
			onChange(this.local::clear);
		}
	}

	/** Decodes a key each time, as this member may have used its types meanwhile. */
	private LongConsumer ofKey(String text, ObjLongConsumer<Object> eviction) {
		return (version) -> this.keys.decode(text)
			.ifPresentOrElse((key) -> eviction.accept(key, version), () -> this.local.clear(version));
	}

	private void onChange(LongConsumer invalidation) {
		this.local.onChangeByOthers();
		invalidation.accept(Versions.next());
		this.local.review(invalidation);
	}

	/** The other members, and what is known of the application. */
	interface Others {

		/** Returns whether a put after the miss of an annotation is its load. */
		boolean trustsAnnotations();

		/** Returns whether a change of this thread can race with other members. */
		boolean canRace();

		void send(CacheMessage message);

		/** Announces a message, and returns what to run when it is sent. */
		Runnable reserve();

	}

}
