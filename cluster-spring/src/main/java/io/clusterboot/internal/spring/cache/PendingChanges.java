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

/**
 * What one transaction has done to one cache. A change counts and is sent only at the
 * end, because a load until then finds the old value or one that is rolled back. Beyond
 * {@link #CAPACITY} keys, the whole cache is cleared instead.
 */
final class PendingChanges implements Transaction.Participant {

	static final int CAPACITY = 10_000;

	private final SharedCache cache;

	/** The last one of each key. */
	private final Map<Object, Completion> changes = new LinkedHashMap<>();

	/** The same for the keys whose change a rollback to a savepoint may have undone. */
	private final Map<Object, Completion> doubtful = new LinkedHashMap<>();

	private final List<Runnable> comparisons = new ArrayList<>();

	/** The keys of loads, which may have read a change that is never committed. */
	private final Set<Object> loaded = new HashSet<>();

	private boolean clears;

	private @Nullable Runnable release;

	private PendingChanges(SharedCache cache) {
		this.cache = cache;
	}

	static void of(Transaction transaction, SharedCache cache, Consumer<PendingChanges> change) {
		transaction.join(Stage.CACHES, cache, () -> new PendingChanges(cache), change);
	}

	/** Adds the change of a key, or of all keys for null. */
	void add(@Nullable Object key, Completion completion) {
		reserve();
		if (key == null || this.changes.size() + this.doubtful.size() >= CAPACITY) {
			this.clears = true;
			this.changes.clear();
			this.doubtful.clear();
		}
		else {
			this.doubtful.remove(key);
			this.changes.put(key, completion);
		}
	}

	/** Returns false if there are too many. */
	boolean addComparison(Runnable comparison) {
		reserve();
		return this.comparisons.size() < CAPACITY && this.comparisons.add(comparison);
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
		List<Runnable> steps = new ArrayList<>();
		if (this.clears) {
			steps.add(this.cache::completeClearing);
		}
		this.doubtful.values().forEach((completion) -> steps.add(() -> completion.run(false)));
		this.changes.values().forEach((completion) -> steps.add(() -> completion.run(committed)));
		steps.addAll(this.comparisons);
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

	private void evictLoaded() {
		if (this.loaded.size() > CAPACITY) {
			this.cache.local().clear(Versions.next());
		}
		else {
			this.loaded.forEach((key) -> this.cache.local().evict(key, Versions.next()));
		}
		this.loaded.clear();
	}

	/** The rest of a change. */
	@FunctionalInterface
	interface Completion {

		/** Takes whether the change is known to be committed. */
		void run(boolean committed);

	}

}
