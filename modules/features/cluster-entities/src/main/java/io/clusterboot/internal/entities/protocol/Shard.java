package io.clusterboot.internal.entities.protocol;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardState.Aborting;
import io.clusterboot.internal.entities.protocol.ShardState.Claimed;
import io.clusterboot.internal.entities.protocol.ShardState.Free;
import io.clusterboot.internal.entities.protocol.ShardState.Moving;
import io.clusterboot.internal.entities.protocol.ShardState.Owned;
import io.clusterboot.internal.entities.protocol.ShardState.Serving;
import org.jspecify.annotations.Nullable;

/**
 * One shard at this host. Only {@link Placement} changes its {@link #state}, its
 * {@link #duty} and its {@link #redirect}. {@link Mailboxes} count what it contains, ask
 * whether it {@link #admits} a call, and report when it {@link #hasDrained}. The
 * {@link RunScheduler} keeps its {@link #times} and its {@link #progress}.
 */
final class Shard {

	/** A caller that finds no holder returns within this time. */
	private static final long RETURN_MS = 1000;

	/** A rebalance waits for a turn up to this age, as it pauses the other listed ids. */
	private static final long LONGEST_RUN_MS = 10_000;

	/** The same without another entity in the shard. */
	private static final long LONGEST_SOLE_RUN_MS = 300_000;

	final HostedType type;

	final int number;

	final Map<String, Mailbox> mailboxes = new LinkedHashMap<>();

	/** Its ids that are always on, while this host holds it. */
	final Map<String, ListedId> listed = new LinkedHashMap<>();

	/**
	 * How far its cron schedules have come under the last lock of this host. Null before
	 * the first one, and while its listed ids keep their own times.
	 */
	@Nullable CronTimes times;

	/** The times that this host has last announced while its listed ids were on. */
	@Nullable CronTimes progress;

	/** Whether its runs have changed since then. */
	boolean progressed;

	/** Whether its listed ids have got their schedules. */
	boolean scheduled;

	/** The scheduled runs that are in its mailboxes, or run. */
	int runs;

	ShardState state = new Free(Long.MIN_VALUE);

	/** Only advances, and outlasts a lock. */
	Duty duty = Duty.ALL;

	/**
	 * The answer to all calls; null if this host queues them. After each tick, it is null
	 * for a shard that is owned.
	 */
	Reply.@Nullable Redirect redirect;

	/** The mailboxes whose instances have yet to end for {@link Duty#SAVING}. */
	final Set<Mailbox> unsaved = new HashSet<>();

	/** The calls that have ever returned a stage. */
	long stages;

	/** Those of them that have yet to end. */
	int pendingTurns;

	/**
	 * Whether a turn has found the lease invalid, so that the others need not ask. It
	 * outlasts a lock, as the lease belongs to the process.
	 */
	private boolean lapsed;

	private long redirectsSince;

	private long redirectsUntil = Long.MIN_VALUE;

	int instances;

	int queued;

	/**
	 * The turns that run, by depth. The last entry counts all that stem from
	 * passivations.
	 */
	private final int[] turns = new int[Call.PASSIVATION_DEPTH + 1];

	Shard(HostedType type, int number) {
		this.type = type;
		this.number = number;
	}

	/** Returns the lock of a shard that is not free. */
	ShardLock lock() {
		return ((Claimed) this.state).lock();
	}

	@Nullable NodeId successor() {
		return this.state.successor();
	}

	boolean isFree() {
		return this.state instanceof Free;
	}

	boolean isOwned() {
		return this.state instanceof Owned;
	}

	boolean isServing() {
		return this.state instanceof Serving;
	}

	boolean isMoving(Moving.Step step) {
		return this.state instanceof Moving moving && moving.step() == step;
	}

	boolean isAborting() {
		return this.state instanceof Aborting;
	}

	/** Whether it is owned, and its instances have not ended for a move. */
	boolean hasEntities() {
		return isServing() || this.state instanceof Moving;
	}

