package io.clusterboot.internal.spring.cache;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.spring.cache.AgeLimit.Expiry;
import io.clusterboot.internal.spring.cache.Reviews.Review;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;

/**
 * The caches of one name on this member, its <em>targets</em> and regions, and the two
 * rules that bound the staleness of their values. It sends nothing.
 * <ol>
 * <li>A value is stored only if its key has no invalidation after its {@link Origin}.
 * <li>A read first applies what is due: the {@link StalenessBound}, the {@link Reviews}
 * and the {@link AgeLimit}.
 * </ol>
 */
final class CoveredCache {

	private static final long APPLY_TIMEOUT_MS = 1000;

	final Notices notices;

	private final StalenessBound bound;

	private final List<Target> targets = new CopyOnWriteArrayList<>();

	private final List<SharedRegion.Storage> regions = new CopyOnWriteArrayList<>();

	/** Makes the check and the store atomic. No load runs under it. */
	private final Lock versionLock = new ReentrantLock();

	private long clearedAt;

	private volatile Consumer<Object> onStore = (key) -> {
	};

	private volatile Runnable beforeClearing = () -> {
	};

	private volatile long changedByOthersAt = Versions.FIRST;

	/**
	 * Lets readers wait for one that applies what is due, rather than repeat its work.
	 */
	private final ReentrantLock applying = new ReentrantLock();

	/** The lock of the bound guards this and the following fields. */
	private final Reviews reviews = new Reviews();

	private final AgeLimit ageLimit;

	private volatile long trustedUntilNanos;

	private long renewAtNanos;

	private @Nullable Review clearing;

	CoveredCache(StalenessBound bound, AgeLimit ageLimit, long clearedAt, Notices notices) {
		this.notices = notices;
		this.bound = bound;
		this.ageLimit = ageLimit;
		this.clearedAt = clearedAt;
		this.renewAtNanos = bound.nowNanos();
		this.trustedUntilNanos = this.renewAtNanos;
	}

	@Nullable Target findTarget(Cache cache) {
		for (Target target : this.targets) {
			// Not refersTo, which is a native call until the optimizing compiler has run
			if (target.cache().get() == cache) {
				return target;
			}
		}
		return null;
	}

	boolean hasTargets() {
		return !this.targets.isEmpty();
	}

	/**
	 * Returns the target whose view, or the native cache of whose view, a cache wraps.
	 */
	Optional<Cache> findWrappedBy(Cache cache) {
		return this.targets.stream()
			.filter((target) -> target.views().nativeCache() == cache.getNativeCache())
			.flatMap((target) -> Stream.ofNullable(target.cache().get()))
			.findFirst();
	}

	synchronized Target addTarget(Cache cache, Consumer<@Nullable Object> onNativeChange) {
		Target target = findTarget(cache);
		if (target == null) {
			this.targets.removeIf((other) -> other.cache().refersTo(null));
			target = new Target(new WeakReference<>(cache),
					CacheProviders.viewsOf(cache, new NativeWatch(this::enforceBound, onNativeChange)));
			this.targets.add(0, target);
		}
		return target;
	}

	void addRegion(SharedRegion.Storage region) {
		this.regions.add(region);
	}

	/** Sets what takes the key of each store, before any other store can follow. */
	void watchStores(Consumer<Object> onStore, Runnable beforeClearing) {
		this.beforeClearing = beforeClearing;
		this.onStore = onStore;
	}

	boolean contains(Object key) {
		return this.targets.stream()
			.map((target) -> target.cache().get())
			.anyMatch((cache) -> cache != null && CacheProviders.contains(cache, key));
	}

	boolean hasRegions() {
		return !this.regions.isEmpty();
	}

	long nowNanos() {
		return this.bound.nowNanos();
	}

	long boundNanos() {
		return this.bound.maxStalenessNanos();
	}

	/** Returns whether a member may have run the review of a message of that time. */
	boolean mayBeReviewed(long sentNanos) {
		return nowNanos() - sentNanos > boundNanos() / 2;
	}

