package io.clusterboot;

import org.jspecify.annotations.Nullable;

/**
 * Published when the status of a member has changed. The event is also published for a
 * status that the member left again before any {@link ClusterState} showed it. There is
 * no event for a status of which this member has not learned.
 */
public sealed interface MemberEvent extends ClusterEvent permits MemberJoiningEvent, MemberWeaklyUpEvent, MemberUpEvent,
		MemberLeavingEvent, MemberExitingEvent, MemberDownEvent, MemberRemovedEvent {

	/**
	 * Returns the member.
	 * @return the member with its new status, or with its last status if it was removed
	 */
	Member member();

	/**
	 * Returns the status that this member saw before.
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
	 * Returns whether the event is about this member.
	 * @return {@code true} if this member entered the status
	 */
	default boolean isSelf() {
		return member().id().equals(state().self());
	}

}
