package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when the leader or an operator has declared a member DOWN. A member that is
 * leaving can still be declared DOWN, so this event can follow a
 * {@link MemberLeavingEvent}.
 * <p>
 * A member that is declared DOWN while it still runs receives this event about itself
 * too, with {@link #isSelf()} true. A leaving member may miss this event and only learn
 * of its removal, so use {@link MembershipEndedEvent} to notice that this node is no
 * longer a member.
 *
 * @param member the member
 * @param previousStatus the status that this member saw before, or {@code null}
 * @param state the state after the change
 */
public record MemberDownEvent(Member member, @Nullable MemberStatus previousStatus,
		ClusterState state) implements MemberEvent {
}
