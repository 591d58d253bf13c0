package io.clusterboot.internal.agreement;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Agreement}.
 */
class AgreementTests {

	private static final SortedSet<NodeId> NONE = Collections.emptySortedSet();

	@Test
	void agreementHoldsWhenAllMembersHaveSeenTheState() {
		MemberTable members = Some.up(3);
		Agreement agreement = of(members, Some.seen(members, 0, 1, 2), NONE, NONE);
		assertThat(agreement.holds()).isTrue();
		assertThat(agreement.blockedBy()).isEmpty();
	}

	@Test
	void aMemberThatHasNotSeenTheStateBlocksAgreement() {
		MemberTable members = Some.up(3);
		Agreement agreement = of(members, Some.seen(members, 0, 2), NONE, NONE);
		assertThat(agreement.holds()).isFalse();
		assertThat(agreement.unseen()).containsExactly(Some.node(2));
		assertThat(agreement.blockedBy()).containsExactly("node:1002 has not seen the latest state");
	}

	@Test
	void aLeavingMemberThatHasNotSeenTheStateBlocksAgreement() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.LEAVING));
		assertThat(of(members, Some.seen(members, 0), NONE, NONE).unseen()).containsExactly(Some.node(2));
	}

	@Test
	void joiningExitingAndDownMembersDoNotBlockAgreement() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.JOINING),
				Some.member(3, MemberStatus.WEAKLY_UP), Some.member(4, MemberStatus.EXITING),
				Some.member(5, MemberStatus.DOWN));
		assertThat(of(members, Some.seen(members, 0), NONE, NONE).holds()).isTrue();
		assertThat(of(members, Some.seen(members, 0), new TreeSet<>(Some.nodes(2, 3, 4, 5)), NONE).holds()).isTrue();
	}

	@Test
	void anUnreachableMemberDoesNotBlockAgreement() {
		MemberTable members = Some.up(3);
		Agreement agreement = of(members, Some.seen(members, 0, 1), new TreeSet<>(Some.nodes(3)), NONE);
		assertThat(agreement.holds()).isTrue();
		assertThat(agreement.blockedBy()).isEmpty();
	}

	@Test
	void aGroupWithoutAMajorityOfTheVotesHasNoAgreement() {
		MemberTable members = Some.up(3);
		Agreement agreement = Agreement.of(members, SeenSet.complete(members.fingerprint()), NONE, NONE, false);
		assertThat(agreement.holds()).isFalse();
		assertThat(agreement.blockedBy()).containsExactly("this group does not have a majority of the votes");
	}

	@Test
	void anUnstableMemberBlocksAgreement() {
		MemberTable members = Some.up(3);
		Agreement agreement = of(members, Some.seen(members, 0, 1, 2), NONE, new TreeSet<>(Some.nodes(3)));
		assertThat(agreement.holds()).isFalse();
		assertThat(agreement.blockedBy()).containsExactly("observers disagree about node:1003");
	}

	@Test
	void aMemberThatHasSeenOnlyAnEarlierStateBlocksAgreement() {
		MemberTable before = Some.up(2);
		MemberTable members = before.merge(List.of(Some.member(3, MemberStatus.JOINING)), List.of(), 0).table();
		SeenSet seen = SeenSet.single(members.fingerprint(), 3, 0).merge(SeenSet.complete(before.fingerprint()), 3);
		assertThat(of(members, seen, NONE, NONE).unseen()).containsExactly(Some.node(2));
	}

	@Test
	void blockedByNamesOnlyTheFirstMembersThatHaveNotSeenTheState() {
		MemberTable members = Some.up(100);
		Agreement agreement = of(members, Some.seen(members, 0, 1, 70), new TreeSet<>(Some.nodes(3, 80)), NONE);
		assertThat(agreement.unseen()).hasSize(Agreement.MAX_LISTED).startsWith(Some.node(4));
		assertThat(agreement.unseenMore()).isEqualTo(95 - Agreement.MAX_LISTED);
		assertThat(agreement.blockedBy()).hasSize(Agreement.MAX_LISTED + 1)
			.endsWith("75 more have not seen the latest state");
		assertThat(of(members, SeenSet.complete(members.fingerprint()), NONE, NONE)).isEqualTo(Agreement.REACHED);
	}

	private static Agreement of(MemberTable members, SeenSet seen, SortedSet<NodeId> unreachable,
			Set<NodeId> unstable) {
		return Agreement.of(members, seen, unreachable, unstable, true);
	}

}
