package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when a member is {@link MemberStatus#WEAKLY_UP}.
 *
 * @param member the member
 * @param previousStatus the status that this member saw before, or {@code null}
 * @param state the state after the change
 */
public record MemberWeaklyUpEvent(Member member, @Nullable MemberStatus previousStatus,
		ClusterState state) implements MemberEvent {
}
