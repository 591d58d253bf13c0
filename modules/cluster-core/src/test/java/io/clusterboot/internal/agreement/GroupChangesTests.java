package io.clusterboot.internal.agreement;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.state.VoterSet;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GroupChanges}. Node 1 leads four members whose up numbers equal their
 * node numbers.
 */
class GroupChangesTests {

	private static final Set<NodeId> NONE = Set.of();

	private static final MemberRecord[] MEMBERS = Some.up(4).live().toArray(MemberRecord[]::new);

	@Test
	void aHealthyGroupKeepsItsState() {
		GroupState group = Some.group(1, 1, 2, 3);
		assertThat(next(group, NONE, MEMBERS)).isSameAs(group);
	}

	@Test
	void aMissingVoterKeepsItsVote() {
		GroupState group = Some.group(1, 1, 2, 3);
		assertThat(next(group, Set.of(Some.node(3)), MEMBERS)).isSameAs(group);
		assertThat(next(group, NONE, MEMBERS[0], MEMBERS[1])).isSameAs(group);
	}

	@Test
	void aNewLeaderIsRecordedBeforeOtherChanges() {
		GroupState group = Some.group(2, 1, 2, 3);
		assertThat(next(group, NONE, MEMBERS)).isEqualTo(group.withLeader(Some.node(1), 0));
		GroupState changing = group.withVoters(voters(1));
		assertThat(next(changing, NONE, MEMBERS)).as("before the change of voters is committed")
			.isEqualTo(changing.withLeader(Some.node(1), 0));
	}

	@Test
	void aSeedNodeWithAnExpiredVoteRegainsItOnceItIsUp() {
		GroupState group = Some.group(1, 1, 2, 3).withoutExpired(voters(1)).withLeader(Some.node(1), 0);
		assertThat(next(group, new TreeSet<>(Some.nodes(2, 3)), MEMBERS)).isSameAs(group);
		assertThat(next(group, NONE, MEMBERS[0], Some.member(2, MemberStatus.JOINING))).isSameAs(group);
		assertThat(next(group, Set.of(Some.node(3)), MEMBERS)).isEqualTo(group.withVoters(voters(1, 2)));
		assertThat(next(group, NONE, MEMBERS)).isEqualTo(group.withVoters(voters(1, 2, 3)));
	}

	@Test
	void aChangeOfVotersIsCommittedBeforeTheNextOneBegins() {
		GroupState changing = Some.group(1, 1, 2, 3).withVoters(voters(1));
		GroupState committed = next(changing, NONE, MEMBERS);
		assertThat(committed).isEqualTo(changing.committed());
		assertThat(next(committed, NONE, MEMBERS)).isEqualTo(committed.withVoters(voters(1, 2, 3)));
	}

	@Test
	void theOldestVoterBecomesTheFirstOneWhenTheFirstOfAnEvenNumberIsMissing() {
		GroupState group = Some.group(1, 1, 2, 3, 4);
		assertThat(next(group, Set.of(Some.node(4)), MEMBERS)).isSameAs(group);
		MemberRecord[] members = { Some.record(Some.node(2), MemberStatus.UP, 7), Some.member(3, MemberStatus.UP),
				Some.member(4, MemberStatus.UP) };
		assertThat(next(group.withLeader(Some.node(2), 0), NONE, Some.node(2), members))
			.isEqualTo(group.withLeader(Some.node(2), 0).withVoters(voters(3, 1, 2, 4)));
	}

	@Test
	void settingsChangeOnceAllMembersWantTheSame() {
		GroupState group = Some.group(1, 1, 2, 3);
		GroupSettings wanted = new GroupSettings(5, QuorumMode.SEEDS, group.settings().seedNodes());
		GroupSettings other = new GroupSettings(6, QuorumMode.SEEDS, group.settings().seedNodes());
		assertThat(next(wanting(group, wanted, wanted, wanted, wanted))).isEqualTo(group.withSettings(wanted));
		assertThat(next(wanting(group, wanted, wanted, wanted, null))).as("one member wants the settings in force")
			.isSameAs(group);
		assertThat(next(wanting(group, wanted, wanted, wanted, other))).as("one member wants other settings")
			.isSameAs(group);
		assertThat(next(wanting(group, wanted, wanted, wanted))).as("one member has published no settings")
			.isSameAs(group);
	}

	@Test
	void newSeedNodesThatAreUpReplaceTheFormerVoters() {
		GroupState group = Some.group(1, 1, 2, 3);
		GroupSettings wanted = Some.group(1, 2, 3, 4).settings();
		GroupState changed = next(wanting(group, wanted, wanted, wanted, wanted));
		assertThat(changed.settings()).isEqualTo(wanted);
		assertThat(changed.voters()).isEqualTo(voters(2, 3, 4));
		assertThat(changed.formerVoters()).isEqualTo(voters(1, 2, 3));
	}

	@Test
	void formerSeedNodesKeepTheirVotesWhileNoNewSeedNodeIsUp() {
		GroupState group = Some.group(1, 1, 2, 3);
		GroupSettings wanted = Some.group(1, 7, 8, 9).settings();
		GroupState changed = next(wanting(group, wanted, wanted, wanted, wanted));
		assertThat(changed.settings()).isEqualTo(wanted);
		assertThat(changed.voters()).isEqualTo(group.voters());
	}

	@Test
	void addingAWitnessIsAChangeOfVoters() {
		GroupState group = Some.group(1, 1, 2);
		GroupSettings wanted = new GroupSettings(10, QuorumMode.WITNESS, group.settings().seedNodes());
		GroupState changed = next(wanting(group, wanted, wanted, wanted, wanted));
		assertThat(changed.voters()).isEqualTo(new VoterSet(QuorumMode.WITNESS, group.voters().addresses()));
		assertThat(changed.formerVoters()).isEqualTo(group.voters());
		assertThat(changed.isMajority(Some.address(2)::equals, (voter) -> true, true))
			.as("before the change is committed")
			.isFalse();
	}

	private static GroupState next(GroupState group, Set<NodeId> unreachable, MemberRecord... members) {
		return next(group, unreachable, Some.node(1), members);
	}

	private static GroupState next(GroupState group, Set<NodeId> unreachable, NodeId leader, MemberRecord... members) {
		return GroupChanges.next(Some.tables(Some.table(group, members)), unreachable, leader, 0);
	}

	private static GroupState next(Tables tables) {
		return GroupChanges.next(tables, NONE, Some.node(1), 0);
	}

	/** The settings that the first members want; null for those in force. */
	private static Tables wanting(GroupState group, GroupSettings... wanted) {
		List<NodeData> data = new ArrayList<>();
		for (int i = 0; i < wanted.length; i++) {
			data.add(NodeData.of(Some.node(i + 1), 1, Map.of(), null, wanted[i]));
		}
		return Some.tables(Some.table(group, MEMBERS))
			.merge(new Delta(List.of(), List.of(), 0, List.of(), data))
			.tables();
	}

	private static VoterSet voters(int... numbers) {
		List<NodeAddress> addresses = Arrays.stream(numbers).mapToObj(Some::address).toList();
		return new VoterSet(QuorumMode.SEEDS, addresses);
	}

}
