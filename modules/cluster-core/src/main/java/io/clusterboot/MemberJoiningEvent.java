package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when a node has been accepted as a member and is JOINING.
 *
 * @param member the member
 * @param previousStatus the status that this member saw before, or {@code null}
 * @param state the state after the change
 */
public record MemberJoiningEvent(Member member, @Nullable MemberStatus previousStatus,
		ClusterState state) implements MemberEvent {
}
