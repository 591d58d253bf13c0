package io.clusterboot.internal.publishing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberDownEvent;
import io.clusterboot.MemberExitingEvent;
import io.clusterboot.MemberJoiningEvent;
import io.clusterboot.MemberLeavingEvent;
import io.clusterboot.MemberReachableEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MemberWeaklyUpEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.PrimaryLostEvent;
import io.clusterboot.RoleLeaderChangedEvent;
import io.clusterboot.Unreachability;
import org.jspecify.annotations.Nullable;

/**
 * Derives the events between two successive states of a node. The order is: status
 * changes, removals, unreachable and reachable members, primary group, leader, role
 * leaders, metadata, loads.
 *
 * <p>
 * The removal of an older incarnation precedes the events of its successor. A status that
 * neither state shows has its event if the member certainly had it: UP if it has an up
 * number, LEAVING before EXITING, its last status before a removal, and EXITING if that
 * was LEAVING. A membership ends with {@link MembershipEndedEvent}, the removal of all
 * members, and no leader.
 */
public final class StateDifference {

	private final ClusterState before;

	private final ClusterState after;

	private final Map<NodeId, MemberStatus> lastStatuses;

	private final List<ClusterEvent> events = new ArrayList<>();

	private final List<ClusterEvent> metadata = new ArrayList<>();

	private final List<ClusterEvent> loads = new ArrayList<>();

	private StateDifference(ClusterState before, ClusterState after, Map<NodeId, MemberStatus> lastStatuses) {
		this.before = before;
		this.after = after;
		this.lastStatuses = lastStatuses;
	}

	/** Returns the events that lead from one state to the next one, in order. */
	public static List<ClusterEvent> between(ClusterState before, ClusterState after) {
		return between(before, after, Map.of());
	}

	/**
	 * Returns the events that lead from one state to the next one, in order.
	 * @param lastStatuses the status that members had when they were removed between the
	 * two states, as far as it is known
	 */
	static List<ClusterEvent> between(ClusterState before, ClusterState after, Map<NodeId, MemberStatus> lastStatuses) {
		StateDifference difference = new StateDifference(before, after, lastStatuses);
		boolean ended = before.clusterId() != null && !before.clusterId().equals(after.clusterId());
		if (ended) {
			difference.end();
			if (after.clusterId() != null) {
				ClusterState outside = ClusterState.outside(after.name(), after.self(), after.view(), List.of());
				difference.events.addAll(between(outside, after));
			}
		}
		else {
			difference.compare();
		}
		return difference.events;
	}

	private void end() {
		List<Member> members = new ArrayList<>();
		for (Member member : this.before.members()) {
			members.add(enterLastStatus(member));
		}
		this.events.add(new MembershipEndedEvent(this.after));
		for (Member member : members) {
			this.events.add(new MemberRemovedEvent(member, member.status(), this.after));
		}
		if (this.before.isPrimary()) {
			this.events.add(new PrimaryLostEvent(this.after));
		}
		if (this.before.leader() != null) {
			this.events.add(new LeaderChangedEvent(null, this.after));
		}
		for (String role : new TreeSet<>(this.before.roleLeaders().keySet())) {
			this.events.add(new RoleLeaderChangedEvent(role, null, this.after));
		}
	}

	private void compare() {
		if (this.before.members() != this.after.members()) {
			compareMembers();
		}
		compareReachability();
		comparePrimary();
		compareLeaders();
		this.events.addAll(this.metadata);
		this.events.addAll(this.loads);
	}

	/**
	 * Compares the members of both states side by side, as both lists are sorted by id.
	 */
	private void compareMembers() {
		List<Member> earlier = this.before.members();
		List<Member> replaced = new ArrayList<>();
		List<Member> gone = new ArrayList<>();
		List<Change> changes = new ArrayList<>();
		int place = 0;
		for (Member member : this.after.members()) {
			while (place < earlier.size() && earlier.get(place).id().compareTo(member.id()) < 0) {
				Member removed = earlier.get(place++);
				(removed.address().equals(member.address()) ? replaced : gone).add(removed);
			}
			boolean known = place < earlier.size() && earlier.get(place).id().equals(member.id());
			Member before = known ? earlier.get(place++) : null;
			compare(before, member, changes);
		}
		gone.addAll(earlier.subList(place, earlier.size()));
		replaced.forEach(this::remove);
		changes.forEach(this::change);
		gone.forEach(this::remove);
	}

