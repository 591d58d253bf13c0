package io.clusterboot.internal.agreement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.settings.ClusterSettings;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderActions}.
 */
class LeaderActionsTests {

	private static final ClusterSettings SETTINGS = ClusterSettings.builder().build();

	private static final Set<NodeId> NONE = Set.of();

	@Test
	void anUpMemberStaysUp() {
		assertThat(onAgreement(Some.up(3), NONE).isEmpty()).isTrue();
	}

	@Test
	void joiningMembersBecomeUpInTheOrderOfTheirAddresses() {
		MemberTable members = Some.table(Some.record(Some.node(2), MemberStatus.UP, 4),
				Some.record(Some.node(3), MemberStatus.JOINING, 0),
				Some.record(Some.node(1), MemberStatus.WEAKLY_UP, 0));
		LeaderActions actions = onAgreement(members, NONE);
		assertThat(actions.updates()).containsExactly(Some.record(Some.node(1), MemberStatus.UP, 5),
				Some.record(Some.node(3), MemberStatus.UP, 6));
		assertThat(actions.removed()).isEmpty();
	}

	@Test
	void theFirstMemberGetsUpNumberOne() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.JOINING));
		assertThat(onAgreement(members, NONE).updates()).containsExactly(Some.member(1, MemberStatus.UP));
	}

	@Test
	void aJoiningMemberWaitsForItsAcknowledgementUnlessItIsTheLeader() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.JOINING), Some.member(2, MemberStatus.JOINING),
				Some.member(3, MemberStatus.WEAKLY_UP));
		LeaderActions actions = LeaderActions.onAgreement(tables(members, 1), complete(members), NONE,
				Set.of(Some.node(3)), Some.node(1), SETTINGS, 0);
		assertThat(actions.updates()).extracting(MemberRecord::id).containsExactly(Some.node(1), Some.node(3));
	}

	@Test
	void theVoterThatDecidesATieExitsAfterAnotherOneHasTakenOverThisRole() {
		GroupState group = Some.group(1, 1, 2);
		LeaderActions actions;
		do {
			MemberTable members = Some.table(Some.member(1, MemberStatus.LEAVING), Some.member(2, MemberStatus.UP));
			Tables tables = Some.tables(members)
				.merge(new Delta(List.of(), List.of(), 0, List.of(), List.of(), group))
				.tables();
			actions = LeaderActions.onAgreement(tables, complete(members), NONE, NONE, Some.node(2), SETTINGS, 0);
			group = actions.group();
			assertThat(group).isNotNull();
		}
		while (actions.updates().isEmpty());
		assertThat(actions.updates()).containsExactly(Some.member(1, MemberStatus.EXITING));
		assertThat(group.voters().addresses()).startsWith(Some.address(2));
		assertThat(group.formerVoters()).isNull();
	}

	@Test
	void aNewLeaderRecordsItselfInTheGroupState() {
		MemberTable members = Some.up(3);
		LeaderActions actions = LeaderActions.onAgreement(tables(members, 1), complete(members), Set.of(), Set.of(),
				Some.node(2), SETTINGS, 0);
		assertThat(actions.group()).isEqualTo(Some.group(1, 1).withLeader(Some.node(2), 0));
		assertThat(actions.updates()).isEmpty();
		assertThat(actions.isEmpty()).isFalse();
	}

	@Test
	void anUnreachableMemberStaysJoining() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.JOINING),
				Some.member(3, MemberStatus.JOINING));
		assertThat(onAgreement(members, Set.of(Some.node(2))).updates()).extracting(MemberRecord::id)
			.containsExactly(Some.node(3));
	}

	@Test
	void upNumbersDoNotOverflowAfterAForgedMaximum() {
		MemberTable members = Some.table(Some.record(Some.node(1), MemberStatus.UP, Integer.MAX_VALUE),
				Some.member(2, MemberStatus.JOINING), Some.member(3, MemberStatus.JOINING));
		assertThat(onAgreement(members, NONE).updates()).extracting(MemberRecord::upNumber)
			.containsExactly(Integer.MAX_VALUE, Integer.MAX_VALUE);
	}

	@Test
	void aLeavingMemberBecomesExitingEvenIfItIsUnreachable() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.LEAVING),
				Some.member(3, MemberStatus.LEAVING));
		assertThat(onAgreement(members, Set.of(Some.node(3))).updates())
			.containsExactly(Some.member(2, MemberStatus.EXITING), Some.member(3, MemberStatus.EXITING));
	}

	@Test
	void anExitingMemberIsRemovedOnceItHasSeenItsStatus() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.EXITING));
		assertThat(onAgreement(members, Some.seen(members, 0), NONE, 1).isEmpty()).isTrue();
		assertThat(onAgreement(members, Some.seen(members, 0, 1), NONE, 1).removed()).containsExactly(Some.node(2));
	}

	@Test
	void anUnreachableExitingMemberIsRemovedWithoutConfirmation() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.EXITING));
		assertThat(onAgreement(members, Some.seen(members, 0), Set.of(Some.node(2)), 1).removed())
			.containsExactly(Some.node(2));
	}

	@Test
	void anExitingLeaderIsRemovedByTheNextLeader() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.EXITING), Some.member(2, MemberStatus.EXITING));
		assertThat(onAgreement(members, Some.seen(members, 0, 1), NONE, 1).removed()).containsExactly(Some.node(2));
		assertThat(onAgreement(members, Some.seen(members, 0, 1), NONE, 2).removed()).containsExactly(Some.node(1));
	}

	@Test
	void theLastMemberRemovesItself() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.EXITING));
		assertThat(onAgreement(members, Some.seen(members, 0), NONE, 1).removed()).containsExactly(Some.node(1));
	}

	@Test
	void aDownMemberIsRemoved() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.DOWN),
				Some.member(3, MemberStatus.DOWN));
		assertThat(onAgreement(members, Set.of(Some.node(2))).removed()).containsExactly(Some.node(2), Some.node(3));
	}

	@Test
	void noMemberBecomesUpBeforeMinMembersHaveJoined() {
		ClusterSettings three = SETTINGS.toBuilder().minMembers(3).build();
		MemberTable two = Some.table(Some.member(1, MemberStatus.JOINING), Some.member(2, MemberStatus.WEAKLY_UP));
		assertThat(onAgreement(two, three).isEmpty()).isTrue();
		MemberTable enough = two.merge(List.of(Some.member(3, MemberStatus.JOINING)), List.of(), 0).table();
		assertThat(onAgreement(enough, three).updates()).hasSize(3);
	}

	@Test
	void leavingExitingAndDownMembersDoNotCountTowardsMinMembers() {
		ClusterSettings three = SETTINGS.toBuilder().minMembers(3).build();
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.JOINING),
				Some.member(3, MemberStatus.LEAVING), Some.member(4, MemberStatus.EXITING),
				Some.member(5, MemberStatus.DOWN));
		LeaderActions actions = onAgreement(members, three);
		assertThat(actions.updates()).containsExactly(Some.member(3, MemberStatus.EXITING));
		assertThat(actions.removed()).containsExactly(Some.node(4), Some.node(5));
	}

	@Test
	void noMemberBecomesUpBeforeMinMembersOfEachRoleHaveJoined() {
		ClusterSettings workers = SETTINGS.toBuilder().minMembersByRole(Map.of("worker", 2)).build();
		MemberTable one = Some.table(Some.member(1, MemberStatus.JOINING, "web"),
				Some.member(2, MemberStatus.JOINING, "worker"));
		assertThat(onAgreement(one, workers).isEmpty()).isTrue();
		MemberTable two = one.merge(List.of(Some.member(3, MemberStatus.JOINING, "worker")), List.of(), 0).table();
		assertThat(onAgreement(two, workers).updates()).hasSize(3);
	}

	@Test
	void withoutAgreementJoiningMembersBecomeWeaklyUpOnly() {
		MemberTable members = Some.table(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.JOINING),
				Some.member(3, MemberStatus.JOINING), Some.member(4, MemberStatus.WEAKLY_UP),
				Some.member(5, MemberStatus.LEAVING), Some.member(6, MemberStatus.EXITING),
				Some.member(7, MemberStatus.DOWN));
		LeaderActions actions = LeaderActions.withoutAgreement(members, new TreeSet<>(Some.nodes(3, 6, 7)));
		assertThat(actions.updates()).containsExactly(Some.member(2, MemberStatus.WEAKLY_UP));
		assertThat(actions.removed()).isEmpty();
		assertThat(LeaderActions.withoutAgreement(Some.up(3), NONE).isEmpty()).isTrue();
	}

	@Property(tries = 300)
	void upNumbersAreUniqueAndIncreaseAndStatusesNeverGoBack(@ForAll long seed) {
		Random random = new Random(seed);
		Tables tables = Tables.EMPTY;
		long incarnation = 0;
		int highest = 0;
		for (int round = 0; round < 20; round++) {
			List<MemberRecord> joining = new ArrayList<>();
			for (int i = random.nextInt(4); i > 0; i--) {
				joining.add(Some.record(Some.node(1 + random.nextInt(8), ++incarnation), MemberStatus.JOINING, 0));
			}
			for (MemberRecord record : tables.members().live()) {
				if (record.status() == MemberStatus.UP && random.nextInt(5) == 0) {
					joining.add(record.withStatus(random.nextBoolean() ? MemberStatus.LEAVING : MemberStatus.DOWN));
				}
			}
			tables = tables.merge(Some.delta(joining.toArray(MemberRecord[]::new))).tables();
			MemberTable members = tables.members();
			if (members.size() > 0) {
				Set<NodeId> unreachable = new TreeSet<>();
				members.live()
					.stream()
					.filter((record) -> random.nextInt(4) == 0)
					.forEach((record) -> unreachable.add(record.id()));
				NodeId leader = members.live().get(0).id();
				int before = members.live().stream().mapToInt(MemberRecord::upNumber).max().getAsInt();
				LeaderActions actions = LeaderActions.onAgreement(tables, complete(members), unreachable,
						newcomers(members), leader, SETTINGS, 0);
				for (MemberRecord update : actions.updates()) {
					assertThat(update.status()).isGreaterThan(members.get(update.id()).status());
					assertThat(update.status() != MemberStatus.UP || update.upNumber() > before).isTrue();
				}
				tables = tables.merge(new Delta(actions.updates(), List.of(), 0, List.of(), List.of())).tables();
				tables = Some.remove(tables, actions.removed()).tables();
				assertUnique(tables.members());
			}
			highest = Math.max(highest, members.size());
		}
		assertThat(highest).isPositive();
	}

	private static void assertUnique(MemberTable members) {
		Set<Integer> numbers = new HashSet<>();
		for (MemberRecord record : members.live()) {
			boolean wasUp = record.upNumber() > 0;
			assertThat(record.status() != MemberStatus.UP || wasUp).isTrue();
			assertThat(!wasUp || numbers.add(record.upNumber())).isTrue();
		}
	}

	private static SeenSet complete(MemberTable members) {
		return SeenSet.complete(members.fingerprint());
	}

	private static LeaderActions onAgreement(MemberTable members, Set<NodeId> unreachable) {
		return onAgreement(members, complete(members), unreachable, 1);
	}

	private static LeaderActions onAgreement(MemberTable members, SeenSet seen, Set<NodeId> unreachable, int leader) {
		return LeaderActions.onAgreement(tables(members, leader), seen, unreachable, newcomers(members),
				Some.node(leader), SETTINGS, 0);
	}

	private static LeaderActions onAgreement(MemberTable members, ClusterSettings settings) {
		return LeaderActions.onAgreement(tables(members, 1), complete(members), NONE, newcomers(members), Some.node(1),
				settings, 0);
	}

	/** The tables of a group that has this leader and needs no other change. */
	private static Tables tables(MemberTable members, int leader) {
		return Some.tables(members)
			.merge(new Delta(List.of(), List.of(), 0, List.of(), List.of(), Some.group(leader, 1)))
			.tables();
	}

	/** The joining members, all of which have acknowledged their membership. */
	private static Set<NodeId> newcomers(MemberTable members) {
		Set<NodeId> newcomers = new TreeSet<>();
		for (int place : members.fullMembers().newcomers()) {
			newcomers.add(members.live().get(place).id());
		}
		return newcomers;
	}

}
