package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when a member has been removed. A node that joins later at the same address
 * is a new member. It is also published for each member when the membership of this node
 * ends: see {@link #ownMembershipEnded()}.
 *
 * @param member the member
 * @param previousStatus the status that this node saw before, or {@code null}
 * @param state the state after the change
 */
public record MemberRemovedEvent(Member member, @Nullable MemberStatus previousStatus,
		ClusterState state) implements MemberEvent {

	/**
	 * Returns whether the cause is that this node has left or was removed. Another member
	 * may then still run, so do not clean up its shared data.
	 * @return true for the events that follow a {@link MembershipEndedEvent}; false if
	 * the cluster has removed the member while this node remains
	 */
	public boolean ownMembershipEnded() {
		return this.state.members().isEmpty();
	}

}
