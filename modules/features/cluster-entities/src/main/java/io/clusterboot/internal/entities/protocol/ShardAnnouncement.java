package io.clusterboot.internal.entities.protocol;

import java.time.Instant;
import java.util.BitSet;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What one host tells another about a type. Each announcement is complete, so it may be
 * lost, repeated or late. The sender repeats it until it is confirmed.
 *
 * @param version rises with each change of the content
 * @param seen the last version that the sender has of the receiver
 * @param unconfirmed whether the sender waits for an announcement in return
 * @param content the state of the sender
 */
public record ShardAnnouncement(long version, long seen, boolean unconfirmed, Content content) {

	/**
	 * The state of a host. The sets of shards must not be changed.
	 *
	 * @param refusing whether it takes no further shards, as it drains or has no lease
	 * @param held the shards that it holds
	 * @param offered the shards that it wants to hand over to the receiver
	 * @param accepted the shards that it gets as soon as their holder releases them
	 * @param listed null if the type has no list of ids at the sender
	 */
	public record Content(boolean refusing, BitSet held, BitSet offered, BitSet accepted, @Nullable Listed listed) {

		static final Content EMPTY = new Content(false, new BitSet(), new BitSet(), new BitSet(), null);

		List<ShardTimes> handed() {
			return (this.listed != null) ? this.listed.handed() : List.of();
		}

		@Nullable Progress progress() {
			return (this.listed != null) ? this.listed.progress() : null;
		}

		/** Whether a cron run, here or at the receiver, may wait for what has changed. */
		boolean unblocksRunsAfter(Content before) {
			Progress next = progress();
			Progress last = before.progress();
			return next != null && (last == null || next.number() != last.number()
					|| next.promise().isForGood() != last.promise().isForGood());
		}

	}

	/**
	 * The state of the listed ids of a host.
	 *
	 * @param working see {@link FailingShards#isWorking}
	 * @param failed see {@link FailingShards#failed}
	 * @param lent see {@link FailingShards#lent}
	 * @param handed the last times of the shards that it is about to release
	 * @param progress null if its type has no cron schedule
	 */
	public record Listed(boolean working, BitSet failed, BitSet lent, List<ShardTimes> handed,
			@Nullable Progress progress) {
	}

	/**
	 * The cron runs that a host may have started. See {@link CronHandOver}.
	 *
	 * @param number rises with each run that it announces
	 * @param promise its promise to the receiver
	 * @param heldAt a time at which none of its shards had a later holder
	 * @param shards the times of the shards that it serves
	 */
	public record Progress(long number, Promise promise, Instant heldAt, List<ShardTimes> shards) {
	}

	/**
	 * The period in which a host starts no cron run of which the receiver does not know.
	 * See {@link CronPromises}.
	 *
	 * @param since when it has begun
	 * @param until when it ends
	 */
	public record Promise(Instant since, Instant until) {

		/** The end of the promise of a host that stops. */
		static final Instant FOR_GOOD = Instant.ofEpochMilli(Long.MAX_VALUE);

		boolean isForGood() {
			return this.until.equals(FOR_GOOD);
		}

	}

	/**
	 * The times of one shard.
	 *
	 * @param shard its number
	 * @param times how far its schedules have come
	 * @param range the size of the range of the sender; 0 without one
	 */
	public record ShardTimes(int shard, CronTimes times, int range) {
	}

}
