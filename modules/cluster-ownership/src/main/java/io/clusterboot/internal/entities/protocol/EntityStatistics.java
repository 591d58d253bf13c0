package io.clusterboot.internal.entities.protocol;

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
 */
public record EntityStatistics(String type, int shards, int entities, int queued, long activations, long passivations,
		long discards, long rejections, long shardsMoved, long shardsLost, long timersDropped,
		@Nullable Listed listed) {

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

}
