package io.clusterboot.internal.spring.cache;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import io.clusterboot.internal.spring.cache.CacheMessage.Comparison;
import io.clusterboot.internal.spring.cache.CacheMessage.Invalidation;
import io.clusterboot.internal.spring.cache.CacheMessage.KeyFormats;
import io.clusterboot.internal.spring.cache.CoveredCache.Target;
import io.clusterboot.internal.spring.cache.PendingChanges.Change;
import io.clusterboot.internal.spring.transactions.OpenTransactions;
import io.clusterboot.internal.spring.transactions.Transaction;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * A listed cache, and the changes that reach all members. A change applies here at once,
 * and in a transaction it is {@link PendingChanges completed} at the end. Each eviction
 * is {@link Reviews repeated}.
 */
final class SharedCache {

	private final String name;

	private final CoveredCache local;

	private final Keys keys;

	private final Others others;

	private final Loads loads;

	private final Misses misses = new Misses();

	private final Comparisons comparisons;

	private final ForeignKeys foreignKeys;

	SharedCache(String name, CoveredCache local, KeyCodec codec, Others others) {
		this.name = name;
		this.local = local;
		this.keys = new Keys(name, codec, local.notices);
		this.others = others;
		this.loads = new Loads(this, local);
		this.comparisons = new Comparisons(name, local, this.keys, others);
		this.foreignKeys = new ForeignKeys(name, local, this.keys, others);
	}

	CoveredCache local() {
		return this.local;
	}

	Loads loads() {
		return this.loads;
	}

	Misses misses() {
		return this.misses;
	}

	Keys keys() {
		return this.keys;
	}

	boolean assumes(Assumption assumption) {
		return this.others.assumes(assumption, this.name);
	}

	/** Returns a new view of a provider's cache, which becomes a target. */
	Cache viewOf(Cache cache) {
		Target target = this.local.findTarget(cache);
		if (target != null) {
			return target.views().wrapper().apply(new CacheView(this, cache));
		}
		// As a target, it would report each eviction of another member as a change
		Cache unwrapped = this.local.findWrappedBy(cache).orElse(cache);
		return this.local.addTarget(unwrapped, this::onNativeChange)
			.views()
			.wrapper()
			.apply(new CacheView(this, unwrapped));
	}

	/** Returns whether the application has a region, or has loaded or evicted a key. */
	boolean isUsed() {
		return this.keys.hasAny() || this.local.hasRegions();
	}

	/** Returns the origin of the value that is loaded next. */
	Origin onMiss(Object key) {
		this.keys.learn(key);
		if (AclCaches.isOfAcls(key)) {
			this.others.onAcl(this.name);
		}
		return Origin.after(Versions.current(), this.local);
	}

	void put(Cache target, Object key, @Nullable Object value, Origin origin) {
		change(key, () -> this.local.replace(target, key, value, origin, false), new Change((committed) -> {
			if (!committed || !this.local.replace(target, key, value, origin, true)) {
				evictHere(key);
			}
		}, prepareSending(key), target));
	}

	void evict(Object key) {
		change(key, () -> this.local.drop(key), new Change((committed) -> evictHere(key), prepareSending(key), null));
	}

	private void evictHere(Object key) {
		invalidate((version) -> this.local.evict(key, version));
	}

	void clear() {
		change(null, this.local::dropAll, new Change((committed) -> clearHere(Set.of()), this::clearOthers, null));
	}

	private void change(@Nullable Object key, Runnable inTransaction, Change change) {
		Transaction transaction = Transaction.current();
		if (transaction == null) {
			change.complete(true);
			withoutTransaction((possible) -> possible.onChange(key, change.repetition()));
			return;
		}
		try {
			this.loads.forgetKept(key, transaction);
			inTransaction.run();
		}
		finally {
			PendingChanges.of(transaction, this, (pending) -> pending.add(key, change));
		}
	}

	/** Follows a store by code that may run in a reactive transaction unknowingly. */
	void evictAfterReactiveRollback(Object key) {
		if (Transaction.current() == null) {
			withoutTransaction((possible) -> possible.onStore(key));
		}
	}

