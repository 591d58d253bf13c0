package io.clusterboot.internal.spring.cache;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.cache.Transactions.Completion;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * A name in {@code clusterboot.cache.names}, and the changes that reach all members. A
 * change applies here at once. In a transaction, it applies again at the end and is only
 * then sent, because a load until then finds the old value or one that is rolled back.
 */
final class SharedCache {

	private final String name;

	private final CoveredCache local;

	private final Consumer<Invalidation> others;

	/** Announces an invalidation, and returns what to run when it is sent. */
	private final Supplier<Runnable> reservations;

	private final KeyCodec keys;

	private final Loads loads;

	private final Set<Class<?>> reportedKeyTypes = ConcurrentHashMap.newKeySet();

	SharedCache(String name, CoveredCache local, KeyCodec keys, Consumer<Invalidation> others,
			Supplier<Runnable> reservations) {
		this.name = name;
		this.local = local;
		this.keys = keys;
		this.others = others;
		this.reservations = reservations;
		this.loads = new Loads(local, keys);
	}

	CoveredCache local() {
		return this.local;
	}

	Loads loads() {
		return this.loads;
	}

	void put(Cache target, Object key, @Nullable Object value, long since) {
		AtomicLong stored = new AtomicLong(CoveredCache.NOT_STORED);
		change(invalidationOf(key), () -> stored.set(this.local.replace(target, key, value, since)), (committed) -> {
			if (committed && stored.get() != CoveredCache.NOT_STORED) {
				this.local.replace(target, key, value, stored.get());
			}
			else {
				this.local.evict(key);
			}
		});
	}

	void evict(Object key) {
		change(invalidationOf(key), () -> this.local.evict(key), (committed) -> this.local.evict(key));
	}

	void clear() {
		change(Invalidation.ofAllKeys(this.name), this.local::clear, (committed) -> this.local.clear());
	}

	private void change(Invalidation invalidation, Runnable now, Completion afterTransaction) {
		if (!Transactions.isActive()) {
			runAndSend(now, invalidation);
			return;
		}
		Runnable release = this.reservations.get();
		Transactions.defer((committed) -> {
			try {
				runAndSend(() -> afterTransaction.run(committed), invalidation);
			}
			finally {
				release.run();
			}
		});
		now.run();
	}

	private void runAndSend(Runnable change, Invalidation invalidation) {
		try {
			change.run();
		}
		finally {
			this.others.accept(invalidation);
		}
	}

	private Invalidation invalidationOf(Object key) {
		Optional<String> text = this.keys.encode(key);
		if (text.isEmpty() && this.reportedKeyTypes.add(key.getClass())) {
			Loggers.MESSAGING.warn("Cannot send a key of cache '{}': {}. The other members clear the whole cache "
					+ "instead. Use keys of up to {} characters that consist of texts, numbers, UUIDs, dates, enums, "
					+ "records and lists. In Kotlin, annotate a data class with @JvmRecord.", this.name,
					key.getClass().getName(), KeyCodec.MAX_LENGTH);
		}
		return new Invalidation(this.name, text.orElse(""));
	}

	void onInvalidation(Invalidation invalidation) {
		Optional<Object> key = invalidation.isOfAllKeys() ? Optional.empty() : this.keys.decode(invalidation.key());
		key.ifPresentOrElse(this.local::evict, this.local::clear);
	}

}
