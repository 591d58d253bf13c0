package io.clusterboot.internal.entities.protocol;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.clusterboot.NodeId;
import io.clusterboot.internal.jobs.schedule.FailoverPause;
import io.clusterboot.internal.time.Pacing;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the shards whose listed ids keep failing at this host, as a job is passed on.
 * Hosts announce where a shard has failed, and it goes only to a host where it has not,
 * and where most ids work. So an outage that all hosts share moves nothing.
 * <ul>
 * <li>A shard in which all entities fail tries each such host.</li>
 * <li>A shard with a sound entity moves once, as each move disturbs that entity. Such
 * shards go one at a time, and a move that has not helped stops the others for a
 * while.</li>
 * </ul>
 * A shard that was passed on still counts for its first host in the {@link Spread}, which
 * therefore gets neither this shard nor another one in return. A host forgets a shard
 * that works again at the end of its {@link FailoverPause}, and then gets its share
 * again.
 */
final class FailingShards {

	/** How long a shard fails before it moves. Other hosts announce an outage sooner. */
	private static final long FAILING_MS = Pacing.SEARCH.ms();

	private final HostedType type;

	private final PeerHosts peers;

	/** The shards of this host with an id that keeps failing, and since when. */
	private final Map<Shard, Long> failing = new HashMap<>();

	/** The shards that should move, and where. */
	private final Map<Shard, Move> targets = new HashMap<>();

	private final Map<Shard, PassedOn> passedOn = new HashMap<>();

	private final FailoverPause memory = new FailoverPause();

	/** Follows a move that has disturbed sound entities without helping. */
	private final FailoverPause restraint = new FailoverPause();

	/** When the next shard with a sound entity may move. */
	private long disturbAt = Long.MIN_VALUE;

	private boolean mostlyFailing;

	FailingShards(HostedType type, PeerHosts peers) {
		this.type = type;
		this.peers = peers;
	}

	/** Returns the shards that fail here, or were passed on for that reason. */
	BitSet failed() {
		return this.type.shardsWith((shard) -> this.failing.containsKey(shard)
				|| (this.passedOn.containsKey(shard) && this.passedOn.get(shard).kind() != Kind.RETRYABLE));
	}

	/** Whether most ids of this host fail, or it has passed them all on. */
	boolean isMostlyFailing() {
		return this.mostlyFailing;
	}

	/** Returns those that this host is the first to pass on. */
	BitSet lent() {
		BitSet lent = new BitSet();
		this.passedOn.forEach((shard, move) -> lent.set(shard.number, move.first()));
		// other hosts must not fill the gap while a shard is on its way
		this.targets.forEach((shard, move) -> lent.set(shard.number, !isLentByAnother(shard)));
		return lent;
	}

	/** Returns for each shard the candidate that has lent it; null for none. */
	@Nullable NodeId[] lenders(List<NodeId> candidates) {
		@Nullable NodeId[] lenders = new NodeId[Shards.COUNT];
		for (NodeId host : candidates) {
			ShardAnnouncement.Listed listed = this.peers.of(host).listed();
			BitSet lent = host.equals(this.peers.hosts().self()) ? lent()
					: (listed != null) ? listed.lent() : new BitSet();
			lent.stream().forEach((shard) -> lenders[shard] = host);
		}
		return lenders;
	}

	/** Returns where a shard should move; null if it should stay. */
	@Nullable NodeId targetOf(Shard shard) {
		Move move = this.targets.get(shard);
		return (move != null) ? move.target() : null;
	}

