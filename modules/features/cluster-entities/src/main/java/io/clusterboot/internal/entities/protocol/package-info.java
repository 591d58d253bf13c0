/**
 * The state machines of entities, without threads, clocks or I/O. Times are monotonic ms.
 * <p>
 * Each id belongs to a {@code Shard}, and a shard is an ordinary lock. Only that lock
 * makes an entity unique: all that hosts announce to each other is advice.
 * <p>
 * A caller chooses a host with {@code Routes}. There, {@code Mailboxes} queue the call
 * and decide what runs next. {@code Placement} leads each shard through its
 * {@code ShardState}s, and asks its {@code HandOver} for the steps that give one away.
 * <p>
 * Listed ids need no caller. {@code AlwaysOn} wakes them, {@code RunScheduler} queues
 * their scheduled runs, and {@code CronHandOver} passes the times of those to the next
 * holder, which {@code CronPromises} let it trust after a failure. {@code FailingShards}
 * moves those that keep failing.
 */
@NullMarked
package io.clusterboot.internal.entities.protocol;

import org.jspecify.annotations.NullMarked;
