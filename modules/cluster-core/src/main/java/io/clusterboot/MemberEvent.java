package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when the status of a member has changed, even if it has changed again before
 * any state showed it. There is no event for a status that this node has not seen.
 */
public sealed interface MemberEvent extends ClusterEvent permits MemberJoiningEvent, MemberWeaklyUpEvent, MemberUpEvent,
		MemberLeavingEvent, MemberExitingEvent, MemberDownEvent, MemberRemovedEvent {

	/**
	 * Returns the member.
	 * @return the member in its new status, or in its last one if it was removed
	 */
	Member member();

	/**
	 * Returns the status that this node saw before.
	 * @return the status, or {@code null} if the member was not known before
	 */
	@Nullable MemberStatus previousStatus();

	/**
	 * Returns the status that the member entered.
	 * @return the new status
	 */
	default MemberStatus status() {
		return (this instanceof MemberRemovedEvent) ? MemberStatus.REMOVED : member().status();
	}

	/**
	 * Returns whether the member is this node.
	 * @return {@code true} if this node entered the status
	 */
	default boolean isSelf() {
		return member().id().equals(state().self());
	}

}