	/** Judges the failures. Call it every few seconds. */
	void review(List<NodeId> candidates, long now) {
		Map<Shard, Long> counts = Objects.requireNonNull(this.type.alwaysOn).countFailing(FailoverPause.FAILURES);
		// a shard that moves has lost its ids
		this.failing.keySet()
			.removeIf((shard) -> !counts.containsKey(shard) && shard.state != Shard.State.HANDING_OVER);
		counts.keySet().forEach((shard) -> this.failing.putIfAbsent(shard, now));
		EntityStatistics.Listed listed = Objects.requireNonNull(this.type.statistics().listed());
		forget(now);
		this.mostlyFailing = (listed.ids() > 0) ? 2 * listed.failing() > listed.ids() : !failed().isEmpty();
		this.targets.keySet().removeIf((shard) -> shard.successor == null);
		List<NodeId> sound = candidates.stream().filter(this::isSound).toList();
		for (Shard shard : this.type.shards) {
			Long ids = counts.get(shard);
			if (ids != null && shard.successor == null && now >= this.failing.getOrDefault(shard, now) + FAILING_MS) {
				choose(shard, hasSoundEntity(shard, ids), sound, now);
			}
		}
	}

	private static boolean hasSoundEntity(Shard shard, long failingIds) {
		return shard.listed.size() > failingIds || !shard.listed.keySet().containsAll(shard.mailboxes.keySet());
	}

	private void forget(long now) {
		this.passedOn.keySet()
			.removeIf((shard) -> shard.isOwned() || (!this.memory.lasts(now) && !hasFailedElsewhere(shard)));
		this.passedOn.replaceAll((shard, move) -> {
			if (move.kind() == Kind.DISTURBING && hasFailedElsewhere(shard)) {
				this.restraint.start(now);
				return new PassedOn(move.first(), Kind.FUTILE);
			}
			boolean triesAgain = move.kind() == Kind.ALL_FAILING && !this.memory.lasts(now);
			return triesAgain ? new PassedOn(move.first(), Kind.RETRYABLE) : move;
		});
	}

	private void choose(Shard shard, boolean disturbs, List<NodeId> sound, long now) {
		if (disturbs && (now < this.disturbAt || this.restraint.lasts(now) || hasFailedElsewhere(shard)
				|| this.targets.values().stream().anyMatch((move) -> move.kind() == Kind.DISTURBING))) {
			return;
		}
		NodeId target = Shards.preferredHost(this.type.name, shard.number,
				sound.stream().filter((host) -> !hasFailedAt(host, shard)).toList());
		if (target != null) {
			this.targets.put(shard, new Move(target, disturbs ? Kind.DISTURBING : Kind.ALL_FAILING));

		}
	}

	/** A released host would return the shard. */
	private boolean isSound(NodeId host) {
		ShardAnnouncement.Listed listed = this.peers.of(host).listed();
		return listed != null && !listed.mostlyFailing();
	}

	private boolean isLentByAnother(Shard shard) {
		return this.peers.hosts()
			.all()
			.stream()
			.map((host) -> this.peers.of(host).listed())
			.anyMatch((listed) -> listed != null && listed.lent().get(shard.number));
	}

	private boolean hasFailedElsewhere(Shard shard) {
		return this.peers.hosts().all().stream().anyMatch((host) -> hasFailedAt(host, shard));
	}

	private boolean hasFailedAt(NodeId host, Shard shard) {
		ShardAnnouncement.Listed listed = this.peers.of(host).listed();
		return listed != null && listed.failed().get(shard.number);
	}

	/** This host gives up a shard. Returns whether that is because it has failed here. */
	boolean onReleased(Shard shard, long now) {
		this.failing.remove(shard);
		Move move = this.targets.remove(shard);
		if (move == null || !move.target().equals(shard.successor)) {
			return false;
		}
		this.memory.start(now);
		if (move.kind() == Kind.DISTURBING) {
			// the next host needs that time to show whether the move has helped
			this.disturbAt = now + FAILING_MS;
		}
		this.passedOn.put(shard, new PassedOn(!isLentByAnother(shard), move.kind()));
		return true;
	}

	private record Move(NodeId target, Kind kind) {
	}

	/** A shard that this host has passed on, as the first host or as a later one. */
	private record PassedOn(boolean first, Kind kind) {
	}

	private enum Kind {

		/** The shard has no sound entity. */
		ALL_FAILING,

		/** It has one. */
		DISTURBING,

		/** It has one, and has failed at the next host too. */
		FUTILE,

		/** It has none and still fails elsewhere, so this host may try it again. */
		RETRYABLE

	}

}
