package io.clusterboot.internal.publishing;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.Group;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberJoiningEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.ReachabilityEvent;
import io.clusterboot.RoleLeaderChangedEvent;
import io.clusterboot.Unreachability;
import io.clusterboot.internal.runtime.EventReplay;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StateDifference}.
 */
class StateDifferenceTests {

	private static final NodeId A = id("a", 1);

	private static final NodeId B = id("b", 1);

	@Test
	void equalStatesProduceNoEvents() {
		ClusterState state = inside(A, member(A, MemberStatus.UP));
		assertThat(StateDifference.between(state, state)).isEmpty();
	}

	@Test
	void theFirstStateIsPublishedAsEvents() {
		ClusterState after = inside(A, member(A, MemberStatus.UP), member(B, MemberStatus.JOINING));
		assertThat(eventsBetween(outside(), after)).containsExactly("MemberUpEvent a null", "MemberJoiningEvent b null",
				"PrimaryGainedEvent", "LeaderChangedEvent a", "RoleLeaderChangedEvent web a");
	}

	@Test
	void aStatusChangeCarriesThePreviousStatus() {
		ClusterState before = inside(A, member(A, MemberStatus.UP), member(B, MemberStatus.JOINING));
		ClusterState after = inside(A, member(A, MemberStatus.UP), member(B, MemberStatus.UP));
		assertThat(eventsBetween(before, after)).containsExactly("MemberUpEvent b JOINING");
		assertThat(StateDifference.between(before, after).get(0).state()).isSameAs(after);
	}

	@Test
	void leavingIsPublishedBeforeExitingEvenIfNoStateShowedIt() {
		ClusterState before = inside(A, member(B, MemberStatus.UP));
		ClusterState after = inside(A, member(B, MemberStatus.EXITING));
		assertThat(eventsBetween(before, after)).containsExactly("MemberLeavingEvent b UP",
				"MemberExitingEvent b LEAVING");
	}

	@Test
	void exitingIsPublishedBeforeTheRemovalOfALeavingMember() {
		ClusterState before = inside(A, member(B, MemberStatus.LEAVING));
		assertThat(eventsBetween(before, inside(A))).containsExactly("MemberExitingEvent b LEAVING",
				"MemberRemovedEvent b EXITING");
	}

	@Test
	void aRemovalCarriesTheLastStatus() {
		for (MemberStatus status : List.of(MemberStatus.UP, MemberStatus.EXITING, MemberStatus.DOWN)) {
			assertThat(eventsBetween(inside(A, member(B, status)), inside(A)))
				.containsExactly("MemberRemovedEvent b " + status);
		}
	}

	@ParameterizedTest
	@CsvSource({ "UP, DOWN, DOWN REMOVED", "LEAVING, DOWN, DOWN REMOVED", "DOWN, DOWN, REMOVED", "UP, UP, REMOVED",
			"UP, LEAVING, LEAVING EXITING REMOVED", "UP, EXITING, LEAVING EXITING REMOVED",
			"EXITING, EXITING, REMOVED" })
	void aRemovalFollowsTheStatusesThatNoStateShowed(MemberStatus shown, MemberStatus last, String expected) {
		ClusterState before = unreachable(inside(A, member(B, shown)), B);
		List<ClusterEvent> events = StateDifference.between(before, inside(A), Map.of(B, last));
		assertThat(events).map((event) -> ((MemberEvent) event).status().name()).containsExactly(expected.split(" "));
		EventReplay replay = new EventReplay();
		StateDifference.between(outside(), before).forEach(replay::apply);
		events.forEach(replay::apply);
	}

	@Test
	void upIsPublishedForAMemberThatWasUpBetweenTwoStates() {
		Member joining = Member.builder(B).status(MemberStatus.JOINING).build();
		assertThat(eventsBetween(inside(A, joining), inside(A, member(B, MemberStatus.LEAVING))))
			.containsExactly("MemberUpEvent b JOINING", "MemberLeavingEvent b UP");
		assertThat(
				eventsBetween(inside(A, joining), inside(A, joining.toBuilder().status(MemberStatus.LEAVING).build())))
			.containsExactly("MemberLeavingEvent b JOINING");
	}

