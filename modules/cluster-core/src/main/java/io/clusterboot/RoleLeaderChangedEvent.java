package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when another member becomes the leader of a role, or when the role has no
 * leader.
 *
 * @param role the role
 * @param leader the new leader of the role, or {@code null} if there is none
 * @param state the state after the change
 */
public record RoleLeaderChangedEvent(String role, @Nullable Member leader, ClusterState state) implements ClusterEvent {
}
