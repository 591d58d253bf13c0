package io.clusterboot.internal.spring.cache;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.transactions.Transaction;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueRetrievalException;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * Stores loaded values, which no other member is notified of, and lets concurrent callers
 * of {@code @Cacheable(sync = true)} share one load. The providers' own methods for that
 * are of no use: an eviction waits for their load, and a clearing overlooks it.
 */
final class Loads {

	private final CoveredCache cache;

	private final SharedCache shared;

	/** The values of {@code READ_UNCOMMITTED}, if such transactions may share them. */
	private final KeptValues uncommitted = new KeptValues();

	private final Map<Entry, Load> running = new ConcurrentHashMap<>();

	/** Saves a second lookup, which would count as a miss, unless a load has ended. */
	private final AtomicLong ended = new AtomicLong();

	Loads(SharedCache shared, CoveredCache cache) {
		this.cache = cache;
		this.shared = shared;
	}

	/** Returns whether the value is stored for all readers. */
	boolean put(Cache target, Object key, @Nullable Object value, Origin origin) {
		return store(target, key, value, origin, () -> target.put(key, value));
	}

	@Nullable ValueWrapper putIfAbsent(Cache target, Object key, @Nullable Object value, Origin origin) {
		AtomicReference<@Nullable ValueWrapper> present = new AtomicReference<>(findKept(target, key));
		boolean stored = present.get() == null
				&& store(target, key, value, origin, () -> present.set(target.putIfAbsent(key, value)));
		return (stored || present.get() != null) ? present.get() : target.get(key);
	}

	private boolean store(Cache target, Object key, @Nullable Object value, Origin origin, Runnable store) {
		evictAfterRollback(key);
		if (!origin.uncommitted() && this.cache.storeIfUnchanged(key, origin, store)) {
			return true;
		}
		if (origin.uncommitted() && this.shared.assumes(Assumption.NO_DIRTY_READS)
				&& this.cache.isUnchanged(key, origin.since())) {
			this.uncommitted.put(target, key, value, origin.missedAt());
		}
		else {
			origin.scopes().forEach((scope) -> scope.values().put(target, key, value, scope.version()));
		}
		return false;
	}

	/** Returns a value that only the current transaction or request may use. */
	@Nullable ValueWrapper findKept(Cache target, Object key) {
		for (KeptValues scope : scopes(Transaction.current())) {
			KeptValues.Kept kept = scope.find(target, key);
			if (kept != null && this.cache.mayStillUse(target, key, kept.version(), kept.nanos())) {
				return new SimpleValueWrapper(kept.value());
			}
		}
		return null;
	}

	/** Precedes a change in a transaction, which takes its version only at the end. */
	void forgetKept(@Nullable Object key, Transaction transaction) {
		scopes(transaction).forEach((scope) -> this.cache.forEachTarget((target) -> scope.forget(target, key)));
	}

	private List<KeptValues> scopes(@Nullable Transaction transaction) {
		WebRequests.Request request = WebRequests.current();
		return Stream
			.of(Origin.keptBy(transaction), (request != null) ? request.kept() : null,
					(transaction != null && transaction.readsUncommitted()) ? this.uncommitted : null)
			.filter(Objects::nonNull)
			.toList();
	}

	/** Returns what the provider would for a value that it has. */
	@Nullable CompletableFuture<?> retrieve(Cache target, Object key) {
		CompletableFuture<?> present = target.retrieve(key);
		ValueWrapper kept = (present == null) ? findKept(target, key) : null;
		return (kept != null) ? CompletableFuture.completedFuture(allowsNull(target) ? kept : kept.get()) : present;
	}

	/** A load may have read a change of its transaction that is never committed. */
	void evictAfterRollback(Object key) {
		Transaction transaction = Transaction.current();
		if (transaction != null && !transaction.isReadOnly()) {
			PendingChanges.of(transaction, this.shared, (pending) -> pending.onLoad(key));
		}
	}

	@Nullable Object get(Cache target, Object key, Callable<?> loader) {
		while (true) {
			this.cache.enforceBound();
			long endedBefore = this.ended.get();
			ValueWrapper value = target.get(key);
			value = (value != null) ? value : findKept(target, key);
			if (value != null) {
				return value.get();
			}
			Entry entry = new Entry(target, key);
			Load own = new Load(this.shared.onMiss(key), Thread.currentThread(), new CompletableFuture<>());
			Load load = joinOrBegin(entry, own);
			if (load.equals(own)) {
				return run(entry, own, loader, endedBefore);
			}
			// After a failure, the next caller tries its own loader
			value = load.result().exceptionally((failure) -> null).join();
			if (value != null) {
				return value.get();
			}
		}
	}

