package io.clusterboot.internal.bucket4j.protocol;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketRules.Copy;
import org.jspecify.annotations.Nullable;

/**
 * The buckets in the memory of one node, and which of them their owners may lack. A copy
 * stays after it was handed over, or a node that cannot reach the owner would begin with
 * a full bucket again and again. A dropped bucket begins again with all its tokens. So a
 * new bucket displaces only one that has tokens left and is no emptier, and a flood of
 * keys neither locks new clients out nor resets a used limit.
 */
final class Copies {

	/** The heap of an entry beyond its key and its state. */
	private static final int OVERHEAD_BYTES = 200;

	/** Keeps the hand-over of many buckets from delaying commands. */
	private static final int BATCH_KEYS = 10_000;

	private static final int BATCH_BYTES = 128 * 1024;

	private final Map<String, Copy> copies = new LinkedHashMap<>();

	/** The owner that has confirmed the present state of a copy. */
	private final Map<String, NodeId> confirmedBy = new HashMap<>();

	private final Set<String> unsent = new LinkedHashSet<>();

	/**
	 * The copies that were not examined for room since their last change, oldest first.
	 */
	private final Set<String> unexamined = new LinkedHashSet<>();

	private final long maxBytes;

	private long bytes;

	private long confirmedBytes;

	Copies(long maxBytes) {
		this.maxBytes = maxBytes;
	}

	@Nullable Copy get(String key) {
		return this.copies.get(key);
	}

	/**
	 * Stores a copy if there is room. Copies of other owners, and buckets that exist here
	 * or on the host that hands them over, have as much again.
	 */
	boolean put(String key, Copy copy, boolean exists) {
		int growth = sizeOf(key, copy) - sizeOf(key, get(key));
		if ((growth > 0 && this.bytes + growth > 2 * this.maxBytes)
				|| (!exists && this.bytes - this.confirmedBytes + growth > this.maxBytes)) {
			return false;
		}
		forgetConfirmation(key);
		this.bytes += growth;
		this.copies.put(key, copy);
		this.unexamined.remove(key);
		this.unexamined.add(key);
		return true;
	}

	/**
	 * Drops a copy that may give way to a new one. Each change is examined only once, so
	 * a memory of used limits costs no search for each further key.
	 * @return false if there is none
	 */
	boolean displaceFor(Copy newcomer, BucketRules rules) {
		for (Iterator<String> keys = this.unexamined.iterator(); keys.hasNext();) {
			String key = keys.next();
			keys.remove();
			Copy copy = Objects.requireNonNull(get(key));
			if (rules.hasTokens(copy) && !rules.isEmptier(copy, newcomer)) {
				remove(key);
				return true;
			}
		}
		return false;
	}

	private void forgetConfirmation(String key) {
		if (this.confirmedBy.remove(key) != null) {
			this.confirmedBytes -= sizeOf(key, get(key));
		}
	}

	static int sizeOf(String key, @Nullable Copy copy) {
		return (copy != null) ? OVERHEAD_BYTES + 2 * key.length() + copy.state().length : 0;
	}

	void remove(String key) {
		forgetConfirmation(key);
		this.bytes -= sizeOf(key, this.copies.remove(key));
		this.unsent.remove(key);
		this.unexamined.remove(key);
	}

	/** Removes the copies that have been full since a time. */
	void removeFull(long since) {
		this.copies.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().fullAt() <= since)
			.map(Map.Entry::getKey)
			.toList()
			.forEach(this::remove);
	}

	void clear() {
		List.copyOf(this.copies.keySet()).forEach(this::remove);
	}

	void markUnsent(String key) {
		this.unsent.add(key);
	}

	void markAllUnsent() {
		this.unsent.addAll(this.copies.keySet());
	}

	void forgetConfirmations() {
		this.confirmedBy.clear();
		this.confirmedBytes = 0;
	}

	/** Records a confirmation, unless the copy has changed since it was sent. */
	@SuppressWarnings("ReferenceEquality")
	void confirm(String key, Copy sent, NodeId owner) {
		if (get(key) == sent && this.confirmedBy.put(key, owner) == null) {
			this.confirmedBytes += sizeOf(key, sent);
		}
	}

	/**
	 * Takes the next copies that their owners have not confirmed.
	 * @param ownerOf returns null if no other host owns the key
	 */
	Map<NodeId, Map<String, Copy>> takeUnsent(Function<String, @Nullable NodeId> ownerOf) {
		Map<NodeId, Map<String, Copy>> batches = new LinkedHashMap<>();
		Iterator<String> keys = this.unsent.iterator();
		for (int count = 0, size = 0; keys.hasNext() && count < BATCH_KEYS && size < BATCH_BYTES; count++) {
			String key = keys.next();
			keys.remove();
			Copy copy = get(key);
			NodeId owner = ownerOf.apply(key);
			if (copy != null && owner != null && !owner.equals(this.confirmedBy.get(key))) {
				batches.computeIfAbsent(owner, (id) -> new LinkedHashMap<>()).put(key, copy);
				size += sizeOf(key, copy);
			}
		}
		return batches;
	}

	boolean isUnsent(String key) {
		return this.unsent.contains(key);
	}

	boolean hasUnsent() {
		return !this.unsent.isEmpty();
	}

	int count() {
		return this.copies.size();
	}

	long bytes() {
		return this.bytes;
	}

}
