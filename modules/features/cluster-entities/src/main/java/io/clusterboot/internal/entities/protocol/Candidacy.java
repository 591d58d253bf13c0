package io.clusterboot.internal.entities.protocol;

import java.util.List;
import java.util.function.Function;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardState.Aborting;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this host takes the shards of a type, and knows the hosts that do: the
 * <i>candidates</i>. A host refuses shards while it goes out of service, has no lease,
 * waits at its {@link RangeGate}, or cannot serve them.
 */
final class Candidacy {

	/**
	 * After this time without a lease, a host takes no shards. An election takes less.
	 */
	private static final long NO_LEASE_MS = LeaseTimes.INTERRUPTION_DELAY_MS - Pacing.RECHECK.ms();

	private final HostedType type;

	private final PeerHosts peers;

	private final Timing timing;

	private final @Nullable RangeGate gate;

	private final Function<String, ShardLock> claims;

	private List<NodeId> candidates = List.of();

	private long candidatesSince;

	private Service service = Service.ACTIVE;

	/** Whether the gate keeps this host from taking shards. */
	private boolean barred;

	/** When this host gives up waiting for the lease that it needs. */
	private long leaseBy = Long.MAX_VALUE;

	/** A private claim while this host has no lease, by which it notices the next one. */
	private @Nullable ShardLock leaseProbe;

	/** See {@link #watchLostShards}. */
	private boolean givesWay;

	Candidacy(HostedType type, PeerHosts peers, Timing timing, @Nullable RangeGate gate,
			Function<String, ShardLock> claims) {
		this.type = type;
		this.peers = peers;
		this.timing = timing;
		this.gate = gate;
		this.claims = claims;
	}

	/** Returns the hosts that take shards. */
	List<NodeId> candidates() {
		return this.candidates;
	}

	/** Returns since when the candidates are unchanged. */
	long stableSince() {
		return this.candidatesSince;
	}

	Service service() {
		return this.service;
	}

	/** Returns false if this host has gone further already. */
	boolean advanceTo(Service next, long now) {
		if (next.compareTo(this.service) < 0) {
			return false;
		}
		this.service = next;
		update(now);
		return true;
	}

	/** Whether this host gives up all shards: for good, or while it is on standby. */
	boolean isDraining() {
		return this.service != Service.ACTIVE || this.peers.hosts().standby();
	}

	/** Whether this host stops or retires, and serves calls because no other one does. */
	boolean isLastResort() {
		return (this.service == Service.STOPPING || this.service == Service.RETIRING) && this.candidates.isEmpty()
				&& !this.peers.hosts().standby();
	}

	boolean hasBegunToRetire() {
		return this.service.compareTo(Service.RETIRING) >= 0;
	}

	boolean isBarred() {
		return this.barred;
	}

	boolean awaitsLease() {
		return this.leaseBy != Long.MAX_VALUE;
	}

	boolean refusesShards() {
		return this.givesWay || this.barred || isDraining() || this.leaseProbe != null;
	}

	/** Call it when the hosts or their announcements have changed. */
	void update(long now) {
		Hosts hosts = this.peers.hosts();
		List<NodeId> candidates = hosts.up()
			.stream()
			.filter((host) -> !(host.equals(hosts.self()) ? refusesShards() : this.peers.of(host).refusing()))
			.toList();
		if (!candidates.equals(this.candidates)) {
			this.candidates = candidates;
			this.candidatesSince = now;
		}
	}

	void tick(long now) {
		watchLease(now);
		watchLostShards(now);
		watchGate(now);
	}

	/** Returns when the gate is due. */
	long watchGate(long now) {
		if (this.gate == null) {
			return Long.MAX_VALUE;
		}
		boolean called = isLastResort() && this.type.shards.stream().anyMatch((shard) -> shard.queued > 0);
		long due = this.gate.tick(this.peers.hosts().self(), called || !isDraining(),
				this.type.shards.stream().anyMatch((shard) -> !shard.isFree()), now);
		if (this.barred == this.gate.isOpen()) {
			this.barred = !this.barred;
			update(now);
		}
		return due;
	}

	/**
	 * A host that callers reach may not reach the leader. It must then send them to
	 * others, or the shards that prefer it would have no holder.
	 */
	private void watchLease(long now) {
		ShardLock probe = this.leaseProbe;
		ShardLock any = (probe != null) ? probe
				: this.type.shards.stream()
					.filter((shard) -> !shard.isFree())
					.findFirst()
					.map(Shard::lock)
					.orElse(null);
		if (any == null || any.hasLease() || isDraining() || (probe != null && probe.isLost())) {
			this.leaseBy = Long.MAX_VALUE;
		}
		else {
			// an idle host does not watch its lease, and the loss shows a long lack of it
			this.leaseBy = Math.min(this.leaseBy, any.isLost() ? now : now + this.timing.leases().stretch(NO_LEASE_MS));
		}
		if ((now >= this.leaseBy) != (probe != null)) {
			if (probe != null) {
				probe.release();
			}
			this.leaseProbe = (probe != null) ? null
					: this.claims.apply(this.type.name + "/" + this.peers.hosts().self());
			update(now);
		}
	}

	/**
	 * While an entity outlasts the loss of its shard, this host takes no shards, or the
	 * calls would return to that entity. Nor does it before it knows which ids are always
	 * on. If all hosts refuse, the first one serves.
	 */
	private void watchLostShards(long now) {
		Hosts hosts = this.peers.hosts();
		boolean stuck = this.type.shards.stream()
			.anyMatch((shard) -> shard.instances > 0
					&& (shard.isFree() || (shard.state instanceof Aborting aborting && now >= aborting.releaseBy())));
		boolean givesWay = (stuck || (this.type.alwaysOn != null && this.type.list() == null))
				&& (hosts.up().indexOf(hosts.self()) != 0 || !this.candidates.stream().allMatch(hosts.self()::equals));
		if (givesWay != this.givesWay) {
			this.givesWay = givesWay;
			update(now);
		}
	}

	/** The steps with which a host goes out of service, in their order. */
	enum Service {

		ACTIVE,

		/** See {@link Placement#stop}. */
		STOPPING,

		/** See {@link Placement#retire}. */
		RETIRING,

		/** See {@link Placement#drain}. */
		DRAINING

	}

}