	private @Nullable Object run(Entry entry, Load load, Callable<?> loader, long endedBefore) {
		ValueWrapper value = null;
		try {
			value = (this.ended.get() != endedBefore) ? entry.target().get(entry.key()) : null;
			if (value == null) {
				value = new SimpleValueWrapper(call(entry.key(), loader));
				put(entry.target(), entry.key(), value.get(), load.origin());
				this.shared.evictAfterReactiveRollback(entry.key());
			}
			return value.get();
		}
		finally {
			end(entry, load);
			load.result().complete(value);
		}
	}

	private static @Nullable Object call(Object key, Callable<?> loader) {
		try {
			return loader.call();
		}
		catch (Exception ex) {
			throw new ValueRetrievalException(key, loader, ex);
		}
	}

	CompletableFuture<?> retrieve(Cache target, Object key, Supplier<? extends CompletableFuture<?>> loader) {
		this.cache.enforceBound();
		long endedBefore = this.ended.get();
		CompletableFuture<?> present = retrieve(target, key);
		if (present != null) {
			return present.thenApply(Loads::unwrap);
		}
		Entry entry = new Entry(target, key);
		Load own = new Load(this.shared.onMiss(key), null, new CompletableFuture<>());
		Load load = joinOrBegin(entry, own);
		if (load.equals(own)) {
			start(entry, own, loader, endedBefore);
		}
		return load.result()
			.thenCompose((value) -> (value != null) ? CompletableFuture.completedFuture(value.get())
					: retrieve(target, key, loader).thenApply(Object.class::cast));
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the load's result receives a failure
	private void start(Entry entry, Load load, Supplier<? extends CompletableFuture<?>> loader, long endedBefore) {
		try {
			// Another thread may store the value
			evictAfterRollback(entry.key());
			this.shared.evictAfterReactiveRollback(entry.key());
			CompletableFuture<?> present = (this.ended.get() != endedBefore) ? entry.target().retrieve(entry.key())
					: null;
			CompletableFuture<?> loaded = (present != null) ? present.thenApply(Loads::unwrap)
					: loader.get().whenComplete((value, failure) -> {
						if (failure == null && (value != null || allowsNull(entry.target()))) {
							put(entry.target(), entry.key(), value, load.origin());
						}
					});
			loaded.whenComplete((value, failure) -> {
				end(entry, load);
				if (failure != null) {
					load.result().completeExceptionally(failure);
				}
				else {
					load.result().complete(new SimpleValueWrapper(value));
				}
			});
		}
		catch (RuntimeException | Error ex) {
			end(entry, load);
			load.result().complete(null);
			throw ex;
		}
	}

	private static boolean allowsNull(Cache target) {
		return target instanceof AbstractValueAdaptingCache adapting && adapting.isAllowNullValues();
	}

	private static @Nullable Object unwrap(@Nullable Object value) {
		return (value instanceof ValueWrapper wrapper) ? wrapper.get() : value;
	}

	/**
	 * Returns the load to wait for. One that began before an invalidation would return a
	 * stale value, and one of this thread would never end. An uncommitted value serves
	 * only a caller that could read it itself.
	 */
	private Load joinOrBegin(Entry entry, Load own) {
		while (true) {
			Load other = this.running.putIfAbsent(entry, own);
			if (other == null) {
				return own;
			}
			if (other.thread() != Thread.currentThread()
					&& (!other.origin().uncommitted() || own.origin().uncommitted())
					&& this.cache.isUnchanged(entry.key(), other.origin().since())) {
				return other;
			}
			if (this.running.replace(entry, other, own)) {
				return own;
			}
		}
	}

	private void end(Entry entry, Load load) {
		this.ended.incrementAndGet();
		this.running.remove(entry, load);
	}

	/** The hash is kept, so that a loader that changes its key leaves no entry behind. */
	private record Entry(Cache target, Object key, int hash) {

		Entry(Cache target, Object key) {
			this(target, key, key.hashCode());
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Entry entry && this.target == entry.target && this.key.equals(entry.key);
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

	/**
	 * A running load.
	 *
	 * @param origin that of its value
	 * @param thread the thread that it blocks; null if it is asynchronous
	 * @param result its value; null if those that wait have to try again
	 */
	private record Load(Origin origin, @Nullable Thread thread, CompletableFuture<@Nullable ValueWrapper> result) {

	}

}
