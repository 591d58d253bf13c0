package io.clusterboot.internal.entities.protocol;

/**
 * The entities of one type at one host. The last seven values only grow.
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
 */
public record EntityStatistics(String type, int shards, int entities, int queued, long activations, long passivations,
		long discards, long rejections, long shardsMoved, long shardsLost, long timersDropped) {
}
