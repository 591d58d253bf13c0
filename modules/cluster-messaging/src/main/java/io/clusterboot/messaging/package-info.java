/**
 * Messages between members. A sender addresses a handler by name on one member, with or
 * without a reply. Delivery is at most once, in order for each sender and handler, and
 * all queues are bounded. Start with {@code Messenger}, or in a Spring application with
 * {@code @ClusterExchange}.
 */
@NullMarked
package io.clusterboot.messaging;

import org.jspecify.annotations.NullMarked;
