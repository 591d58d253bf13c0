package io.clusterboot.internal.ownership;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The leader's record of when locks became free, from which it derives the
 * {@link Vacancy} of a grant. What it forgets shortens a vacancy, and never prolongs one.
 * Times are monotonic ms.
 */
final class FreedLocks {

	/** Limits the memory to about 1 MB with names of usual length. */
	static final int CAPACITY = 10_000;

	/** The oldest entry is the first one. */
	private final Map<String, Long> freedAt = new LinkedHashMap<>();

	/** The record is complete after this time. */
	private long completeSince = Long.MIN_VALUE / 2;

	void onFreed(String name, long now) {
		this.freedAt.remove(name);
		this.freedAt.put(name, now);
		if (this.freedAt.size() > CAPACITY) {
			Iterator<Long> oldest = this.freedAt.values().iterator();
			incompleteUntil(oldest.next());
			oldest.remove();
		}
	}

	/** Until this time, locks may have been held that the record does not have. */
	void incompleteUntil(long time) {
		this.completeSince = Math.max(this.completeSince, time);
	}

	Vacancy vacancy(String name, long now) {
		Long freed = this.freedAt.get(name);
		return (freed != null && freed >= this.completeSince) ? new Vacancy(now - freed, true)
				: new Vacancy(now - this.completeSince, false);
	}

}
