package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that cannot travel by their fingerprints, so that a {@link Comparisons
 * comparison} need not clear the cache. A fingerprint has two parts, as neither suffices:
 * equal keys may differ in a field, and the hash code of an enum differs in each process.
 * The first fingerprint starts an index, so that a read never has to scan the keys.
 */
final class KeySearch {

	private static final String MARK = "#";

	/** So the index holds about twice the keys of the cache at most. */
	private static final int CHECKS_PER_STORE = 2;

	private final CoveredCache local;

	private final AtomicBoolean started = new AtomicBoolean();

	private final Map<Object, List<Entry>> byPart = new HashMap<>();

	/** All entries, in the order of the checks whether the cache still has them. */
	private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();

	KeySearch(CoveredCache local) {
		this.local = local;
	}

	static String fingerprintOf(Object key) {
		return MARK + key.hashCode() + MARK + QuickHash.forKeys().of(key);
	}

	static boolean isFingerprint(String text) {
		return text.startsWith(MARK);
	}

	/** Evicts the key of a fingerprint within the bound, unless its value is right. */
	void evictUnless(String fingerprint, Predicate<@Nullable Object> right) {
		if (!this.started.getAndSet(true)) {
			this.local.watchStores(this::onStore, this::forgetAll);
			QuickHash hash = QuickHash.forKeys();
			this.local.forEachTarget((target) -> CacheProviders.forEachKey(target, (key) -> add(Entry.of(key, hash))));
		}
		int middle = fingerprint.lastIndexOf(MARK);
		int code = Integer.parseInt(fingerprint.substring(1, middle));
		String fields = fingerprint.substring(middle + 1);
		this.local.review((version) -> {
			// Versions know a key only by its hash code, so this rejects a running load
			this.local.markEvicted(code, version);
			find(code, fields).forEach((entry) -> this.local.evictUnless(entry.key(), right, version));
		});
	}

	private synchronized List<Entry> find(int code, String fields) {
		return List.copyOf(this.byPart.getOrDefault(fields, this.byPart.getOrDefault(code, List.of())));
	}

	private void onStore(Object key) {
		add(Entry.of(key, QuickHash.forKeys()));
		for (int check = 0; check < CHECKS_PER_STORE; check++) {
			Entry oldest = this.entries.poll();
			if (oldest == null) {
				return;
			}
			if (this.local.contains(oldest.key())) {
				this.entries.add(oldest);
			}
			else {
				remove(oldest);
			}
		}
	}

	private synchronized void forgetAll() {
		this.byPart.clear();
		this.entries.clear();
	}

	private synchronized void add(Entry entry) {
		if (this.byPart.getOrDefault(entry.code(), List.of())
			.stream()
			.noneMatch((known) -> known.key().equals(entry.key()))) {
			entry.parts()
				.forEach((part) -> this.byPart.computeIfAbsent(part, (absent) -> new ArrayList<>(1)).add(entry));
			this.entries.add(entry);
		}
	}

	private synchronized void remove(Entry entry) {
		for (Object part : entry.parts()) {
			this.byPart.computeIfPresent(part, (same, all) -> (all.remove(entry) && all.isEmpty()) ? null : all);
		}
	}

	private record Entry(Object key, int code, String fields) {

		static Entry of(Object key, QuickHash hash) {
			return new Entry(key, key.hashCode(), hash.of(key));
		}

		List<Object> parts() {
			return this.fields.equals(QuickHash.NONE) ? List.of(this.code) : List.of(this.code, this.fields);
		}

	}

}
