package io.clusterboot.internal.entities.protocol;

import java.util.BitSet;
import java.util.Objects;
import java.util.function.Function;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Candidacy.Service;
import io.clusterboot.internal.entities.protocol.CronHandOver.Announced;
import io.clusterboot.internal.entities.protocol.ShardState.Aborting;
import io.clusterboot.internal.entities.protocol.ShardState.Claiming;
import io.clusterboot.internal.entities.protocol.ShardState.Free;
import io.clusterboot.internal.entities.protocol.ShardState.HandingOver;
import io.clusterboot.internal.entities.protocol.ShardState.Moving;
import io.clusterboot.internal.entities.protocol.ShardState.Serving;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Decides which shards of one type this host claims, serves and hands over. Inputs only
 * record facts, and {@link #tick} derives each step from them. No other class changes a
 * {@link ShardState}.
 * <p>
 * A host claims a shard when a call for it arrives and it knows no holder, or when the
 * holder offers it. {@link HandOver} is the part of that holder.
 * <p>
 * A shard with listed ids needs no call. The host that {@link Spread} names claims it,
 * and any other one if it stays without a holder, as the lists of hosts may differ.
 *
 * @see Candidacy
 * @see PreferredHosts
 * @see CronHandOver
 */
public final class Placement {

	/** How long a shard with listed ids is left to the host that should claim it. */
	private static final PeerWait ORPHAN = PeerWait.DIAL;

	/** The pause after a claim that was refused. */
	private static final long CLAIM_RETRY_MS = 1000;

	/**
	 * Longer than interrupted work may take under a lost lock. The lock has then ended in
	 * any case, and an entity that still runs blocks only its own mailbox.
	 */
	private static final long ABORT_MS = LeaseTimes.STOP_TIMEOUT_MS + Pacing.RECHECK.ms();

	/** All hosts have a lease again within this time after the first one. */
	private static final long RECOVERY_MS = 1000;

	/**
	 * How long a new host waits for its first call before it accepts a second shard. With
	 * more shards, that call comes sooner in proportion.
	 */
	private static final long FIRST_CALL_MS = 1000;

	/**
	 * How often a shard is examined while its calls wait for something without an input.
	 */
	private static final long URGENT_TICK_MS = 25;

	/** The same while a claim, an offer or a lease is awaited. */
	private static final long TICK_MS = 250;

	private final HostedType type;

	private final Mailboxes mailboxes;

	private final Output output;

	private final PeerHosts peers;

	private final Timing timing;

	private final Candidacy candidacy;

	private final PreferredHosts preferred;

	private final FailingShards failing;

	private final HandOver handOver;

	/** Null for a type without a cron schedule. */
	private final @Nullable CronHandOver cron;

	/** From when this host claims each shard with listed ids and without a holder. */
	private long adoptAt = Long.MAX_VALUE;

	private final @Nullable RangeGate gate;

	private long acceptAt = Long.MIN_VALUE;

	private BitSet accepted = new BitSet();

	private boolean refusing;

	/** Whether the other hosts may need a new announcement. */
	private boolean changed;

	/** When the listed ids are next reviewed. */
	private long reviewAt = Long.MIN_VALUE;

	/** Whether others may depend on this host, as it has had a call or a shard. */
	private boolean involved;

	/**
	 * Creates the placement.
	 * @param gate null unless the ids are a range
	 */
	public Placement(HostedType type, Mailboxes mailboxes, Hosts hosts, Timing timing, @Nullable RangeGate gate,
			Output output, long now) {
		this.gate = gate;
		this.timing = timing;
		this.type = type;
		this.mailboxes = mailboxes;
		this.output = output;
		this.peers = new PeerHosts(hosts, timing, output::send);
		this.candidacy = new Candidacy(type, this.peers, timing, gate, output::claim);
		this.failing = new FailingShards(type, this.peers);
		this.preferred = new PreferredHosts(type, mailboxes.types(), this.peers, this.candidacy, this.failing);
		// the other half of a message is more than the rest of an announcement needs
		this.cron = (type.scheduler == null || type.scheduler.cronRules().isEmpty()) ? null : new CronHandOver(type,
				this.peers, timing, (gate != null) ? gate.size : 0, output.maxPayloadBytes() / 2, now);
		this.handOver = new HandOver(type, mailboxes, this.peers, this.candidacy, this.preferred, timing,
				output::onMovePostponed);
		this.candidacy.update(now);
	}

	public void onHosts(Hosts hosts, long now) {
		if (!hosts.equals(this.peers.hosts())) {
			this.peers.onHosts(hosts);
			if (this.cron != null) {
				this.cron.onHosts(now);
			}
			this.changed = true;
			this.candidacy.update(now);
			if (hosts.leaving()) {
				// the leader soon ignores this node, so there is no time for offers
				drain(0, now);
			}
		}
	}

	public void onAnnouncement(NodeId from, ShardAnnouncement announcement, long now) {
		this.changed |= this.peers.onAnnouncement(from, announcement);
		if (this.cron != null) {
			this.cron.onAnnouncement(from, announcement, now);
		}
		this.candidacy.update(now);
	}

	/**
	 * Gives up all shards for good.
	 * @param successorWaitMs after this time, shards are released without a successor
	 */
	public void drain(long successorWaitMs, long now) {
		giveUpShards(Service.DRAINING, successorWaitMs, now);
	}

	/**
	 * Offers the shards to the hosts that take them, and begins no scheduled run while
	 * there is one. Without such a host, nothing changes for the instances, their runs
	 * and their calls.
	 */
	public void stop(long now) {
		this.candidacy.advanceTo(Service.STOPPING, now);
	}

	/**
	 * Gives up all shards like {@link #drain}, but only passivates its instances, and
	 * still serves calls, while no other host takes shards.
	 */
	public void retire(long successorWaitMs, long now) {
		giveUpShards(Service.RETIRING, successorWaitMs, now);
	}

	private void giveUpShards(Service step, long successorWaitMs, long now) {
		if (this.candidacy.advanceTo(step, now)) {
			this.handOver.awaitSuccessorsUntil(now + successorWaitMs);
		}
	}

	/**
	 * Interrupts all entities for good. A shard is released only when they have ended.
	 */
	public void abort(long now) {
		drain(0, now);
		this.type.shards.stream().filter(Shard::isOwned).forEach((shard) -> abort(shard, Long.MAX_VALUE, now));
		this.type.shards.forEach((shard) -> updateRedirect(shard, now));
	}

	/** Whether this host gives up all shards: for good, or while it is on standby. */
	public boolean isDraining() {
		return this.candidacy.isDraining();
	}

	/** See {@link Candidacy#isLastResort}. */
	public boolean isLastResort() {
		return this.candidacy.isLastResort();
	}

	/** Whether all instances that this host had when it began to retire have ended. */
	public boolean isRetired() {
		return this.candidacy.hasBegunToRetire() && this.type.shards.stream()
			.allMatch((shard) -> shard.duty == Shard.Duty.CALLS || (!shard.isOwned() && shard.instances == 0));
	}

	/** Whether this host has drained, and has neither locks nor instances. */
	public boolean isDrained() {
		return this.candidacy.service() == Service.DRAINING
				&& this.type.shards.stream().allMatch((shard) -> shard.isFree() && shard.instances == 0);
	}

	/** Whether this host holds the shard of an id, or is the one to claim it. */
	public boolean isResponsibleFor(String id) {
		Shard shard = this.type.shards.get(Shards.of(id));
		return shard.isOwned() || (shard.redirect == null && this.preferred.isSelf(shard));
	}

	/** While this host waits for a lock, the others probably wait for theirs too. */
	private void watchOrphans(long now) {
		boolean orphans = this.type.alwaysOn != null && this.candidacy.candidates().contains(this.peers.hosts().self())
				&& this.type.shards.stream().anyMatch(this::isOrphan)
				&& this.type.shards.stream().noneMatch((shard) -> shard.state instanceof Claiming && isOrphan(shard));
		this.adoptAt = orphans ? Math.min(this.adoptAt, now + this.timing.of(ORPHAN)) : Long.MAX_VALUE;
	}

	private boolean isOrphan(Shard shard) {
		return !shard.isOwned() && shard.isListed() && this.peers.holder(shard.number) == null;
	}

	/**
	 * Does what is due. Call it after inputs, and after a change of a lock.
	 * @return when to call it at the latest; {@link Long#MAX_VALUE} if nothing waits
	 */
	public long tick(long now) {
		this.candidacy.tick(now);
		if (this.type.scheduler != null) {
			this.mailboxes.yieldRuns(this.type, this.candidacy.service() == Service.STOPPING && !isLastResort(), now);
			this.changed |= this.type.scheduler.takeNews();
		}
		long watchAt = (this.type.alwaysOn != null) ? this.peers.watchNeighbours(this.candidacy.candidates(), now)
				: Long.MAX_VALUE;
		if (this.type.alwaysOn != null && watchAt != this.reviewAt) {
			this.reviewAt = watchAt;
			review(now);
		}
		if (this.cron != null && this.candidacy.service() != Service.ACTIVE && !this.mailboxes.allowsRuns()) {
			this.changed |= this.cron.stop(now);
		}
		this.preferred.updatePlan();
		BitSet accepted = new BitSet();
		for (Shard shard : this.type.shards) {
			ShardState before;
			do {
				before = shard.state;
				step(shard, now);
			}
			while (!shard.state.continues(before));
			updateRedirect(shard, now);
			accepted.set(shard.number, shard.state instanceof Claiming claiming && claiming.probe() != null
					&& claiming.probe().token() != 0);
		}
		offerShards(now);
		watchOrphans(now);
		// the steps may have freed the last shard
		long gateDue = this.candidacy.watchGate(now);
		if (!this.involved && (this.type.called || this.type.alwaysOn != null
				|| this.type.shards.stream().anyMatch((shard) -> !shard.isFree()))) {
			this.involved = true;
			this.changed = true;
		}
		boolean refusing = this.candidacy.refusesShards();
		if (this.changed || refusing != this.refusing || !accepted.equals(this.accepted)) {
			this.changed = false;
			this.refusing = refusing;
			this.accepted = accepted;
			announce(accepted, refusing);
		}

		boolean runsWait = this.cron != null && this.cron.startConfirmedRuns(now);
		long due = Math.min(this.peers.flush(now),
				(runsWait || this.candidacy.awaitsLease()) ? now + TICK_MS : Long.MAX_VALUE);
		due = Math.min(due,
				Math.min(ahead(this.handOver.drainBy(), now), ahead(this.candidacy.stableSince() + RECOVERY_MS, now)));
		due = Math.min(due, Math.min(Math.min(gateDue, watchAt), ahead(this.adoptAt, now)));
		for (Shard shard : this.type.shards) {
			due = Math.min(due, dueAt(shard, now));
		}
		return this.preferred.updatePlan() ? now : due;
	}

	/** Notes the failures and renews the promises, which change without an input. */
	private void review(long now) {
		this.failing.review(this.candidacy.candidates(), now);
		if (this.type.scheduler != null) {
			this.type.scheduler.review(now);
		}
		if (this.cron != null) {
			this.cron.review(now);
		}
		this.changed = true;
	}

	private void announce(BitSet accepted, boolean refusing) {
		BitSet held = this.type.shardsWith(Shard::isOwned);
		BitSet failed = this.failing.failed();
		BitSet lent = this.failing.lent();
		Function<NodeId, Announced> runs = (this.cron != null) ? this.cron.announce() : (peer) -> Announced.NOTHING;
		this.peers.update(this.involved, (peer) -> {
			Announced cron = runs.apply(peer);
			return new ShardAnnouncement.Content(refusing, held,
					this.type.shardsWith((shard) -> peer.equals(shard.successor())), accepted,
					(this.type.alwaysOn == null) ? null : new ShardAnnouncement.Listed(this.failing.isWorking(), failed,
							lent, cron.handed(), cron.progress()));
		});
	}

	private static long ahead(long time, long now) {
		return (time > now) ? time : Long.MAX_VALUE;
	}

	private long dueAt(Shard shard, long now) {
		if (shard.state instanceof Free free) {
			return (shard.instances > 0) ? now + TICK_MS : ahead(free.claimAt(), now);
		}
		if (shard.state instanceof Claiming claiming) {
			return now + ((claiming.probe() == null && this.peers.isOffered(shard.number)) ? URGENT_TICK_MS : TICK_MS);
		}
		if (shard.state instanceof Serving serving && !shard.hasLapsed() && shard.duty != Shard.Duty.SAVING) {
			return (serving.offer() != null) ? now + TICK_MS : ahead(this.handOver.offerDueAt(shard, serving), now);
		}
		return now + URGENT_TICK_MS;
	}

	private void step(Shard shard, long now) {
		if (shard.isOwned() && shard.lock().isLost()) {
			abort(shard, now + this.timing.leases().stretch(ABORT_MS), now);
		}
		if (shard.recover()) {
			this.mailboxes.onShardChanged(shard, now);
		}
		if (shard.state instanceof Free free) {
			stepFree(shard, free, now);
		}
		else if (shard.state instanceof Claiming claiming) {
			stepClaiming(shard, claiming, now);
		}
		else if (shard.state instanceof Serving serving) {
			stepServing(shard, serving, now);
		}
		else if (shard.state instanceof Moving moving) {
			stepMoving(shard, moving, now);
		}
		else if (shard.state instanceof HandingOver handing) {
			stepHandingOver(shard, handing, now);
		}
		else {
			stepAborting(shard, (Aborting) shard.state, now);
		}
	}

	/**
	 * Changes the state of a shard, and notifies the hosts and mailboxes that it
	 * concerns.
	 */
	private void change(Shard shard, ShardState next, long now) {
		ShardState former = shard.state;
		if (next == former) {
			return;
		}
		shard.state = next;
		boolean begins = !next.continues(former);
		this.changed |= begins || !Objects.equals(next.successor(), former.successor());
		// only the details of a move decide which calls the shard admits
		if (begins || next instanceof Moving) {
			this.mailboxes.onShardChanged(shard, now);
		}
	}

	private void stepFree(Shard shard, Free free, long now) {
		if (now >= free.claimAt() && wants(shard, now)) {
			ShardLock lock = this.output.claim(this.type.name + "/" + shard.number);
			change(shard, new Claiming((this.gate != null) ? this.gate.guard(lock) : lock, null), now);
		}
	}

	/**
	 * An announcement may be outdated for as long as a cut lasts, so in doubt the lock
	 * decides.
	 */
	private boolean wants(Shard shard, long now) {
		if (isLastResort()) {
			return !this.candidacy.isBarred() && (shard.queued > 0 || shard.keepsRedirecting(now));
		}
		boolean called = shard.queued > 0 || shard.state instanceof Claiming
				|| (shard.isListed() && (now >= this.adoptAt || this.preferred.isSelf(shard)));
		if (shard.isListed() && this.peers.isHolderSilent(shard.number)) {
			return !this.candidacy.refusesShards();
		}
		return !this.candidacy.refusesShards() && (this.peers.isOffered(shard.number) || shard.keepsRedirecting(now)
				|| (called && this.peers.holder(shard.number) == null));
	}

	private void stepClaiming(Shard shard, Claiming claiming, long now) {
		ShardLock lock = claiming.lock();
		if (lock.isLost() || (claiming.probe() != null && claiming.probe().isLost())) {
			release(shard, now + CLAIM_RETRY_MS, now);
		}
		else if (lock.token() != 0) {
			releaseProbe(shard);
			shard.duty = this.candidacy.hasBegunToRetire() ? Shard.Duty.CALLS : Shard.Duty.ALL;
			if (this.cron != null) {
				this.cron.onGranted(shard, now);
			}
			// hosts with different lists must not pass a shard to and fro
			change(shard, new Serving(lock, shard.isListed() ? now + HandOver.MOVE_RETRY_MS : now, null), now);
		}
		else if (!wants(shard, now)) {
			release(shard, now, now);
		}
		else if (claiming.probe() == null && this.peers.isOffered(shard.number) && isReadyFor(shard, now)) {
			this.acceptAt = now + FIRST_CALL_MS / (1 + this.type.shardsWith(Shard::isOwned).cardinality());
			ShardLock probe = this.output.claim(this.type.name + "/" + shard.number + "/" + this.peers.hosts().self());
			change(shard, new Claiming(lock, probe), now);
		}
	}

	/**
	 * The first activation may take seconds to load classes and to open a connection
	 * pool, and runs begin only when the application has started. Meanwhile, a shard is
	 * better served by its holder, unless that must give it up.
	 */
	private boolean isReadyFor(Shard shard, long now) {
		boolean warmsUp = (this.type.activations == 0 && (this.type.instances > 0 || now < this.acceptAt))
				|| (this.type.scheduler != null && !this.mailboxes.allowsRuns());
		NodeId holder = this.peers.holder(shard.number);
		return !warmsUp || holder == null || this.peers.of(holder).refusing();
	}

	private void offerShards(long now) {
		int moves = this.type.shardsWith((shard) -> shard.successor() != null).cardinality();
		for (Shard shard : this.type.shards) {
			if (moves < HandOver.MAX_MOVES && shard.state instanceof Serving serving && serving.offer() == null) {
				change(shard, this.handOver.offer(shard, serving, now), now);
				moves += (shard.successor() != null) ? 1 : 0;
			}
		}
	}

	private void stepServing(Shard shard, Serving serving, long now) {
		if (isLastResort() && this.candidacy.hasBegunToRetire()) {
			saveInPlace(shard, serving, now);
		}
		else {
			change(shard, this.handOver.stepServing(shard, serving, now), now);
		}
	}

	/** Without a successor, a busy entity need not hold up the others in its shard. */
	private void saveInPlace(Shard shard, Serving serving, long now) {
		if (shard.duty == Shard.Duty.ALL) {
			shard.duty = Shard.Duty.SAVING;
			this.changed = true;
			change(shard, serving.with(null), now);
			this.mailboxes.save(shard, now);
		}
		if (shard.duty == Shard.Duty.SAVING && shard.unsaved.isEmpty()) {
			shard.duty = Shard.Duty.CALLS;
			if (this.gate != null && shard.mailboxes.isEmpty()) {
				// hosts with another size of the range wait for the release
				change(shard, HandOver.move(shard, Moving.Step.FINISHING, now, now), now);
			}
		}
	}

	private void stepMoving(Shard shard, Moving moving, long now) {
		change(shard, this.handOver.stepMoving(shard, moving, now), now);
		if (this.cron != null && shard.state instanceof HandingOver) {
			this.cron.checkLocks();
		}
	}

	private void stepHandingOver(Shard shard, HandingOver handing, long now) {
		// the recipients of the times follow the announcements of other hosts
		this.changed = true;
		if (this.cron != null && !this.handOver.isAccepted(shard)) {
			change(shard, this.handOver.offerLate(shard, handing, now), now);
			if (shard.successor() != null) {
				return;
			}
		}
		if (this.cron == null || this.cron.isComplete(shard, this.candidacy.candidates())
				|| now >= handing.releaseBy()) {
			this.type.shardsMoved++;
			release(shard, now, now);
		}
	}

	private void stepAborting(Shard shard, Aborting aborting, long now) {
		if ((shard.hasDrained() && shard.stages == aborting.endedStages()) || now >= aborting.releaseBy()) {
			release(shard, now, now);
		}
	}

	private void updateRedirect(Shard shard, long now) {
		Reply.Redirect redirect = null;
		NodeId holder = this.peers.holder(shard.number);
		if (!shard.isOwned() && (holder != null || (this.candidacy.refusesShards() && !isLastResort()))) {
			// the first host that has a lease after an outage must not get all shards
			boolean settled = isDraining() || now >= this.candidacy.stableSince() + RECOVERY_MS;
			NodeId next = (holder == null && settled) ? this.preferred.of(shard) : holder;
			redirect = new Reply.Redirect((next != null) ? next.address() : null);
		}
		if (!Objects.equals(redirect, shard.redirect)) {
			shard.redirect = redirect;
			this.mailboxes.onShardChanged(shard, now);
		}
	}

	private void abort(Shard shard, long releaseBy, long now) {
		this.type.shardsLost++;
		change(shard, new Aborting(shard.lock(), releaseBy, shard.stages - shard.pendingTurns), now);
	}

	private void release(Shard shard, long claimAt, long now) {
		if (this.cron != null && !(shard.state instanceof Claiming)) {
			this.cron.onReleased(shard, this.candidacy.candidates());
		}
		if (this.failing.onReleased(shard, now)) {
			this.output.onFailingShardMoved(Objects.requireNonNull(shard.successor()));
		}
		shard.lock().release();
		releaseProbe(shard);
		change(shard, new Free(claimAt), now);
	}

	private static void releaseProbe(Shard shard) {
		if (shard.state instanceof Claiming claiming && claiming.probe() != null) {
			claiming.probe().release();
		}
	}

	/** The environment of a placement. */
	public interface Output {

		/** Claims a lock, whose name lacks the prefix of all shards. */
		ShardLock claim(String name);

		void send(NodeId to, ShardAnnouncement announcement);

		/** Returns the largest size of an announcement. */
		int maxPayloadBytes();

		/** A shard stays for now, because an entity has not ended its turn in time. */
		void onMovePostponed(Mailbox busy);

		/** A shard moves, because its ids keep failing at this host. */
		void onFailingShardMoved(NodeId to);

	}

}
