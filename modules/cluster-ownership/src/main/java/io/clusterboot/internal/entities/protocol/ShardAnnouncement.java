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

		List<Handed> handed() {
			return (this.listed != null) ? this.listed.handed() : List.of();
		}

	}

	/**
	 * The state of the listed ids of a host.
	 *
	 * @param working see {@link FailingShards#isWorking}
	 * @param failed see {@link FailingShards#failed}
	 * @param lent see {@link FailingShards#lent}
	 * @param behindSince when its oldest cron run was due that is late; null for none
	 * @param handed the times of the shards that it is about to release
	 */
	public record Listed(boolean working, BitSet failed, BitSet lent, @Nullable Instant behindSince,
			List<Handed> handed) {
	}

	/**
	 * The times of one shard. See {@link CronHandOver}.
	 *
	 * @param shard its number
	 * @param times how far its schedules have come
	 * @param range the size of the range of the sender; 0 without one
	 * @param sentToOneAt when they were first sent; null if other hosts get them too
	 */
	public record Handed(int shard, CronTimes times, int range, @Nullable Instant sentToOneAt) {
	}

}