	/** Precedes each read. */
	void enforceBound() {
		if (this.bound.nowNanos() - this.trustedUntilNanos >= 0) {
			this.bound.locked(this::renewTrust);
			applyDue();
		}
	}

	private void renewTrust() {
		long until = this.bound.renew();
		Expiry expiry = this.ageLimit.expire(this.bound.nowNanos());
		if (expiry != null) {
			addDue((version) -> expire(expiry));
		}
		this.renewAtNanos = this.ageLimit.next(until);
	}

	private void expire(Expiry expiry) {
		if (expiry.whole()) {
			distrustOnFailure(() -> this.regions.forEach(SharedRegion.Storage::expire));
		}
		forEachTarget((target) -> CacheProviders.expire(target, expiry));
	}

	/** Makes the next read clear the targets, or fail. */
	void distrust() {
		this.bound.locked(() -> {
			onChangeByOthers();
			if (this.clearing != null) {
				this.reviews.remove(this.clearing);
			}
			this.clearing = addDue(this::clear);
		});
	}

	private Review addDue(LongConsumer invalidation) {
		Review review = new Review(this.bound.nowNanos(), invalidation);
		this.reviews.add(review);
		this.trustedUntilNanos = review.dueNanos();
		return review;
	}

	/** Runs an invalidation before the first read after the bound of a change. */
	void review(LongConsumer invalidation) {
		review(invalidation, this.reviews::add);
	}

	/**
	 * Like {@link #review}, for one that covers many changes, and so never runs early.
	 */
	void reviewOnTime(LongConsumer invalidation) {
		review(invalidation, this.reviews::addOnTime);
	}

	private void review(LongConsumer invalidation, Consumer<Review> queue) {
		Review due = this.bound.readLocked(() -> {
			queue.accept(new Review(this.bound.endForChange(), invalidation));
			this.bound.lateEndForChange().ifPresent((late) -> queue.accept(new Review(late, invalidation)));
			return findDueLocked();
		});
		if (due != null) {
			applyDue();
		}
	}

	/**
	 * Runs the reviews that are due. A thread that waits for too long runs them as well,
	 * because it may hold a lock of the provider that the other one needs.
	 */
	void applyDue() {
		// A listener of the provider reads the cache
		if (this.applying.isHeldByCurrentThread()) {
			return;
		}
		boolean alone = awaitTurn();
		try {
			for (Review due = findDue(); due != null; due = findDue()) {
				run(due);
			}
		}
		finally {
			if (alone) {
				this.applying.unlock();
			}
		}
	}

