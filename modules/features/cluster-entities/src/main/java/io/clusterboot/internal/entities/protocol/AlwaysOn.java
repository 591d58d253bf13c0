package io.clusterboot.internal.entities.protocol;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Decides when the listed ids of one type are woken: whenever one has no instance, its
 * shard is served, and the pause after its last failure has ended. {@link WakeUps} report
 * the facts and queue the wake-ups.
 */
final class AlwaysOn {

	private static final long FIRST_PAUSE_MS = 100;

	private static final long LONGEST_PAUSE_MS = 30_000;

	/**
	 * A run may have done part of its work before it fails, and a slower schedule must
	 * keep its times.
	 */
	private static final long LONGEST_AFTER_RUN_MS = 2000;

	/** Keeps an entity that passivates itself at once from spinning. */
	private static final long AFTER_PASSIVATION_MS = 1000;

	/**
	 * An instance that lasts this long ends the failures, unless a schedule has failed.
	 */
	private static final long SOUND_MS = 10_000;

	/**
	 * An instance that still does its work after this time ends the doubling of pauses.
	 */
	private static final long WORKING_MS = 1000;

	/** With more failures in a row, an id is chronic. */
	private static final int RECENT_FAILURES = 3;

	private static final int MAX_EXAMPLES = 10;

	private static final Comparator<ListedId> BY_END_OF_PAUSE = Comparator
		.<ListedId>comparingLong((listed) -> listed.wakeAt)
		.thenComparing((listed) -> listed.id);

	/** Null until the list has been read. */
	@Nullable IdList list;

	/** No more wake-ups wait than can run, so the activation for a call need not wait. */
	private final int maxWaking;

	private final Set<ListedId> due = new LinkedHashSet<>();

	/** The ids in a pause that have worked until recently. They go first. */
	private final NavigableSet<ListedId> paused = new TreeSet<>(BY_END_OF_PAUSE);

	/** The other ids in a pause. */
	private final NavigableSet<ListedId> chronic = new TreeSet<>(BY_END_OF_PAUSE);

	private final Set<ListedId> waking = new HashSet<>();

	/** Those of them that have failed. They may hang again, so they leave some room. */
	private final Set<ListedId> retrying = new HashSet<>();

	/** When the ids that are awake after a failure count as sound, in that order. */
	private final Map<ListedId, Long> soundAt = new LinkedHashMap<>();

	private final Set<ListedId> failing = new LinkedHashSet<>();

	private int succeeded;

	AlwaysOn(int maxWaking) {
		this.maxWaking = maxWaking;
	}

	Set<String> idsOf(Shard shard) {
		return ((this.list != null) ? this.list : IdList.EMPTY).of(shard.number);
	}

	/** Returns the next id to wake; null if none is due, or if there is no room. */
	@Nullable ListedId next(long now) {
		while (now >= nextSoundAt()) {
			onSound(this.soundAt.keySet().iterator().next());
		}
		if (now >= nextPausedAt()) {
			return this.paused.first();
		}
		if (now >= nextChronicAt()) {
			return this.chronic.first();
		}
		return (this.waking.size() < this.maxWaking && !this.due.isEmpty()) ? this.due.iterator().next() : null;
	}

	/** Returns when {@link #next} has something to do without an input. */
	long dueAt() {
		return Math.min(nextSoundAt(), Math.min(nextPausedAt(), nextChronicAt()));
	}

	private long nextSoundAt() {
		return this.soundAt.isEmpty() ? Long.MAX_VALUE : this.soundAt.values().iterator().next();
	}

	private long nextPausedAt() {
		return nextRetryAt(this.paused, 4 * this.retrying.size() < 3 * this.maxWaking);
	}

	private long nextChronicAt() {
		return nextRetryAt(this.chronic, 2 * this.retrying.size() < this.maxWaking);
	}

	private long nextRetryAt(NavigableSet<ListedId> ids, boolean hasShare) {
		return (hasShare && this.waking.size() < this.maxWaking && !ids.isEmpty()) ? ids.first().wakeAt
				: Long.MAX_VALUE;
	}

	void onWaking(ListedId listed) {
		dequeue(listed);
		listed.state = ListedId.State.WAKING;
		this.waking.add(listed);
		if (listed.failures > 0) {
			this.retrying.add(listed);
		}
	}

