package io.clusterboot.internal.entities.protocol;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.clusterboot.internal.sharing.Finding;
import org.jspecify.annotations.Nullable;

/**
 * The shards and the instances of one type at this host. {@link Mailboxes} change its
 * fields, unless these name another class.
 */
public final class HostedType {

	/** Each call may wait for a chain of this many nested ones. */
	private static final int NESTED_FACTOR = 16;

	final String name;

	final long idleTimeoutMs;

	final List<Shard> shards;

	/** The instances that may become idle. The first one was called longest ago. */
	final MailboxList byLastCall = new MailboxList();

	final ActivationBackoff backoff = new ActivationBackoff();

	/** Null for a type without a list of ids. */
	final @Nullable AlwaysOn alwaysOn;

	/** Null for a type without a schedule. */
	final @Nullable RunScheduler scheduler;

	final Lane calls;

	final Lane nestedCalls;

	/** For activations. */
	final Lane starts;

	final Lane nestedStarts;

	/** For instances that end while no call waits for them. */
	final Lane endings;

	/** Null unless it lists few ids. {@link PreferredHosts} set it. */
	PreferredHosts.@Nullable Loads loads;

	/** Whether this host stops, and leaves the scheduled runs to another one. */
	boolean yieldsRuns;

	/** Whether any call has arrived at this host. */
	boolean called;

	/** Includes those that are being activated, and those that end. */
	int instances;

	int endingInstances;

	/** The size of the calls that wait or run. */
	long bytes;

	long activations;

	long passivations;

	long discards;

	long rejections;

	/** {@link Placement} counts these and the lost ones. */
	long shardsMoved;

	long shardsLost;

	/** Each {@link Mailbox} counts its own. */
	long timersDropped;

	HostedType(String name, long idleTimeoutMs, boolean alwaysOn, @Nullable RunScheduler scheduler,
			MailboxLimits limits) {
		this.scheduler = scheduler;
		this.alwaysOn = alwaysOn ? new AlwaysOn(limits.activations()) : null;
		this.name = name;
		this.idleTimeoutMs = idleTimeoutMs;
		this.calls = new Lane(limits.calls());
		this.nestedCalls = new Lane(NESTED_FACTOR * limits.calls());
		this.starts = new Lane(limits.activations());
		this.nestedStarts = new Lane(NESTED_FACTOR * limits.activations());
		this.endings = new Lane(limits.activations());
		this.shards = IntStream.range(0, Shards.COUNT).mapToObj((number) -> new Shard(this, number)).toList();
	}

	/**
	 * Returns the ids that are always on; null until they are read, or without a list.
	 */
	public @Nullable IdList list() {
		return (this.alwaysOn != null) ? this.alwaysOn.list : null;
	}

	BitSet shardsWith(Predicate<Shard> condition) {
		BitSet numbers = new BitSet(Shards.COUNT);
		for (Shard shard : this.shards) {
			if (condition.test(shard)) {
				numbers.set(shard.number);
			}
		}
		return numbers;
	}

	/** Returns the answer to all calls for an id; null if this host takes them. */
	public Reply.@Nullable Redirect redirectFor(String id) {
		return this.shards.get(Shards.of(id)).redirect;
	}

	public @Nullable Object instanceOf(String id) {
		Mailbox mailbox = this.shards.get(Shards.of(id)).mailboxes.get(id);
		return (mailbox != null) ? mailbox.instance : null;
	}

	/** Says what an entity does, if this host has it or its shard. It changes nothing. */
	public List<Finding> find(String id, long now) {
		Shard shard = this.shards.get(Shards.of(id));
		Mailbox mailbox = shard.mailboxes.get(id);
		String place = "Shard " + shard.number + describe(shard);
		ListedId listed = shard.listed.get(id);
		if (listed != null && listed.isFailing()) {
			return List.of(new Finding("failing",
					place + ". It has failed " + listed.failures + " times in a row, last with " + listed.cause));
		}
		if (mailbox == null) {
			return shard.isOwned() ? List.of(new Finding("inactive", place)) : List.of();
		}
		String queue = "Queued calls: " + mailbox.size() + ". " + place;
		Turn turn = mailbox.turn;
		if (turn != null) {
			return List.of(new Finding("busy", "In " + turn + " for " + (now - turn.startedAt) + " ms. " + queue));
		}
		return List.of(new Finding((mailbox.size() > 0) ? "waiting" : "idle", queue));
	}

	private static String describe(Shard shard) {
		if (shard.isServing()) {
			return shard.hasLapsed() ? " waits for its lease" : " is served here";
		}
		return shard.isOwned() ? " is about to move" : shard.isAborting() ? " was lost" : " is not granted yet";
	}

	public EntityStatistics statistics() {
		int held = 0;
		int queued = 0;
		int listed = 0;
		for (Shard shard : this.shards) {
			held += shard.isOwned() ? 1 : 0;
			queued += shard.queued;
			listed += shard.listed.size();
		}
		return new EntityStatistics(this.name, held, this.instances, queued, this.activations, this.passivations,
				this.discards, this.rejections, this.shardsMoved, this.shardsLost, this.timersDropped,
				(this.alwaysOn != null) ? this.alwaysOn.statistics(listed) : null,
				(this.scheduler != null) ? this.scheduler.statistics() : null);
	}

}
