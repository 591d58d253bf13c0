/**
 * The protocol of topics, as a state machine without I/O, threads or a clock.
 * <p>
 * Each process appends what it publishes to a {@code TopicLog}, and each subscriber keeps
 * its position in the logs of all publishers. Safety rests on these positions alone, so
 * any frame may be lost, repeated or late. What a publisher knows of its subscribers is
 * restored by their next poll.
 * <p>
 * Read {@code TopicFrame}, then {@code TopicProtocol}, which knows the members. Its two
 * halves are {@code Publisher} with a {@code Reader} for each subscriber, and
 * {@code Subscription} with a {@code Cursor} for each publisher. The {@code Hub} of one
 * member spares the others from polling publishers that have nothing new.
 */
@NullMarked
package io.clusterboot.internal.topics.protocol;

import org.jspecify.annotations.NullMarked;
