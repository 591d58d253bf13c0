package io.clusterboot.internal.entities.protocol;

import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.Nullable;

/**
 * Gives away the shards that should be at another host. The holder offers a shard, and
 * keeps serving. The successor claims it, and accepts once the leader has granted it a
 * private lock. Only then does the holder finish its calls, passivate and release. So
 * calls do not wait while a new leader withholds keys.
 */
final class HandOver {

	/** How long the hosts must be unchanged before shards move without need. */
	private static final long STABLE_MS = 10_000;

	/** How long a rebalance waits for running calls. */
	static final long FINISH_MS = 1000;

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

	private static final int MAX_MOVES = 8;

	private final HostedType type;

	private final Mailboxes mailboxes;

	private final PeerHosts peers;

	private final Candidacy candidacy;

	private final PreferredHosts preferred;

	private final @Nullable CronHandOver cron;

	private final Timing timing;

	private final Consumer<Mailbox> onPostponed;

	private long offerAt = Long.MIN_VALUE;

	private long drainBy = Long.MAX_VALUE;

	HandOver(HostedType type, Mailboxes mailboxes, PeerHosts peers, Candidacy candidacy, PreferredHosts preferred,
			@Nullable CronHandOver cron, Timing timing, Consumer<Mailbox> onPostponed) {
		this.type = type;
		this.mailboxes = mailboxes;
		this.peers = peers;
		this.candidacy = candidacy;
		this.preferred = preferred;
		this.cron = cron;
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
	long offerDueAt(Shard shard) {
		return (moveTarget(shard) != null) ? offerAt(shard) : Long.MAX_VALUE;
	}

	/**
	 * Takes the next step with a shard of this host, and returns whether to release it.
	 */
	boolean step(Shard shard, long now) {
		if (shard.state == Shard.State.HANDING_OVER) {
			boolean ends = this.cron == null || stepHandingOver(shard, this.cron, now);
			this.type.shardsMoved += ends ? 1 : 0;
			return ends;
		}
		if (shard.state != Shard.State.SERVING) {
			stepFinishing(shard, now);
		}
		else if (this.candidacy.isLastResort() && this.candidacy.hasBegunToRetire()) {
			saveInPlace(shard, now);
		}
		else {
			stepServing(shard, now);
		}
		return false;
	}

	private void stepServing(Shard shard, long now) {
		NodeId successor = shard.successor;
		if (this.candidacy.isDraining() && !this.candidacy.isLastResort() && !awaitsLastRun(shard)
				&& (this.candidacy.candidates().isEmpty() || now >= this.drainBy)) {
			shard.enter(Shard.State.FINISHING, now, this.mailboxes, now);
		}
		else if (successor != null) {
			if (!successor.equals(moveTarget(shard)) || now >= shard.until) {
				shard.setSuccessor(null);
				shard.until = now + MOVE_RETRY_MS;
			}
			else if (this.peers.hasAccepted(successor, shard)) {
				shard.enter(Shard.State.FINISHING, now + FINISH_MS, this.mailboxes, now);
			}
		}
	}

	/**
	 * A run at a stop may take long. Until it has ended, its shard serves calls, and
	 * leaves the room among the moves to others.
	 */
	private boolean awaitsLastRun(Shard shard) {
		return shard.runs > 0 && !this.mailboxes.allowsRuns(this.type);
	}

	/** Without a successor, a busy entity need not hold up the others in its shard. */
	private void saveInPlace(Shard shard, long now) {
		if (shard.duty == Shard.Duty.ALL) {
			shard.duty = Shard.Duty.SAVING;
			shard.setSuccessor(null);
			this.mailboxes.onShardChanged(shard, now);
			for (Mailbox mailbox : List.copyOf(shard.mailboxes.values())) {
				if (mailbox.instance != null) {
					shard.unsaved.add(mailbox);
					this.mailboxes.end(mailbox, Turn.Kind.PASSIVATE, now);
				}
			}
		}
		if (shard.duty == Shard.Duty.SAVING && shard.unsaved.isEmpty()) {
			shard.duty = Shard.Duty.CALLS;
			if (this.candidacy.hasGate() && shard.mailboxes.isEmpty()) {
				// hosts with another size of the range wait for the release
				shard.enter(Shard.State.FINISHING, now, this.mailboxes, now);
			}
		}
	}

	private void stepFinishing(Shard shard, long now) {
		if (shard.instances == 0) {
			shard.enter(Shard.State.HANDING_OVER, now + this.timing.of(CronHandOver.CONFIRMATION), this.mailboxes, now);
			if (this.cron != null) {
				this.cron.checkLocks();
			}
		}
		else if (!this.candidacy.isDraining() && now >= shard.until && !shard.mayAwaitRuns(now)) {
			shard.mailboxes.values()
				.stream()
				.filter((mailbox) -> mailbox.turn != null)
				.findFirst()
				.ifPresent(this.onPostponed);
			shard.setSuccessor(null);
			shard.enter(Shard.State.SERVING, now + MOVE_RETRY_MS, this.mailboxes, now);
		}
		else if (shard.state == Shard.State.FINISHING && !shard.runsCalls()) {
			shard.enter(Shard.State.PASSIVATING, now + PASSIVATE_MS, this.mailboxes, now);
		}
		else if (now >= shard.unblockAt) {
			// A turn may wait for an entity that is busy with a call into this shard.
			// The pauses double, so that turns that are merely slow can all end.
			shard.unblocking = !shard.unblocking;
			shard.unblockAt = now + (shard.unblocking ? UNBLOCK_MS : now - shard.since);
			this.mailboxes.onShardChanged(shard, now);
		}
	}

	/**
	 * A shard that has ended its instances without a successor still looks for one if it
	 * has times. Its claim then waits at the leader, which may be about to leave.
	 */
	private boolean stepHandingOver(Shard shard, CronHandOver cron, long now) {
		// the recipients of the times follow the announcements of other hosts
		this.type.changed = true;
		List<NodeId> candidates = this.candidacy.candidates();
		long patience = this.timing.of(CronHandOver.CONFIRMATION);
		NodeId successor = shard.successor;
		if (successor == null || !candidates.contains(successor) || !this.peers.hasAccepted(successor, shard)) {
			boolean offers = shard.isListed() && !this.peers.hosts().leaving() && now < shard.since + patience;
			shard.setSuccessor(offers ? moveTarget(shard) : null);
			if (shard.successor != null) {
				shard.until = now + patience;
				return false;
			}
		}
		return cron.isComplete(shard, candidates) || now >= shard.until;
	}

	void offerShards(long now) {
		for (Shard shard : this.type.shards) {
			if (this.type.moves < MAX_MOVES && shard.state == Shard.State.SERVING && shard.successor == null
					&& now >= offerAt(shard)) {
				NodeId target = moveTarget(shard);
				if (target != null && !this.candidacy.isDraining() && this.peers.of(target).listed() == null
						&& shard.owesCronRun()) {
					// the target's application may list no ids, and would lose that run
					shard.until = now + MOVE_RETRY_MS;
				}
				else if (target != null) {
					shard.setSuccessor(target);
					shard.until = now + this.timing.leases().stretch(OFFER_MS);
					this.offerAt = now + OFFER_PAUSE_MS;
				}
			}
		}
	}

	private long offerAt(Shard shard) {
		return this.candidacy.isDraining() ? Long.MIN_VALUE
				: Math.max(this.candidacy.stableSince() + STABLE_MS, Math.max(shard.until, this.offerAt));
	}

	private @Nullable NodeId moveTarget(Shard shard) {
		return (awaitsLastRun(shard) || this.preferred.isSelf(shard)) ? null : this.preferred.of(shard);
	}

}