	/** The instance exists, so the wake-up no longer keeps others waiting. */
	void onActive(ListedId listed) {
		dequeue(listed);
	}

	void onAwake(ListedId listed, long now) {
		dequeue(listed);
		listed.state = ListedId.State.AWAKE;
		listed.hasStarted = true;
		if (listed.failures > 0 && listed.failedRun == null) {
			this.soundAt.put(listed, now + SOUND_MS);
		}
	}

	/**
	 * It has neither an instance with schedules nor a wake-up, or its shard has changed.
	 */
	void sleep(ListedId listed) {
		dequeue(listed);
		listed.state = ListedId.State.ASLEEP;
		if (listed.shard.isServing()) {
			boolean recent = listed.hasStarted && listed.failures <= RECENT_FAILURES;
			((listed.wakeAt == Long.MIN_VALUE) ? this.due : recent ? this.paused : this.chronic).add(listed);
		}
	}

	void onPassivated(ListedId listed, long now) {
		listed.wakeAt = now + AFTER_PASSIVATION_MS;
	}

	/**
	 * The activation or the own work of an id has failed. A failed call of another does
	 * not count, as bad input must not keep an entity off.
	 */
	void onFailed(ListedId listed, Chore work, Reply failure, long now) {
		dequeue(listed);
		long longestMs = (work instanceof ScheduledRun run && run.rule().repeats()) ? LONGEST_AFTER_RUN_MS
				: LONGEST_PAUSE_MS;
		listed.pauseMs = (int) Math.min(longestMs, Math.max(FIRST_PAUSE_MS, 2L * listed.pauseMs));
		listed.wakeAt = now + listed.pauseMs;
		listed.failedRun = (work instanceof ScheduledRun) ? work : null;
		listed.cause = EntityStatistics.causeOf(failure);
		listed.failures++;
		listed.failureIntervalMs = (int) Math.min(Integer.MAX_VALUE, now - listed.failedAt);
		listed.failedAt = now;
		if (listed.isFailing()) {
			this.failing.add(listed);
		}
		if (listed.state == ListedId.State.ASLEEP) {
			// it has failed before its wake-up, and was taken from its queue
			sleep(listed);
		}
	}

	/** The own work of an id has succeeded. */
	void onSucceeded(ListedId listed, Chore work, long now) {
		if (!listed.hasSucceeded && (work instanceof ScheduledRun || listed.runs.length == 0)) {
			listed.hasSucceeded = true;
			this.succeeded++;
		}
		if (work.equals(listed.failedRun)) {
			onSound(listed);
		}
		else if (listed.failures > 0
				&& now + SOUND_MS - WORKING_MS >= this.soundAt.getOrDefault(listed, Long.MAX_VALUE)) {
			listed.pauseMs = 0;
		}
	}

	private void onSound(ListedId listed) {
		listed.failures = 0;
		listed.failedRun = null;
		listed.pauseMs = 0;
		this.soundAt.remove(listed);
		this.failing.remove(listed);
	}

	/** The id has left the list, or its shard has left this host. */
	void forget(ListedId listed) {
		this.succeeded -= listed.hasSucceeded ? 1 : 0;
		dequeue(listed);
		this.failing.remove(listed);
	}

	private void dequeue(ListedId listed) {
		this.due.remove(listed);
		this.paused.remove(listed);
		this.chronic.remove(listed);
		this.waking.remove(listed);
		this.retrying.remove(listed);
		this.soundAt.remove(listed);
	}

	/** Returns the ids that have failed this often in a row, by their shards. */
	Map<Shard, List<ListedId>> failing(int failures) {
		return this.failing.stream()
			.filter((listed) -> listed.failures >= failures)
			.collect(Collectors.groupingBy((listed) -> listed.shard));
	}

	/** Returns how many ids have succeeded at this host, and are not failing. */
	long working() {
		return this.succeeded - this.failing.stream().filter((listed) -> listed.hasSucceeded).count();
	}

	EntityStatistics.Listed statistics(int ids) {
		return new EntityStatistics.Listed(ids, this.failing.size(),
				this.failing.stream()
					.limit(MAX_EXAMPLES)
					.map((listed) -> new EntityStatistics.FailingId(listed.id, listed.failures, listed.cause))
					.toList());
	}

}
