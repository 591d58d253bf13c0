package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that cannot travel by their fingerprints, so that a {@link Comparisons
 * comparison} need not clear the cache. A fingerprint has two parts, as neither suffices:
 * equal keys may differ in a field, and the hash code of an enum differs in each process.
 */
final class KeySearch {

	private static final String MARK = "#";

	/** A search reads all keys, so it serves all fingerprints of its time. */
	private static final int SEARCHES_PER_BOUND = 10;

	private final CoveredCache local;

	private @Nullable Search open;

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
		int middle = fingerprint.lastIndexOf(MARK);
		Search opened = add(new Wanted(Integer.parseInt(fingerprint.substring(1, middle)),
				fingerprint.substring(middle + 1), right));
		if (opened != null) {
			this.local.review((version) -> run(close(opened), version));
		}
	}

	/** Returns the search if it is new. */
	private synchronized @Nullable Search add(Wanted wanted) {
		long now = this.local.nowNanos();
		if (this.open != null && now - this.open.openedNanos() < this.local.boundNanos() / SEARCHES_PER_BOUND) {
			this.open.wanted().add(wanted);
			return null;
		}
		this.open = new Search(now, new ArrayList<>(List.of(wanted)));
		return this.open;
	}

	private synchronized List<Wanted> close(Search search) {
		if (search.equals(this.open)) {
			this.open = null;
		}
		return search.wanted();
	}

	private void run(List<Wanted> all, long version) {
		Map<Object, List<Object>> found = new HashMap<>();
		for (Wanted wanted : all) {
			// Versions know a key only by its hash code, so this rejects a running load
			this.local.markEvicted(wanted.code(), version);
			found.put(wanted.code(), new ArrayList<>());
			if (!wanted.fields().equals(ValueHash.NONE)) {
				found.put(wanted.fields(), new ArrayList<>());
			}
		}
		boolean readable = all.stream().anyMatch((wanted) -> !wanted.fields().equals(ValueHash.NONE));
		QuickHash fields = QuickHash.forKeys();
		this.local.forEachTarget((target) -> CacheProviders.forEachKey(target, (key) -> {
			for (Object part : List.of(key.hashCode(), readable ? fields.of(key) : ValueHash.NONE)) {
				List<Object> keys = found.get(part);
				if (keys != null) {
					keys.add(key);
				}
			}
		}));
		for (Wanted wanted : all) {
			List<Object> exact = found.getOrDefault(wanted.fields(), List.of());
			List<Object> keys = exact.isEmpty() ? found.getOrDefault(wanted.code(), List.of()) : exact;
			keys.forEach((key) -> this.local.evictUnless(key, wanted.right(), version));
		}
	}

	private record Search(long openedNanos, List<Wanted> wanted) {
	}

	private record Wanted(int code, String fields, Predicate<@Nullable Object> right) {
	}

}
