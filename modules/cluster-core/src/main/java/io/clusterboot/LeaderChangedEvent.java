package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when another member becomes the leader, or when there is no leader.
 *
 * @param leader the new leader, or {@code null} if there is none
 * @param state the state after the change
 */
public record LeaderChangedEvent(@Nullable Member leader, ClusterState state) implements ClusterEvent {
}