	private boolean awaitTurn() {
		try {
			return this.applying.tryLock(APPLY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return this.applying.tryLock();
		}
	}

	private @Nullable Review findDue() {
		return this.bound.readLocked(this::findDueLocked);
	}

	private @Nullable Review findDueLocked() {
		long now = this.bound.nowNanos();
		this.trustedUntilNanos = this.reviews.next(now, this.renewAtNanos);
		return this.reviews.findDue(now);
	}

	private void run(Review review) {
		try {
			review.run(this.bound.nowNanos());
		}
		finally {
			this.bound.locked(() -> this.reviews.remove(review));
		}
	}

	/** Precedes the invalidation for a change of another member, also a possible one. */
	void onChangeByOthers() {
		this.changedByOthersAt = Versions.next();
	}

	/** Follows the clearing at the start, which no change has caused. */
	void forgetChangesByOthers() {
		this.changedByOthersAt = Versions.FIRST;
	}

	boolean isChangedByOthersAfter(long version) {
		return this.changedByOthersAt > version;
	}

	/** Returns whether a key has no invalidation after a version. */
	boolean isUnchanged(Object key, long since) {
		this.versionLock.lock();
		try {
			return this.clearedAt <= since && Versions.evictedAt(this, key) <= since;
		}
		finally {
			this.versionLock.unlock();
		}
	}

	/** Returns whether a target would still have a value that it has not taken. */
	boolean mayStillUse(Cache target, Object key, long version, long loadedNanos) {
		return isUnchanged(key, version)
				&& System.nanoTime() - loadedNanos < this.bound.lifetimeNanos(CacheProviders.expiryNanos(target));
	}

	/**
	 * Runs a store if the key has no invalidation after the origin, and says so. A value
	 * that may be older than a change of another member stays only until the bound.
	 */
	boolean storeIfUnchanged(Object key, Origin origin, Runnable store) {
		this.versionLock.lock();
		try {
			if (!isUnchanged(key, origin.since())) {
				return false;
			}
			store.run();
			this.onStore.accept(key);
		}
		finally {
			this.versionLock.unlock();
		}
		if (!origin.proven() && isChangedByOthersAfter(Versions.FIRST)) {
			review((version) -> drop(key));
		}
		return true;
	}

	/**
	 * Puts a written value into one target, and drops the key from the others. It drops
	 * it from all if it has an invalidation after the origin, because it is then unknown
	 * which of two writes the database holds.
	 * @param committed whether loads that have begun read an old value
	 * @return whether the value is stored
	 */
	boolean replace(Cache target, Object key, @Nullable Object value, Origin origin, boolean committed) {
		boolean stored = false;
		try {
			stored = storeIfUnchanged(key, origin, () -> {
				if (committed) {
					Versions.markEvicted(this, key, Versions.next());
				}
				target.put(key, value);
			});
			return stored;
		}
		finally {
			Cache spared = stored ? target : null;
			forEachTarget((other) -> {
				if (other != spared) {
					other.evict(key);
				}
			});
		}
	}

	void evict(Object key, long version) {
		markEvicted(key, version);
		drop(key);
	}

	/**
	 * Evicts a key, except from the targets that have a value that is known to be right.
	 */
	void evictUnless(Object key, Predicate<@Nullable Object> right, long version) {
		markEvicted(key, version);
		dropUnless(key, right);
	}

	void dropUnless(Object key, Predicate<@Nullable Object> right) {
		forEachTarget((target) -> {
			ValueWrapper present = CacheProviders.peek(target, key);
			if (present != null && !right.test(present.get())) {
				target.evict(key);
			}
		});
	}

	/** Takes no version, or the rejected loads of a busy key would reject the next. */
	void drop(Object key) {
		forEachTarget((target) -> target.evict(key));
	}

	void markEvicted(Object key, long version) {
		this.versionLock.lock();
		try {
			Versions.markEvicted(this, key, version);
		}
		finally {
			this.versionLock.unlock();
		}
	}

	void clear(long version) {
		markCleared(version);
		dropAll();
	}

	/** Clears the cache, except for the keys whose values are known to be right. */
	void clearExcept(Predicate<Object> right, long version) {
		markCleared(version);
		forEachTarget((target) -> CacheProviders.forEachKey(target, (key) -> {
			if (!right.test(key)) {
				target.evict(key);
			}
		}));
	}

	/** The regions are first, because a target may load its values from them. */
	private void markCleared(long version) {
		distrustOnFailure(() -> this.regions.forEach(SharedRegion.Storage::invalidate));
		this.versionLock.lock();
		try {
			this.clearedAt = Math.max(this.clearedAt, version);
		}
		finally {
			this.versionLock.unlock();
		}
	}

	void dropAll() {
		this.beforeClearing.run();
		forEachTarget(Cache::clear);
	}

	void forEachTarget(Consumer<Cache> invalidation) {
		distrustOnFailure(() -> {
			for (Target target : this.targets) {
				Cache cache = target.cache().get();
				if (cache != null) {
					invalidation.accept(cache);
				}
			}
		});
	}

	private void distrustOnFailure(Runnable invalidation) {
		try {
			invalidation.run();
		}
		catch (RuntimeException | Error ex) {
			distrust();
			throw ex;
		}
	}

	/**
	 * A provider's cache.
	 *
	 * @param cache the cache, which its manager may replace while the application holds
	 * it
	 * @param views gives a view the class of the cache
	 */
	record Target(WeakReference<Cache> cache, ProviderView.Factory views) {
	}

}