	@Test
	void aRestartRemovesTheOlderIncarnationFirst() {
		ClusterState before = inside(A, member(B, MemberStatus.UP));
		ClusterState after = inside(A, member(id("a", 9), MemberStatus.UP), member(id("b", 2), MemberStatus.JOINING));
		List<ClusterEvent> events = StateDifference.between(before, after);
		assertThat(events.get(0)).isInstanceOfSatisfying(MemberRemovedEvent.class,
				(removed) -> assertThat(removed.member().id()).isEqualTo(B));
		assertThat(events.get(1)).isInstanceOf(MemberUpEvent.class);
		assertThat(events.get(2)).isInstanceOfSatisfying(MemberJoiningEvent.class,
				(joined) -> assertThat(joined.member().id()).isEqualTo(id("b", 2)));
	}

	@Test
	void removalsArePublishedAfterNewMembers() {
		ClusterState before = inside(A, member(A, MemberStatus.UP));
		ClusterState after = inside(null, member(B, MemberStatus.UP));
		assertThat(eventsBetween(before, after)).containsExactly("MemberUpEvent b null", "MemberRemovedEvent a UP",
				"LeaderChangedEvent null", "RoleLeaderChangedEvent web null");
	}

	@Test
	void reachabilityIsPublishedAfterMembersAndBeforeLeaders() {
		ClusterState before = inside(A, member(A, MemberStatus.UP), member(B, MemberStatus.JOINING));
		ClusterState after = unreachable(inside(B, member(A, MemberStatus.UP), member(B, MemberStatus.UP)), A);
		assertThat(eventsBetween(before, after)).containsExactly("MemberUpEvent b JOINING", "MemberUnreachableEvent a",
				"LeaderChangedEvent b", "RoleLeaderChangedEvent web b");
		assertThat(eventsBetween(after, before)).contains("MemberReachableEvent a");
	}

	@Test
	void aRemovedMemberIsNotPublishedAsReachable() {
		ClusterState before = unreachable(inside(A, member(A, MemberStatus.UP), member(B, MemberStatus.UP)), B);
		assertThat(eventsBetween(before, inside(A, member(A, MemberStatus.UP))))
			.containsExactly("MemberRemovedEvent b UP");
	}

	@Test
	void changedMetadataIsPublishedLast() {
		Member original = member(B, MemberStatus.JOINING);
		Member updated = Member.builder(B)
			.roles(original.roles())
			.upNumber(1)
			.metadata(Map.of("http-port", "8080"))
			.build();
		List<ClusterEvent> events = StateDifference.between(inside(A, member(A, MemberStatus.UP), original),
				inside(B, member(A, MemberStatus.UP), updated));
		assertThat(events).hasSize(4).first().isInstanceOf(MemberUpEvent.class);
		assertThat(events.get(3)).isInstanceOfSatisfying(MetadataChangedEvent.class, (changed) -> {
			assertThat(changed.member()).isEqualTo(updated);
			assertThat(changed.previous()).isEmpty();
		});
	}

	@Test
	void theMetadataOfANewMemberIsNotPublishedAsAChange() {
		Member updated = Member.builder(B).upNumber(1).metadata(Map.of("http-port", "8080")).build();
		assertThat(eventsBetween(inside(A, member(A, MemberStatus.UP)), inside(A, member(A, MemberStatus.UP), updated)))
			.containsExactly("MemberUpEvent b null");
	}

	@Test
	void theEndOfTheMembershipPublishesTheRemovalOfAllMembers() {
		ClusterState before = inside(A, member(A, MemberStatus.EXITING), member(B, MemberStatus.UP));
		assertThat(eventsBetween(before, outside())).containsExactly("MembershipEndedEvent",
				"MemberRemovedEvent a EXITING", "MemberRemovedEvent b UP", "PrimaryLostEvent",
				"LeaderChangedEvent null", "RoleLeaderChangedEvent web null");
	}

	@Test
	void theLossOfThePrimaryGroupIsPublishedBeforeTheLossOfItsLeader() {
		ClusterState primary = inside(A, member(A, MemberStatus.UP));
		ClusterState alone = ClusterState.builder("test", A)
			.clusterId(primary.clusterId())
			.view(2)
			.members(primary.members())
			.group(Group.NONE)
			.build();
		assertThat(eventsBetween(primary, alone)).containsExactly("PrimaryLostEvent", "LeaderChangedEvent null",
				"RoleLeaderChangedEvent web null");
		assertThat(eventsBetween(alone, primary)).containsExactly("PrimaryGainedEvent", "LeaderChangedEvent a",
				"RoleLeaderChangedEvent web a");
		assertThat(eventsBetween(alone, outside())).doesNotContain("PrimaryLostEvent");
	}

