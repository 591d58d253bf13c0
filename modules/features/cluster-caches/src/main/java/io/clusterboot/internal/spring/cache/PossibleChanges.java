package io.clusterboot.internal.spring.cache;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import io.clusterboot.internal.spring.transactions.OpenTransactions;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.jspecify.annotations.Nullable;

/**
 * What code without a current transaction has done to one cache while a reactive
 * transaction was open, in which it may have run. A rollback drops the values that were
 * stored. A late commit repeats the changes, because the members may have loaded the old
 * values after their {@link Reviews}.
 */
final class PossibleChanges implements Transaction.Participant {

	/** They take up to 128 KB. A collision costs a load. */
	private static final int SLOTS = 1 << 20;

	private final SharedCache cache;

	private final Set<Object> stored = new HashSet<>();

	/** The slots of the stored keys beyond the capacity. */
	private final BitSet further = new BitSet();

	/** The last one of each key, and that of all keys for null. */
	private final Map<@Nullable Object, Sent> changes = new HashMap<>();

	private PossibleChanges(SharedCache cache) {
		this.cache = cache;
	}

	static void of(OpenTransactions open, SharedCache cache, Consumer<PossibleChanges> change) {
		for (Transaction transaction : open.all()) {
			transaction.join(Stage.CACHES, cache, () -> new PossibleChanges(cache), change);
		}
	}

	void onStore(Object key) {
		if (this.stored.size() < PendingChanges.CAPACITY) {
			this.stored.add(key);
		}
		else {
			this.further.set(slotOf(key));
		}
	}

	private static int slotOf(Object key) {
		return Math.floorMod(key.hashCode(), SLOTS);
	}

	void onChange(@Nullable Object key, Runnable repetition) {
		if (this.changes.size() <= PendingChanges.CAPACITY) {
			this.changes.put(key, new Sent(this.cache.local().nowNanos(), repetition));
		}
	}

	/**
	 * It does not replace an eviction of its key, as it may be the load of an old value.
	 */
	void onAnnouncement(Object key, Runnable repetition) {
		onChange(new Announced(key), repetition);
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		try {
			if (outcome != Outcome.COMMITTED) {
				PendingChanges.undo(this.stored, this.cache.local());
				if (!this.further.isEmpty()) {
					this.cache.local().clearExcept((key) -> !this.further.get(slotOf(key)), Versions.next());
				}
			}
		}
		finally {
			if (outcome != Outcome.ROLLED_BACK) {
				repeatEarlyChanges();
			}
		}
	}

	private void repeatEarlyChanges() {
		List<Sent> early = this.changes.values()
			.stream()
			.filter((sent) -> this.cache.local().mayBeReviewed(sent.nanos()))
			.toList();
		if (!early.isEmpty() && this.changes.size() > PendingChanges.CAPACITY) {
			this.cache.clearOthers();
			this.cache.clearHere(Set.of());
		}
		else {
			early.forEach((sent) -> sent.repetition().run());
		}
	}

	private record Announced(Object key) {
	}

	private record Sent(long nanos, Runnable repetition) {
	}

}
