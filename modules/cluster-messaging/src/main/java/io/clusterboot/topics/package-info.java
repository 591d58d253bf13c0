/**
 * Topics: messages that one member publishes, and subscribers on all members receive.
 * Start with {@link io.clusterboot.topics.ClusterTopics}.
 */
@NullMarked
package io.clusterboot.topics;

import org.jspecify.annotations.NullMarked;
