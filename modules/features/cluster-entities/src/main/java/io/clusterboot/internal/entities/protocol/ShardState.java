package io.clusterboot.internal.entities.protocol;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What this host does with a {@link Shard}. Only {@link Placement} changes it.
 * <p>
 * A shard passes through the states in their order below, and is then {@link Free} again.
 * A claim that is refused or not needed ends early, and a rebalance that takes too long
 * returns to {@link Serving}. {@link Aborting} is the other way out of each {@link Owned}
 * state.
 */
sealed interface ShardState {

	/** Returns the host to which the shard is offered; null for none. */
	default @Nullable NodeId successor() {
		return null;
	}

	/** Whether this state differs from another one only in its details. */
	default boolean continues(ShardState former) {
		return getClass() == former.getClass();
	}

	/** This host has claimed the lock, and has not released it. */
	sealed interface Claimed extends ShardState {

		ShardLock lock();

	}

	/** The lock is granted, and this host announces itself as the holder. */
	sealed interface Owned extends Claimed {

	}

	/**
	 * This host has no claim. An instance exists only if it has outlasted an abort.
	 *
	 * @param claimAt no claim begins before this time
	 */
	record Free(long claimAt) implements ShardState {
	}

	/**
	 * This host waits for the lock.
	 *
	 * @param probe a private lock, whose grant proves that the leader knows the claim and
	 * grants keys; null until this host is ready to accept an offer
	 */
	record Claiming(ShardLock lock, @Nullable ShardLock probe) implements Claimed {
	}

	/**
	 * Calls run while the lease is valid.
	 *
	 * @param offerAt no offer begins before this time, unless this host drains
	 * @param offer null unless a successor has yet to accept the shard
	 */
	record Serving(ShardLock lock, long offerAt, @Nullable Offer offer) implements Owned {

		@Override
		public @Nullable NodeId successor() {
			return (this.offer != null) ? this.offer.successor() : null;
		}

		Serving with(@Nullable Offer next) {
			return new Serving(this.lock, this.offerAt, next);
		}

		/** An offer, which this host withdraws unless it is accepted in time. */
		record Offer(NodeId successor, long acceptBy) {
		}

	}

	/**
	 * The entities end, so that the shard can move.
	 *
	 * @param successor null only if this host has begun the move while it was draining
	 * @param since when the step has begun
	 * @param giveUpAt when a rebalance stops waiting for the step. A drain keeps waiting
	 * @param unblocking whether a step that is stuck admits further calls for a moment
	 * @param toggleAt when {@code unblocking} changes
	 */
	record Moving(ShardLock lock, @Nullable NodeId successor, Step step, long since, long giveUpAt, boolean unblocking,
			long toggleAt) implements Owned {

		@Override
		public boolean continues(ShardState former) {
			return former instanceof Moving moving && moving.step == this.step;
		}

		Moving toggledUntil(long time) {
			return new Moving(this.lock, this.successor, this.step, this.since, this.giveUpAt, !this.unblocking, time);
		}

		enum Step {

			/** The running calls finish. */
			FINISHING,

			/** The instances are passivated. */
			PASSIVATING

		}

	}

	/**
	 * No instance exists, and the next holder gets the times of the cron runs.
	 *
	 * @param successor null while it is open which host gets the shard
	 * @param offerBy no offer begins from this time on
	 * @param releaseBy when this host stops waiting for a confirmation of the times
	 */
	record HandingOver(ShardLock lock, @Nullable NodeId successor, long offerBy, long releaseBy) implements Owned {
	}

	/**
	 * The turns are interrupted, and the instances are discarded.
	 *
	 * @param releaseBy when this host stops waiting for them; {@link Long#MAX_VALUE} if
	 * the lock may still be valid
	 * @param endedStages how many of the {@link Shard#stages} had ended before the abort.
	 * Each further one is cancelled, which does not prove that its work has ended
	 */
	record Aborting(ShardLock lock, long releaseBy, long endedStages) implements Claimed {
	}

}