	/** Whether the calls or the instances for which its state waits have ended. */
	boolean hasDrained() {
		return !isServing() && (this.instances == 0 || (isMoving(Moving.Step.FINISHING) && !runsCalls()));
	}

	/** Whether work may start. If not, the shard admits no call until it recovers. */
	boolean checkLease() {
		boolean held = lock().isHeld();
		this.lapsed |= !held;
		return held;
	}

	/** Returns whether a lapse has ended with this call. */
	boolean recover() {
		boolean recovers = this.lapsed && isOwned() && lock().isHeld();
		this.lapsed &= !recovers;
		return recovers;
	}

	boolean hasLapsed() {
		return this.lapsed;
	}

	/** Whether it has ids that are always on, wherever it is. */
	boolean isListed() {
		return this.type.alwaysOn != null && !this.type.alwaysOn.idsOf(this).isEmpty();
	}

	/**
	 * Whether a rebalance may keep waiting for the turns that run. A worker with a
	 * backlog is always busy, and would otherwise never move.
	 */
	boolean mayAwaitRuns(long now) {
		long longest = (this.listed.size() == 1 && this.instances == 1) ? LONGEST_SOLE_RUN_MS : LONGEST_RUN_MS;
		return isMoving(Moving.Step.FINISHING) && isListed()
				&& this.mailboxes.values()
					.stream()
					.allMatch((mailbox) -> (mailbox.turn == null || now < mailbox.turn.startedAt + longest)
							&& mailbox.size() == 0)
				&& !owesCronRun();
	}

	/** Whether a cron run is due, and has not started. */
	boolean owesCronRun() {
		return this.listed.values()
			.stream()
			.flatMap((id) -> Stream.of(id.runs))
			.anyMatch((run) -> run.rule().isCron() && (run.state == ScheduledRun.State.DUE
					|| run.state == ScheduledRun.State.QUEUED || run.state == ScheduledRun.State.UNCONFIRMED));
	}

	/** Returns whether it is the first call with which it {@link #keepsRedirecting}. */
	boolean onRedirected(long now) {
		boolean before = now < this.redirectsUntil && keepsRedirecting(this.redirectsUntil - RETURN_MS);
		this.redirectsSince = (now < this.redirectsUntil) ? this.redirectsSince : now;
		this.redirectsUntil = now + RETURN_MS;
		return !before && keepsRedirecting(now);
	}

	/** Whether callers keep returning, so that the known holder may be outdated. */
	boolean keepsRedirecting(long now) {
		return now < this.redirectsUntil && now >= this.redirectsSince + 2 * RETURN_MS;
	}

	void countTurn(int depth, int change) {
		this.turns[Math.min(depth, Call.PASSIVATION_DEPTH)] += change;
	}

	boolean runsCalls() {
		return lowestDepth() < Call.PASSIVATION_DEPTH;
	}

	/**
	 * Whether a call may start. During a hand-over, it must be deeper than a turn that
	 * runs. A running turn may wait for such a call, and the lowest depth only rises, so
	 * the shard becomes quiet under any load.
	 */
	boolean admits(int depth) {
		if (this.lapsed || isServing()) {
			return !this.lapsed;
		}
		// a call from the continuation of a stage looks like one from outside
		return this.state instanceof Moving moving && this.instances > 0
				&& (depth > lowestDepth() || (moving.unblocking() && (depth > 0 || this.pendingTurns > 0)));
	}

	private int lowestDepth() {
		int depth = 0;
		while (depth < Call.PASSIVATION_DEPTH && this.turns[depth] == 0) {
			depth++;
		}
		return depth;
	}

	/** What a shard does for its entities. Only a retiring host does less than all. */
	enum Duty {

		ALL,

		/** It serves calls, while the instances from before the retirement end. */
		SAVING,

		/** It serves calls, and wakes no listed id. */
		CALLS

	}

}