	private void withoutTransaction(Consumer<PossibleChanges> change) {
		PossibleChanges.of(this.others.openTransactions(), this, change);
	}

	void clearHere(Set<Object> spared) {
		invalidate(
				spared.isEmpty() ? this.local::clear : (version) -> this.local.clearExcept(spared::contains, version));
	}

	void clearOthers() {
		this.others.send(Invalidation.ofAllKeys(this.name));
	}

	/** Encodes a key at once, as the application may change it before the commit. */
	private Runnable prepareSending(Object key) {
		Invalidation invalidation = new Invalidation(this.name, this.keys.encode(key));
		return () -> {
			this.foreignKeys.announce();
			this.others.send(invalidation);
		};
	}

	/** Follows a put that may be a load or a write. */
	void compare(Object key, @Nullable Object value, boolean stored) {
		if (!stored) {
			this.local.drop(key);
		}
		if (assumes(Assumption.PUT_IS_LOAD)) {
			return;
		}
		notifyOthers(key, this.comparisons.prepare(key, value));
	}

	/** The provider has applied the change here. */
	private void onNativeChange(@Nullable Object key) {
		if (key != null) {
			notifyOthers(key, prepareSending(key));
		}
		else {
			notifyOthers(CacheMessage.ALL_KEYS, this::clearOthers);
		}
	}

	/** Runs an announcement at the end of the transaction, or else at once. */
	private void notifyOthers(Object key, Runnable announcement) {
		Transaction transaction = Transaction.current();
		AtomicBoolean deferred = new AtomicBoolean();
		if (transaction != null) {
			PendingChanges.of(transaction, this, (pending) -> deferred.set(pending.addAnnouncement(announcement)));
		}
		else {
			withoutTransaction((possible) -> possible.onAnnouncement(key, announcement));
		}
		if (!deferred.get()) {
			announcement.run();
		}
	}

	void reportConditionalEviction() {
		this.local.notices
			.warnOnce("messaging.eviction-after-hit", this.name, "An eviction follows a hit of its key: cache '"
					+ this.name
					+ "'. If the code skips it where the key is absent, the other members serve the old value for up to "
					+ ClusterCaches.MAX_AGE_PROPERTY + ". Evict without that check.");
	}

	/** Tells the others of a change of a region, which has applied it here. */
	void announce() {
		review(this.local::clear);
		clearOthers();
	}

	Runnable reserve() {
		return this.others.reserve();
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
		if (message instanceof Comparison comparison) {
			this.comparisons.onMessage(comparison);
			this.foreignKeys.onComparison();
		}
		else if (message instanceof KeyFormats other) {
			this.foreignKeys.onFormats(other.formats());
		}
		else if (message instanceof Invalidation invalidation && invalidation.key().equals(CacheMessage.ALL_KEYS)) {
			onChange(this.local::clear);
		}
		else if (message instanceof Invalidation invalidation) {
			Optional<Object> known = this.keys.decode(invalidation.key());
			// A review decodes again, as this member may have used the types meanwhile
			onChange((version) -> known.or(() -> this.keys.decode(invalidation.key()))
				.ifPresent((key) -> this.local.evict(key, version)));
			this.foreignKeys.onEviction(known);
		}
	}

	private void onChange(LongConsumer invalidation) {
		this.local.onChangeByOthers();
		invalidation.accept(Versions.next());
		this.local.review(invalidation);
	}

	/** The other members, and what is known of the application. */
	interface Others {

		/** Returns whether a change of this thread can race with other members. */
		boolean canRace();

		/** Returns whether a replica has another version of the application. */
		boolean versionsDiffer();

		boolean assumes(Assumption assumption, String cache);

		OpenTransactions openTransactions();

		/** Notes that a cache holds the ACLs of Spring Security. */
		void onAcl(String cache);

		void send(CacheMessage message);

		/** Announces a message, and returns what to run when it is sent. */
		Runnable reserve();

	}

}
