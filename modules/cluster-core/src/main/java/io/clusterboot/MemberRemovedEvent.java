package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when a member has been removed. A node that joins later at the same address
 * is a new member. The event is also published for each member when this member's own
 * membership ends: see {@link #ownMembershipEnded()}.
 *
 * @param member the member
 * @param previousStatus the status that this member saw before, or {@code null}
 * @param state the state after the change
 */
public record MemberRemovedEvent(Member member, @Nullable MemberStatus previousStatus,
		ClusterState state) implements MemberEvent {

	/**
	 * Returns whether the event was published because this member has left or was
	 * removed. In that case, the member that the event names may still run, so do not
	 * clean up its shared data.
	 * @return true for the events that follow a {@link MembershipEndedEvent}; false if
	 * the cluster has removed another member while this member remains
	 */
	public boolean ownMembershipEnded() {
		return this.state.members().isEmpty();
	}

}
