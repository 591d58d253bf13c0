package io.clusterboot.internal.entities.protocol;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardState.HandingOver;
import io.clusterboot.internal.jobs.schedule.FailoverPause;
import io.clusterboot.internal.time.Pacing;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the shards whose listed ids keep failing at this host, as a job is passed on.
 * Hosts announce where a shard has failed, and it goes only to a host where it has not,
 * and where most ids are known to work. A host without ids gets one shard to find that
 * out. So an outage that all hosts share moves next to nothing.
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

	/** A shard stays away for this many of its runs, as its return may cost three. */
	private static final int INTERVALS = 100;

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

	/** The hosts to which a shard may go, and since when. */
	private final Map<NodeId, Long> refuges = new LinkedHashMap<>();

	private boolean working;

	FailingShards(HostedType type, PeerHosts peers) {
		this.type = type;
		this.peers = peers;
	}

	/** Returns the shards that fail here, or were passed on for that reason. */
	BitSet failed() {
		return this.type.shardsWith((shard) -> this.failing.containsKey(shard)
				|| (this.passedOn.containsKey(shard) && this.passedOn.get(shard).kind() != Kind.RETRYABLE));
	}

	/**
	 * Whether most ids of this host have succeeded here, and are not failing. Without
	 * ids, whether it has passed on none recently.
	 */
	boolean isWorking() {
		return this.working;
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
		for (NodeId host : hasHostWithoutList(candidates) ? List.<NodeId>of() : candidates) {
			ShardAnnouncement.Listed listed = this.peers.of(host).listed();
			BitSet lent = host.equals(this.peers.hosts().self()) ? lent()
					: (listed != null) ? listed.lent() : new BitSet();
			lent.stream().forEach((shard) -> lenders[shard] = host);
		}
		return lenders;
	}

	/**
	 * Returns the lenders that have passed on all their ids, and should get no others.
	 */
	Set<NodeId> broken(@Nullable NodeId[] lenders, @Nullable NodeId[] holders) {
		Set<NodeId> broken = Stream.of(lenders)
			.flatMap(Stream::ofNullable)
			.filter((host) -> !isWorking(host))
			.collect(Collectors.toCollection(HashSet::new));
		this.type.shards.stream()
			.filter((shard) -> lenders[shard.number] == null && shard.isListed())
			.forEach((shard) -> broken.remove(holders[shard.number]));
		return broken;
	}

	/** Returns where a shard should move; null if it should stay. */
	@Nullable NodeId targetOf(Shard shard) {
		Move move = this.targets.get(shard);
		return (move != null) ? move.target() : null;
	}

	/** Judges the failures. Call it every few seconds. */
	void review(List<NodeId> candidates, long now) {
		AlwaysOn alwaysOn = Objects.requireNonNull(this.type.alwaysOn);
		Map<Shard, List<ListedId>> failingIds = alwaysOn.failing(FailoverPause.FAILURES);
		// a shard that moves has lost its ids
		this.failing.keySet()
			.removeIf((shard) -> !failingIds.containsKey(shard) && !(shard.state instanceof HandingOver));
		failingIds.keySet().forEach((shard) -> this.failing.putIfAbsent(shard, now));
		int listed = this.type.shards.stream().mapToInt((shard) -> shard.listed.size()).sum();
		this.working = (listed > 0) ? 2 * alwaysOn.working() > listed
				: this.passedOn.values().stream().noneMatch((move) -> remembers(move, now));
		forget(now);
		watchRefuges(candidates, now);
		this.targets.keySet().removeIf((shard) -> shard.successor() == null);
		for (Shard shard : this.type.shards) {
			List<ListedId> ids = failingIds.get(shard);
			if (ids != null && shard.successor() == null && now >= this.failing.getOrDefault(shard, now) + FAILING_MS) {
				choose(shard, ids, now);
			}
		}
	}

	private void watchRefuges(List<NodeId> candidates, long now) {
		Map<NodeId, Long> before = Map.copyOf(this.refuges);
		this.refuges.clear();
		for (NodeId host : hasHostWithoutList(candidates) ? List.<NodeId>of() : candidates) {
			if (!host.equals(this.peers.hosts().self()) && isWorking(host)) {
				this.refuges.put(host, before.getOrDefault(host, now));
			}
		}
	}

	/**
	 * A host whose version of the application lists no ids knows of no failures, and
	 * would move shards back. One that has announced nothing yet may be such a host.
	 */
	private boolean hasHostWithoutList(List<NodeId> candidates) {
		return candidates.stream()
			.anyMatch((host) -> !host.equals(this.peers.hosts().self()) && this.peers.of(host).listed() == null);
	}

	private boolean isWorking(NodeId host) {
		ShardAnnouncement.Listed listed = this.peers.of(host).listed();
		return host.equals(this.peers.hosts().self()) ? this.working : listed != null && listed.working();
	}

	private boolean hasNoIds(NodeId host) {
		return this.peers.of(host).held().stream().mapToObj(this.type.shards::get).noneMatch(Shard::isListed);
	}

	private void forget(long now) {
		this.passedOn.entrySet()
			.removeIf((entry) -> entry.getKey().isOwned()
					|| (!remembers(entry.getValue(), now) && !hasFailedElsewhere(entry.getKey())));
		this.passedOn.replaceAll((shard, move) -> {
			if (move.kind() == Kind.DISTURBING && hasFailedElsewhere(shard)) {
				this.restraint.start(now);
				return move.as(Kind.FUTILE);
			}
			return (move.kind() == Kind.ALL_FAILING && !remembers(move, now)) ? move.as(Kind.RETRYABLE) : move;
		});
	}

	private boolean remembers(PassedOn move, long now) {
		return this.memory.lasts(now) || now < move.until();
	}

	private void choose(Shard shard, List<ListedId> ids, long now) {
		boolean disturbs = shard.listed.size() > ids.size()
				|| !shard.listed.keySet().containsAll(shard.mailboxes.keySet());
		if (disturbs && (now < this.disturbAt || this.restraint.lasts(now) || hasFailedElsewhere(shard)
				|| this.targets.values().stream().anyMatch((move) -> move.kind() == Kind.DISTURBING))) {
			return;
		}
		// after a shared outage, the ids of this host may just not have run again
		long failedAt = ids.stream().mapToLong((id) -> id.failedAt).max().orElseThrow();
		NodeId target = Shards.preferredHost(this.type.name, shard.number,
				this.refuges.entrySet()
					.stream()
					.filter((refuge) -> refuge.getValue() < failedAt && !hasFailedAt(refuge.getKey(), shard))
					.map(Map.Entry::getKey)
					.toList());
		if (target != null) {
			long intervalMs = ids.stream().mapToLong((id) -> id.failureIntervalMs).min().orElseThrow();
			this.targets.put(shard, new Move(target, disturbs ? Kind.DISTURBING : Kind.ALL_FAILING, intervalMs));
			if (hasNoIds(target)) {
				// it has yet to show that anything works there
				this.refuges.remove(target);
			}
		}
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
		if (move == null || !move.target().equals(shard.successor())) {
			return false;
		}
		this.memory.start(now);
		if (move.kind() == Kind.DISTURBING) {
			// the next host needs that time to show whether the move has helped
			this.disturbAt = now + FAILING_MS;
		}
		this.passedOn.put(shard,
				new PassedOn(!isLentByAnother(shard), move.kind(), now + INTERVALS * move.intervalMs()));
		return true;
	}

	private record Move(NodeId target, Kind kind, long intervalMs) {
	}

	/**
	 * A shard that this host has passed on.
	 *
	 * @param first whether no other host has done so before
	 * @param until when this host may forget it at the earliest
	 */
	private record PassedOn(boolean first, Kind kind, long until) {

		PassedOn as(Kind next) {
			return new PassedOn(this.first, next, this.until);
		}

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
