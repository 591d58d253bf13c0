package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * What one transaction has done to one cache. A change counts and is sent only at the
 * end, because a load until then finds the old value or one that is rolled back. Beyond
 * {@link #CAPACITY} keys, the other members clear the whole cache instead, and only the
 * puts that the cache still holds are remembered.
 */
final class PendingChanges implements Transaction.Participant {

	static final int CAPACITY = 10_000;

	private final SharedCache cache;

	private final boolean readOnly;

	/** The last one of each key. */
	private final Map<Object, Change> changes = new LinkedHashMap<>();

	/** The same for the keys whose change a rollback to a savepoint may have undone. */
	private final Map<Object, Change> doubtful = new LinkedHashMap<>();

	/**
	 * The messages for which this member has nothing to complete, such as comparisons.
	 */
	private final List<Runnable> announcements = new ArrayList<>();

	/** The keys of loads, which may have read a change that is never committed. */
	private final Set<Object> loaded = new HashSet<>();

	private Clearing clearing = Clearing.NONE;

	private int limit = CAPACITY;

	/** The number of announcements that were sent at once, and the time of the first. */
	private int sentEarly;

	private long sentEarlyNanos;

	private @Nullable Runnable release;

	private PendingChanges(SharedCache cache, boolean readOnly) {
		this.readOnly = readOnly;
		this.cache = cache;
	}

	static void of(Transaction transaction, SharedCache cache, Consumer<PendingChanges> change) {
		transaction.join(Stage.CACHES, cache, () -> new PendingChanges(cache, transaction.isReadOnly()), change);
	}

	/** Adds the change of a key, or of all keys for null. */
	void add(@Nullable Object key, Change change) {
		reserve();
		if (key == null) {
			this.clearing = Clearing.ALL;
			this.changes.clear();
			this.doubtful.clear();
			return;
		}
		this.doubtful.remove(key);
		this.changes.put(key, change);
		if (this.changes.size() + this.doubtful.size() > this.limit) {
			shrink();
		}
	}

	private void shrink() {
		int before = this.changes.size() + this.doubtful.size();
		// A provider that fails must not leave a forgotten change without a clearing
		Clearing earlier = this.clearing;
		this.clearing = earlier.orAtLeast(Clearing.ALL_BUT_PUTS);
		this.doubtful.clear();
		this.changes.entrySet().removeIf((change) -> !change.getValue().isHeld(change.getKey()));
		if (this.changes.size() == before) {
			this.clearing = earlier.orAtLeast(Clearing.OTHERS);
		}
		this.limit = Math.max(CAPACITY, 2 * this.changes.size());
	}

	/** Returns false if there are too many, so that it has to be sent at once. */
	boolean addAnnouncement(Runnable announcement) {
		reserve();
		if (this.announcements.size() < CAPACITY) {
			return this.announcements.add(announcement);
		}
		if (this.sentEarly++ == 0) {
			this.sentEarlyNanos = this.cache.local().nowNanos();
		}
		return false;
	}

	/** Returns whether others may have loaded an old value after an announcement. */
	private boolean hasSentTooEarly() {
		return !this.readOnly && (this.sentEarly > Reviews.CAPACITY
				|| (this.sentEarly > 0 && this.cache.local().mayBeReviewed(this.sentEarlyNanos)));
	}

	void onLoad(Object key) {
		if (this.loaded.size() <= CAPACITY) {
			this.loaded.add(key);
		}
	}

	private void reserve() {
		if (this.release == null) {
			this.release = this.cache.reserve();
		}
	}

	/** It is unknown which changes and loads have followed the savepoint. */
	@Override
	public void onRollbackTo(Object savepoint) {
		this.doubtful.putAll(this.changes);
		this.changes.clear();
		evictLoaded();
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		boolean committed = outcome == Outcome.COMMITTED;
		if (hasSentTooEarly()) {
			this.clearing = this.clearing.orAtLeast(Clearing.OTHERS);
		}
		List<Runnable> steps = new ArrayList<>();
		this.doubtful.values().forEach((change) -> steps.add(() -> complete(change, false)));
		this.changes.values().forEach((change) -> steps.add(() -> complete(change, committed)));
		steps.addAll(switch (this.clearing) {
			case NONE -> List.<Runnable>of();
			case OTHERS -> List.<Runnable>of(this.cache::clearOthers);
			case ALL_BUT_PUTS -> clearingExcept(new HashSet<>(this.changes.keySet()));
			case ALL -> clearingExcept(Set.of());
		});
		steps.addAll(this.announcements);
		if (!committed) {
			steps.add(this::evictLoaded);
		}
		if (this.release != null) {
			steps.add(this.release);
		}
		for (Runnable step : steps) {
			try {
				step.run();
			}
			catch (RuntimeException ex) {
				Loggers.MESSAGING.error("A cache has failed at the end of a transaction. Its next read clears it", ex);
			}
		}
	}

	private void complete(Change change, boolean committed) {
		if (this.clearing == Clearing.NONE) {
			change.complete(committed);
		}
		else {
			change.here().run(committed);
		}
	}

	private List<Runnable> clearingExcept(Set<Object> spared) {
		return List.of(() -> this.cache.clearHere(spared), this.cache::clearOthers);
	}

	private void evictLoaded() {
		undo(this.loaded, this.cache.local());
		this.loaded.clear();
	}

	/** Evicts keys on this member. Beyond the capacity, the set is incomplete. */
	static void undo(Set<Object> keys, CoveredCache cache) {
		if (keys.size() > CAPACITY) {
			cache.clear(Versions.next());
		}
		else {
			keys.forEach((key) -> cache.evict(key, Versions.next()));
		}
	}

	/** What is cleared at the end, from least to most. */
	private enum Clearing {

		NONE, OTHERS, ALL_BUT_PUTS, ALL;

		Clearing orAtLeast(Clearing other) {
			return (compareTo(other) < 0) ? other : this;
		}

	}

	/**
	 * The rest of a change.
	 *
	 * @param here completes it on this member
	 * @param send notifies the others
	 * @param target that of a put
	 */
	record Change(Completion here, Runnable send, @Nullable Cache target) {

		void complete(boolean committed) {
			try {
				this.here.run(committed);
			}
			finally {
				this.send.run();
			}
		}

		/** Returns what repeats the change. It does not hold the value of a put. */
		Runnable repetition() {
			return (this.target != null) ? this.send : () -> complete(true);
		}

		boolean isHeld(Object key) {
			return this.target != null && CacheProviders.contains(this.target, key);
		}

	}

	@FunctionalInterface
	interface Completion {

		/** Takes whether the change is known to be committed. */
		void run(boolean committed);

	}

}
