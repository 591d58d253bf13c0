package io.clusterboot.internal.splits;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.Limits;
import io.clusterboot.internal.protocol.DatabaseMark;
import io.clusterboot.internal.protocol.DatabaseMark.State;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import io.clusterboot.internal.time.OutsiderTimes;

/**
 * Decides whether another process uses the database of this one. Each process writes a
 * row with a random id, and two processes share a database if <em>each</em> has read the
 * row of the other. One direction proves nothing, as a dump copies the rows of production
 * to staging. The rows of staging never reach production.
 * <p>
 * A proof lasts as long as both processes, so a failover or an outage does not affect it.
 * Times are monotonic ms. Not thread-safe.
 */
final class DatabaseProof {

	/** After a longer pause of this process, its row may have been deleted. */
	private static final long WRITTEN_FOR_MS = OutsiderTimes.ROW_RENEWAL_MS * 3 / 2;

	private final String id;

	/** Whether the row of a process was ever read; false if it was missed. */
	private final Map<String, Boolean> found = bounded();

	private State state = State.PENDING;

	private long writtenAt;

	DatabaseProof(String id) {
		this.id = id;
		this.found.put(id, true);
	}

	DatabaseMark mark(long now) {
		boolean paused = this.state == State.WRITTEN && now - this.writtenAt > WRITTEN_FOR_MS;
		return new DatabaseMark(this.id, paused ? State.PENDING : this.state);
	}

	void onRegistration(boolean written, long now) {
		this.state = written ? State.WRITTEN : State.AWAY;
		this.writtenAt = now;
	}

	void onEntries(List<Entry> entries) {
		entries.forEach((entry) -> onSearch(entry.id(), true));
	}

	void onSearch(String id, boolean exists) {
		this.found.merge(id, exists, Boolean::logicalOr);
	}

	boolean hasFound(String id) {
		return this.found.getOrDefault(id, false);
	}

	/** Decides on this node's half of the proof. */
	Step check(DatabaseMark other, long now) {
		if (hasFound(other.id())) {
			return Step.ACCEPT;
		}
		State own = mark(now).state();
		if (own != other.state() || own == State.PENDING) {
			return Step.WAIT;
		}
		if (own == State.WRITTEN) {
			return Step.SEARCH;
		}
		// Seed nodes must find each other during an outage. The proof follows later.
		return this.found.containsKey(other.id()) ? Step.WAIT : Step.ACCEPT;
	}

	/** Returns a map that forgets the entries that were not used for the longest time. */
	static <K, V> Map<K, V> bounded() {
		return new LinkedHashMap<>(16, 0.75f, true) {

			@Override
			protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
				return size() > Limits.MEMBERS;
			}

		};
	}

	/** What to do with a call. */
	enum Step {

		ACCEPT, SEARCH, WAIT

	}

}