	private void compare(@Nullable Member before, Member member, List<Change> changes) {
		MemberStatus previous = (before != null) ? before.status() : null;
		if (member.status() != previous) {
			changes.add(new Change(member, previous));
		}
		if (before != null && !member.metadata().equals(before.metadata())) {
			this.metadata.add(new MetadataChangedEvent(member, before.metadata(), this.after));
		}
		if (member.load() != null && (before == null || !member.load().equals(before.load()))) {
			this.loads.add(new LoadChangedEvent(member, this.after));
		}
	}

	private void change(Change change) {
		Member member = change.member();
		MemberStatus previous = change.previous();
		if (previous != null && previous.compareTo(MemberStatus.UP) < 0 && member.upNumber() > 0
				&& member.status().compareTo(MemberStatus.UP) > 0) {
			enter(in(member, MemberStatus.UP), previous);
			previous = MemberStatus.UP;
		}
		if (member.status() == MemberStatus.EXITING && previous != null
				&& previous.compareTo(MemberStatus.LEAVING) < 0) {
			enter(in(member, MemberStatus.LEAVING), previous);
			previous = MemberStatus.LEAVING;
		}
		enter(member, previous);
	}

	private void enter(Member member, @Nullable MemberStatus previous) {
		this.events.add(switch (member.status()) {
			case JOINING -> new MemberJoiningEvent(member, previous, this.after);
			case WEAKLY_UP -> new MemberWeaklyUpEvent(member, previous, this.after);
			case UP -> new MemberUpEvent(member, previous, this.after);
			case LEAVING -> new MemberLeavingEvent(member, previous, this.after);
			case EXITING -> new MemberExitingEvent(member, previous, this.after);
			case DOWN -> new MemberDownEvent(member, previous, this.after);
			case REMOVED -> new MemberRemovedEvent(member, previous, this.after);
		});
	}

	private void remove(Member member) {
		Member last = enterLastStatus(member);
		if (last.status() == MemberStatus.LEAVING) {
			last = in(member, MemberStatus.EXITING);
			enter(last, MemberStatus.LEAVING);
		}
		this.events.add(new MemberRemovedEvent(last, last.status(), this.after));
	}

	/** Adds the events up to the last status of a member, and returns it with that. */
	private Member enterLastStatus(Member member) {
		MemberStatus status = this.lastStatuses.get(member.id());
		if (status == null || status.compareTo(member.status()) <= 0) {
			return member;
		}
		Member last = in(member, status);
		change(new Change(last, member.status()));
		return last;
	}

	private void compareReachability() {
		Set<NodeId> unreachableBefore = unreachable(this.before);
		Set<NodeId> unreachableAfter = unreachable(this.after);
		for (Unreachability report : this.after.unreachable()) {
			Member member = find(report.member());
			if (member != null && !unreachableBefore.contains(report.member())) {
				this.events.add(new MemberUnreachableEvent(member, report, this.after));
			}
		}
		for (Unreachability report : this.before.unreachable()) {
			Member member = find(report.member());
			if (member != null && !unreachableAfter.contains(report.member())) {
				this.events.add(new MemberReachableEvent(member, this.after));
			}
		}
	}

	private void comparePrimary() {
		if (this.before.isPrimary() != this.after.isPrimary()) {
			this.events
				.add(this.after.isPrimary() ? new PrimaryGainedEvent(this.after) : new PrimaryLostEvent(this.after));
		}
	}

	private void compareLeaders() {
		if (!Objects.equals(this.before.leader(), this.after.leader())) {
			this.events.add(new LeaderChangedEvent(leader(this.after.leader()), this.after));
		}
		Set<String> roles = new TreeSet<>(this.before.roleLeaders().keySet());
		roles.addAll(this.after.roleLeaders().keySet());
		for (String role : roles) {
			NodeId leader = this.after.roleLeaders().get(role);
			if (!Objects.equals(this.before.roleLeaders().get(role), leader)) {
				this.events.add(new RoleLeaderChangedEvent(role, leader(leader), this.after));
			}
		}
	}

	private @Nullable Member leader(@Nullable NodeId id) {
		return (id != null) ? find(id) : null;
	}

	private static Member in(Member member, MemberStatus status) {
		return member.toBuilder().status(status).build();
	}

	private @Nullable Member find(NodeId id) {
		List<Member> members = this.after.members();
		int index = Collections.binarySearch(members, Member.builder(id).build(), Comparator.comparing(Member::id));
		return (index >= 0) ? members.get(index) : null;
	}

	private static Set<NodeId> unreachable(ClusterState state) {
		return state.unreachable().stream().map(Unreachability::member).collect(Collectors.toSet());
	}

	/** A member that is new or has a new status. */
	private record Change(Member member, @Nullable MemberStatus previous) {
	}

}
