package io.clusterboot.internal.agreement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.Some;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Leader}.
 */
class LeaderTests {

	private static final Set<NodeId> NONE = Set.of();

	@Test
	void anEmptyGroupHasNoLeader() {
		assertThat(Leader.candidate(MemberTable.EMPTY, NONE)).isNull();
		assertThat(Leader.of(MemberTable.EMPTY, NONE)).isNull();
		assertThat(Leader.oldest(MemberTable.EMPTY)).isNull();
		assertThat(Leader.byRole(MemberTable.EMPTY, NONE)).isEmpty();
	}

	@Test
	void withoutALeaderTheLowestAddressIsTheCandidate() {
		assertThat(Leader.candidate(Some.up(3), NONE)).isEqualTo(Some.node(1));
	}

	@Test
	void anUpMemberIsPreferredToALeavingOneAsCandidate() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.LEAVING), Some.member(2, MemberStatus.UP));
		assertThat(Leader.candidate(members, NONE)).isEqualTo(Some.node(2));
		MemberTable leaving = Some.table(Some.group(1, 1), members.live().toArray(MemberRecord[]::new));
		assertThat(Leader.candidate(leaving, NONE)).as("the leader is leaving").isEqualTo(Some.node(2));
		assertThat(Leader.of(leaving, NONE)).as("until another member has the votes").isEqualTo(Some.node(1));
	}

	@Test
	void anUnreachableMemberIsNoCandidate() {
		assertThat(Leader.candidate(Some.up(3), Set.of(Some.node(1)))).isEqualTo(Some.node(2));
		assertThat(Leader.candidate(Some.up(3), new TreeSet<>(Some.nodes(1, 2, 3)))).isNull();
	}

	@ParameterizedTest(name = "of {0} and {1} the {2} one")
	@CsvSource({ "JOINING, UP, UP", "WEAKLY_UP, UP, UP", "EXITING, UP, UP", "DOWN, UP, UP", "JOINING, LEAVING, LEAVING",
			"JOINING, WEAKLY_UP, WEAKLY_UP", "EXITING, WEAKLY_UP, WEAKLY_UP", "EXITING, JOINING, JOINING",
			"DOWN, JOINING, JOINING", "DOWN, EXITING, EXITING", "LEAVING, UP, UP" })
	void theCandidateIsChosenByStatusBeforeAddress(MemberStatus lower, MemberStatus higher, MemberStatus expected) {
		MemberTable members = Some.table(Some.member(1, lower), Some.member(2, higher));
		NodeId leader = Leader.candidate(members, NONE);
		assertThat(members.live()).filteredOn((record) -> record.id().equals(leader))
			.extracting(MemberRecord::status)
			.containsExactly(expected);
		MemberTable swapped = Some.table(Some.member(1, higher), Some.member(2, lower));
		assertThat(Leader.candidate(swapped, NONE)).isEqualTo(Some.node(1));
	}

	@Test
	void aDownMemberIsNoCandidate() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.DOWN));
		assertThat(Leader.candidate(members, NONE)).isNull();
	}

	@Test
	void theCurrentLeaderStaysTheCandidateWhenALowerAddressReturns() {
		MemberTable members = Some.table(Some.group(2, 1, 2, 3), Some.up(3).live().toArray(MemberRecord[]::new));
		assertThat(Leader.candidate(members, NONE)).isEqualTo(Some.node(2));
		assertThat(Leader.of(members, NONE)).isEqualTo(Some.node(2));
		assertThat(Leader.candidate(members, Set.of(Some.node(2)))).isEqualTo(Some.node(1));
		assertThat(Leader.of(members, Set.of(Some.node(2)))).isNull();
	}

	@Test
	void aRestartedLeaderNoLongerLeads() {
		MemberTable members = Some.table(Some.group(1, 1, 2, 3), Some.record(Some.node(1, 2), MemberStatus.JOINING, 0),
				Some.member(2, MemberStatus.UP), Some.member(3, MemberStatus.UP));
		assertThat(Leader.of(members, NONE)).isNull();
		assertThat(Leader.candidate(members, NONE)).isEqualTo(Some.node(2));
	}

	@Test
	void aGroupIsPrimaryWhileItReachesItsLeaderOrAMajorityOfTheVoters() {
		MemberTable members = Some.table(Some.group(1, 1, 2, 3), Some.up(5).live().toArray(MemberRecord[]::new));
		assertThat(Leader.isPrimary(members, NONE)).isTrue();
		assertThat(Leader.isPrimary(members, Set.of(Some.node(1)))).isTrue();
		assertThat(Leader.isPrimary(members, new TreeSet<>(Some.nodes(1, 2)))).isFalse();
		assertThat(Leader.isPrimary(members, new TreeSet<>(Some.nodes(2, 3)))).as("the leader may not have noticed yet")
			.isTrue();
	}

	@Test
	void halfOfTheVotersAreNoMajorityIfOneOfThemWasRestarted() {
		GroupState group = Some.group(2, 1, 2);
		Set<NodeId> gone = Set.of(Some.node(2));
		assertThat(Leader.isPrimary(Some.table(group, Some.up(2).live().toArray(MemberRecord[]::new)), gone)).isTrue();
		MemberTable restarted = Some.table(group, Some.member(1, MemberStatus.JOINING),
				Some.member(2, MemberStatus.UP));
		assertThat(Leader.isPrimary(restarted, gone)).isFalse();
	}

	@Test
	void aGroupThatNeverHadALeaderIsNotPrimary() {
		MemberTable members = Some.table(Some.group(1, 1, 2).withoutLeader(),
				Some.up(2).live().toArray(MemberRecord[]::new));
		assertThat(Leader.isPrimary(members, NONE)).isFalse();
	}

	@Test
	void eachRoleHasItsOwnLeader() {
		MemberTable members = Some.table(Some.group(4, 1, 3, 4), Some.member(1, MemberStatus.UP, "web"),
				Some.member(2, MemberStatus.JOINING, "worker", "batch"),
				Some.member(3, MemberStatus.UP, "web", "worker"), Some.member(4, MemberStatus.UP),
				Some.member(5, MemberStatus.DOWN, "gone"));
		assertThat(Leader.byRole(members, NONE)).containsExactly(Map.entry("batch", Some.node(2)),
				Map.entry("web", Some.node(1)), Map.entry("worker", Some.node(3)));
		assertThat(Leader.byRole(members, Set.of(Some.node(1)))).containsEntry("web", Some.node(3));
		assertThat(Leader.byRole(members, new TreeSet<>(Some.nodes(1, 3)))).doesNotContainKey("web")
			.containsEntry("worker", Some.node(2));
		assertThat(Leader.byRole(members, Set.of(Some.node(4)))).as("without a leader of the group").isEmpty();
	}

	@Test
	void theOldestMemberHasTheSmallestUpNumber() {
		MemberTable members = Some.table(Some.record(Some.node(1), MemberStatus.UP, 3),
				Some.record(Some.node(2), MemberStatus.LEAVING, 2), Some.record(Some.node(3), MemberStatus.EXITING, 1),
				Some.record(Some.node(4), MemberStatus.JOINING, 0));
		assertThat(Leader.oldest(members)).isEqualTo(Some.node(2));
	}

	@Test
	void ofTwoMembersWithTheSameUpNumberTheLowerAddressIsTheOldest() {
		MemberTable members = Some.table(Some.record(Some.node(2), MemberStatus.UP, 1),
				Some.record(Some.node(1), MemberStatus.UP, 1));
		assertThat(Leader.oldest(members)).isEqualTo(Some.node(1));
	}

	@Test
	void aMemberThatWasNeverUpIsNotTheOldest() {
		assertThat(Leader.oldest(Some.table(Some.member(1, MemberStatus.WEAKLY_UP)))).isNull();
	}

	@Property(tries = 300)
	void aGroupHasACandidateUnlessAllMembersAreDown(@ForAll @Size(max = 6) List<MemberStatus> statuses) {
		MemberRecord[] records = new MemberRecord[statuses.size()];
		boolean fit = false;
		for (int i = 0; i < records.length; i++) {
			MemberStatus status = (statuses.get(i) == MemberStatus.REMOVED) ? MemberStatus.DOWN : statuses.get(i);
			records[i] = Some.member(1 + i, status);
			fit |= status != MemberStatus.DOWN;
		}
		assertThat(Leader.candidate(Some.table(records), NONE) != null).isEqualTo(fit);
	}

}
