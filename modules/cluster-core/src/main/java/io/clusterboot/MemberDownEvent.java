package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when the leader or an operator has declared a member DOWN.
 *
 * @param member the member
 * @param previousStatus the status that this node saw before, or {@code null}
 * @param state the state after the change
 */
public record MemberDownEvent(Member member, @Nullable MemberStatus previousStatus,
		ClusterState state) implements MemberEvent {
}
