package io.clusterboot.internal.entities.protocol;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The entities of one type at one host. The values of the type {@code long} only grow.
 *
 * @param type the name of the type
 * @param shards the shards that the host holds
 * @param entities the instances that exist
 * @param queued the calls that wait in mailboxes
 * @param activations the instances that were activated
 * @param passivations the instances that were passivated
 * @param discards the instances that ended after a failure, also of their activation
 * @param rejections the calls that found no room, or whose time ended in a mailbox
 * @param shardsMoved the shards that the host has released in order
 * @param shardsLost the shards whose entities were interrupted and discarded
 * @param timersDropped the timers whose instance ended before they ran
 * @param listed the ids that are always on; null for a type without a list
 * @param runs their scheduled runs; null for a type without a schedule
 */
public record EntityStatistics(String type, int shards, int entities, int queued, long activations, long passivations,
		long discards, long rejections, long shardsMoved, long shardsLost, long timersDropped, @Nullable Listed listed,
		@Nullable Runs runs) {

	private static final int MAX_CAUSE_LENGTH = 200;

	/** Creates the statistics of a type without a schedule. */
	public EntityStatistics(String type, int shards, int entities, int queued, long activations, long passivations,
			long discards, long rejections, long shardsMoved, long shardsLost, long timersDropped,
			@Nullable Listed listed) {
		this(type, shards, entities, queued, activations, passivations, discards, rejections, shardsMoved, shardsLost,
				timersDropped, listed, null);
	}

	/** Returns the type and the start of the message of a failure. */
	static String causeOf(Reply failure) {
		String cause = (failure instanceof Reply.Failure thrown) ? thrown.type() + ": " + thrown.message()
				: failure.toString();
		return cause.substring(0, Math.min(cause.length(), MAX_CAUSE_LENGTH));
	}

	/**
	 * The listed ids in the shards of the host.
	 *
	 * @param ids their number
	 * @param failing how many of them have failed at least twice in a row
	 * @param examples up to ten of those, which have been failing longest
	 */
	public record Listed(int ids, int failing, List<FailingId> examples) {
	}

	/**
	 * An id that keeps failing.
	 *
	 * @param id the id, which is text of the application
	 * @param failures its failures in a row
	 * @param cause the type and the message of the last one
	 */
	public record FailingId(String id, int failures, String cause) {
	}

	/**
	 * What has gone wrong with the scheduled runs at the host.
	 *
	 * @param failed the runs that have thrown an exception or have rolled back
	 * @param lastFailure the last of them; null for none
	 * @param skipped the cron runs that could not start before the next one was due
	 * @param lost the cron runs that may not have taken place, as their holder has failed
	 * during them, or their shard has moved without its times
	 */
	public record Runs(long failed, @Nullable FailedRun lastFailure, Missed skipped, Missed lost) {
	}

	/**
	 * A run that has failed.
	 *
	 * @param id its id, which is text of the application
	 * @param method the name of its method
	 * @param due when it was due
	 * @param cause the type and the message of the exception
	 */
	public record FailedRun(String id, String method, Instant due, String cause) {
	}

	/**
	 * Runs that were left out.
	 *
	 * @param count their number
	 * @param example the last one, for the log of the host; empty at other members
	 */
	public record Missed(long count, String example) {

		static final Missed NONE = new Missed(0, "");

		Missed plus(int runs, String method, Instant due) {
			return new Missed(this.count + runs, method + "() at " + due);
		}

	}

}
