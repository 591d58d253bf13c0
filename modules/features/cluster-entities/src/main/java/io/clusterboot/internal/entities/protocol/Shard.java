package io.clusterboot.internal.entities.protocol;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * One shard at this host. {@link Placement} and {@link HandOver} set its state, and
 * {@link Mailboxes} count what it contains.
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

	State state = State.FREE;

	/** Null while the shard is free. */
	@Nullable ShardLock lock;

	/**
	 * A private lock, whose grant proves that the leader knows the claim and grants keys.
	 */
	@Nullable ShardLock probe;

	/** The host to which the shard is offered. */
	@Nullable NodeId successor;

	/** The end of the present step, or of the pause before the next attempt. */
	long until = Long.MIN_VALUE;

	/** The answer to all calls; null if this host queues them. */
	Reply.@Nullable Redirect redirect;

	/** Whether a turn has found the lease invalid, so that the others need not ask. */
	boolean lapsed;

	/** Whether a stage was cancelled, which does not prove that its work has ended. */
	boolean mayStillWork;

	Duty duty = Duty.ALL;

	/** The mailboxes whose instances have yet to end for {@link Duty#SAVING}. */
	final Set<Mailbox> unsaved = new HashSet<>();

	/** When the present state began. */
	long since;

	/** Whether a hand-over that is stuck admits further calls for a moment. */
	boolean unblocking;

	/** When {@link #unblocking} changes. */
	long unblockAt;

	int pendingTurns;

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

	ShardLock lock() {
		return Objects.requireNonNull(this.lock);
	}

	void enter(State next, long until, Mailboxes mailboxes, long now) {
		this.state = next;
		this.until = until;
		this.since = now;
		this.unblocking = false;
		this.unblockAt = now + HandOver.FINISH_MS;
		this.type.changed = true;
		mailboxes.onShardChanged(this, now);
	}

	void setSuccessor(@Nullable NodeId next) {
		this.type.moves += ((next != null) ? 1 : 0) - ((this.successor != null) ? 1 : 0);
		this.successor = next;
		this.type.changed = true;
	}

	boolean isOwned() {
		return hasEntities() || this.state == State.HANDING_OVER;
	}

	/** Whether it is owned, and its instances have not ended for a move. */
	boolean hasEntities() {
		return this.state == State.SERVING || this.state == State.FINISHING || this.state == State.PASSIVATING;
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
		return this.state == State.FINISHING && isListed()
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
		if (this.lapsed || this.state == State.SERVING) {
			return !this.lapsed;
		}
		// a call from the continuation of a stage looks like one from outside
		return isOwned() && this.instances > 0
				&& (depth > lowestDepth() || (this.unblocking && (depth > 0 || this.pendingTurns > 0)));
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

	enum State {

		/** This host has no claim. */
		FREE,

		/** This host waits for the lock. */
		CLAIMING,

		/** Calls run while the lease is valid. */
		SERVING,

		/** The running calls finish, so that the shard can move. */
		FINISHING,

		/** The instances are passivated, so that the shard can move. */
		PASSIVATING,

		/** The next holder gets the times of the cron runs. */
		HANDING_OVER,

		/** The turns are interrupted, and the instances are discarded. */
		ABORTING

	}

}
