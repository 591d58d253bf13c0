package io.clusterboot.internal.entities.protocol;

import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardState.HandingOver;
import io.clusterboot.internal.entities.protocol.ShardState.Moving;
import io.clusterboot.internal.entities.protocol.ShardState.Serving;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Gives away the shards that should be at another host. The holder offers a shard, and
 * keeps serving. The successor claims it, and accepts once the leader has granted it a
 * private lock. Only then does the holder finish its calls, passivate and release. So
 * calls do not wait while a new leader withholds keys.
 * <p>
 * Each step returns the next state of the shard, or the same object if nothing is due.
 * {@link Placement} then changes the shard.
 */
final class HandOver {

	/** How long the hosts must be unchanged before shards move without need. */
	private static final long STABLE_MS = 10_000;

	/** How long a rebalance waits for running calls. */
	private static final long FINISH_MS = 1000;

	/** How long a rebalance waits for passivations: well below the timeout of a call. */
	private static final long PASSIVATE_MS = 5000;

	/** How long a hand-over that is stuck admits further calls. */
	private static final long UNBLOCK_MS = 50;

	/** Longer than a new leader withholds keys. */
	private static final long OFFER_MS = 2 * LeaseTimes.VALIDITY_MS + LeaseTimes.PLAIN.gracePeriod();

	/** The pause after a move that has failed. */
	static final long MOVE_RETRY_MS = 10_000;

	/** Spreads the activations of a rebalance, whose target has often just started. */
	private static final long OFFER_PAUSE_MS = 50;

	static final int MAX_MOVES = 8;

	private final HostedType type;

	private final Mailboxes mailboxes;

	private final PeerHosts peers;

	private final Candidacy candidacy;

	private final PreferredHosts preferred;

	private final Timing timing;

	private final Consumer<Mailbox> onPostponed;

	private long offerAt = Long.MIN_VALUE;

	private long drainBy = Long.MAX_VALUE;

	HandOver(HostedType type, Mailboxes mailboxes, PeerHosts peers, Candidacy candidacy, PreferredHosts preferred,
			Timing timing, Consumer<Mailbox> onPostponed) {
		this.type = type;
		this.mailboxes = mailboxes;
		this.peers = peers;
		this.candidacy = candidacy;
		this.preferred = preferred;
		this.timing = timing;
		this.onPostponed = onPostponed;
	}

	void awaitSuccessorsUntil(long time) {
		this.drainBy = Math.min(this.drainBy, time);
	}

	/** Returns from when a draining host no longer waits for successors. */
	long drainBy() {
		return this.drainBy;
	}

	/** A shard that only waits for room among the moves follows the end of one. */
	long offerDueAt(Shard shard, Serving serving) {
		return (moveTarget(shard) != null) ? offerAt(serving) : Long.MAX_VALUE;
	}

	/** Offers a shard that has no offer, if it should be at another host. */
	Serving offer(Shard shard, Serving serving, long now) {
		NodeId target = (now >= offerAt(serving)) ? moveTarget(shard) : null;
		if (target == null) {
			return serving;
		}
		if (!this.candidacy.isDraining() && this.peers.of(target).listed() == null && shard.owesCronRun()) {
			// the target's application may list no ids, and would lose that run
			return stay(shard, now);
		}
		this.offerAt = now + OFFER_PAUSE_MS;
		return serving.with(new Serving.Offer(target, now + this.timing.leases().stretch(OFFER_MS)));
	}

	ShardState stepServing(Shard shard, Serving serving, long now) {
		if (this.candidacy.isDraining() && !this.candidacy.isLastResort() && !awaitsLastRun(shard)
				&& (this.candidacy.candidates().isEmpty() || now >= this.drainBy)) {
			return move(shard, Moving.Step.FINISHING, now, now);
		}
		Serving.Offer offer = serving.offer();
		if (offer == null) {
			return serving;
		}
		if (!offer.successor().equals(moveTarget(shard)) || now >= offer.acceptBy()) {
			return stay(shard, now);
		}
		return this.peers.hasAccepted(offer.successor(), shard)
				? move(shard, Moving.Step.FINISHING, now + FINISH_MS, now) : serving;
	}

	static Moving move(Shard shard, Moving.Step step, long giveUpAt, long now) {
		return new Moving(shard.lock(), shard.successor(), step, now, giveUpAt, false, now + FINISH_MS);
	}

	private static Serving stay(Shard shard, long now) {
		return new Serving(shard.lock(), now + MOVE_RETRY_MS, null);
	}

	/**
	 * A run at a stop may take long. Until it has ended, its shard serves calls, and
	 * leaves the room among the moves to others.
	 */
	private boolean awaitsLastRun(Shard shard) {
		return shard.runs > 0 && !this.mailboxes.allowsRuns(this.type);
	}

	ShardState stepMoving(Shard shard, Moving moving, long now) {
		if (shard.instances == 0) {
			long confirmBy = now + this.timing.of(CronHandOver.CONFIRMATION);
			return new HandingOver(moving.lock(), moving.successor(), confirmBy, confirmBy);
		}
		if (!this.candidacy.isDraining() && now >= moving.giveUpAt() && !shard.mayAwaitRuns(now)) {
			shard.mailboxes.values()
				.stream()
				.filter((mailbox) -> mailbox.turn != null)
				.findFirst()
				.ifPresent(this.onPostponed);
			return stay(shard, now);
		}
		if (moving.step() == Moving.Step.FINISHING && !shard.runsCalls()) {
			return move(shard, Moving.Step.PASSIVATING, now + PASSIVATE_MS, now);
		}
		if (now >= moving.toggleAt()) {
			// A turn may wait for an entity that is busy with a call into this shard.
			// The pauses double, so that turns that are merely slow can all end.
			return moving.toggledUntil(now + (moving.unblocking() ? now - moving.since() : UNBLOCK_MS));
		}
		return moving;
	}

	/** Whether the successor of a shard still takes shards, and has accepted this one. */
	boolean isAccepted(Shard shard) {
		NodeId successor = shard.successor();
		return successor != null && this.candidacy.candidates().contains(successor)
				&& this.peers.hasAccepted(successor, shard);
	}

	/**
	 * A shard that has ended its instances without a successor still looks for one if it
	 * has times. Its claim then waits at the leader, which may be about to leave.
	 */
	HandingOver offerLate(Shard shard, HandingOver handing, long now) {
		boolean offers = shard.isListed() && !this.peers.hosts().leaving() && now < handing.offerBy();
		NodeId target = offers ? moveTarget(shard) : null;
		return new HandingOver(handing.lock(), target, handing.offerBy(),
				(target != null) ? now + this.timing.of(CronHandOver.CONFIRMATION) : handing.releaseBy());
	}

	private long offerAt(Serving serving) {
		return this.candidacy.isDraining() ? Long.MIN_VALUE
				: Math.max(this.candidacy.stableSince() + STABLE_MS, Math.max(serving.offerAt(), this.offerAt));
	}

	private @Nullable NodeId moveTarget(Shard shard) {
		return (awaitsLastRun(shard) || this.preferred.isSelf(shard)) ? null : this.preferred.of(shard);
	}

}