	@Test
	void aChangeOfClusterEndsTheMembershipInTheFormerOne() {
		ClusterState before = inside(A, member(A, MemberStatus.UP));
		ClusterState after = state(new ClusterId(7, 7), A, List.of(member(B, MemberStatus.UP)), List.of());
		assertThat(eventsBetween(before, after))
			.startsWith("MembershipEndedEvent", "MemberRemovedEvent a UP", "PrimaryLostEvent",
					"LeaderChangedEvent null")
			.contains("MemberUpEvent b null", "PrimaryGainedEvent");
	}

	@Property
	@Tag("slow")
	void replayingTheEventsLeadsToTheState(@ForAll("states") ClusterState before,
			@ForAll("states") ClusterState after) {
		EventReplay replay = new EventReplay();
		StateDifference.between(outside(), before).forEach(replay::apply);
		assertThat(replay.statuses()).isEqualTo(EventReplay.of(before));
		StateDifference.between(before, after).forEach(replay::apply);
		assertThat(replay.statuses()).isEqualTo(EventReplay.of(after));
		assertThat(replay.unreachable()).isEqualTo(EventReplay.unreachable(after));
	}

	@Provide
	Arbitrary<ClusterState> states() {
		Arbitrary<NodeId> ids = Combinators
			.combine(Arbitraries.of("a", "b", "c", "d"), Arbitraries.longs().between(1, 2))
			.as(StateDifferenceTests::id);
		Arbitrary<Member> members = Combinators
			.combine(ids, Arbitraries.of(MemberStatus.class).filter((status) -> status != MemberStatus.REMOVED))
			.as(StateDifferenceTests::member);
		return Combinators
			.combine(members.list().ofMaxSize(6).uniqueElements(Member::address), Arbitraries.integers().between(0, 3))
			.as((list, count) -> {
				List<Member> sorted = list.stream().sorted((x, y) -> x.id().compareTo(y.id())).toList();
				return state(new ClusterId(1, 1), null, sorted,
						sorted.stream().limit(count).map((member) -> report(member.id())).toList());
			});
	}

	private static List<String> eventsBetween(ClusterState before, ClusterState after) {
		return StateDifference.between(before, after).stream().map(StateDifferenceTests::describe).toList();
	}

	private static String describe(ClusterEvent event) {
		String name = event.getClass().getSimpleName();
		if (event instanceof MemberEvent change) {
			return name + " " + change.member().address().host() + " " + change.previousStatus();
		}
		if (event instanceof ReachabilityEvent change) {
			return name + " " + change.member().address().host();
		}
		if (event instanceof LeaderChangedEvent change) {
			return name + " " + host(change.leader());
		}
		if (event instanceof RoleLeaderChangedEvent change) {
			return name + " " + change.role() + " " + host(change.leader());
		}
		return name;
	}

	private static @Nullable String host(@Nullable Member member) {
		return (member != null) ? member.address().host() : null;
	}

	private static ClusterState outside() {
		return ClusterState.outside("test", A, 0, List.of());
	}

	private static ClusterState inside(@Nullable NodeId leader, Member... members) {
		return state(new ClusterId(1, 1), leader, Arrays.asList(members), List.of());
	}

	private static ClusterState unreachable(ClusterState state, NodeId subject) {
		return state(new ClusterId(1, 1), state.leader(), state.members(), List.of(report(subject)));
	}

	private static ClusterState state(ClusterId clusterId, @Nullable NodeId leader, List<Member> members,
			List<Unreachability> unreachable) {
		Member present = members.stream().filter((member) -> member.id().equals(leader)).findFirst().orElse(null);
		NodeId known = (present != null) ? leader : null;
		return ClusterState.builder("test", A)
			.clusterId(clusterId)
			.view(1)
			.agreed(true)
			.members(members)
			.unreachable(unreachable)
			.leader(known)
			.roleLeaders((known != null) ? Map.of("web", known) : Map.of())
			.build();
	}

	private static Unreachability report(NodeId subject) {
		return new Unreachability(subject, List.of(A), Evidence.CRASHED);
	}

	private static Member member(NodeId id, MemberStatus status) {
		return Member.builder(id).status(status).roles("web").upNumber(1).build();
	}

	private static NodeId id(String host, long incarnation) {
		return new NodeId(new NodeAddress(host, 7946), incarnation);
	}

}
