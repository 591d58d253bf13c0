package io.clusterboot.internal.agreement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.state.VoterSet;
import org.jspecify.annotations.Nullable;

/**
 * Derives the changes that the leader makes to the state of the group, one at a time.
 * First it records itself as the leader. A change of the voters must be committed before
 * the next one starts.
 */
final class GroupChanges {

	private GroupChanges() {
	}

	/**
	 * Returns the next state of the group.
	 * @param tables the tables, which a majority of the voters has acknowledged
	 * @param unreachable the unreachable members
	 * @param leader the member that has a majority of the votes
	 * @param wallClock the time of day in ms
	 * @return the same object if nothing changes
	 */
	static GroupState next(Tables tables, Set<NodeId> unreachable, NodeId leader, long wallClock) {
		GroupState group = tables.members().group();
		if (!leader.equals(group.leader())) {
			return group.withLeader(leader, wallClock);
		}
		if (group.formerVoters() != null) {
			return group.committed();
		}
		GroupSettings settings = wantedByAll(tables);
		if (settings != null && !settings.equals(group.settings())) {
			group = group.withSettings(settings);
		}
		VoterSet voters = voters(group, tables.members(), unreachable);
		return voters.equals(group.voters()) ? group : group.withVoters(voters);
	}

	/**
	 * The settings that all members are configured with, if they differ from the current
	 * ones.
	 */
	private static @Nullable GroupSettings wantedByAll(Tables tables) {
		GroupSettings wanted = null;
		for (MemberRecord record : tables.members().live()) {
			NodeData data = tables.data(record.id());
			if (data == null || data.wanted() == null || (wanted != null && !wanted.equals(data.wanted()))) {
				return null;
			}
			wanted = data.wanted();
		}
		return wanted;
	}

	/**
	 * The next voters. A new seed node, or one whose vote had expired, votes as soon as
	 * it is UP. If the number of voters is even, the first one decides a tie: this is the
	 * oldest reachable voter.
	 */
	private static VoterSet voters(GroupState group, MemberTable members, Set<NodeId> unreachable) {
		QuorumMode mode = group.settings().quorum();
		List<NodeAddress> voters = new ArrayList<>(group.voters().addresses());
		voters.retainAll(group.settings().seedNodes());
		for (NodeAddress seed : group.settings().seedNodes()) {
			if (!voters.contains(seed) && isReachable(members.at(seed), unreachable)) {
				voters.add(seed);
			}
		}
		if (voters.isEmpty() && !group.settings().seedNodes().isEmpty()) {
			voters.addAll(group.voters().addresses());
		}
		boolean tieIsPossible = mode == QuorumMode.SEEDS && voters.size() % 2 == 0 && !voters.isEmpty();
		if (tieIsPossible && !isReachable(members.at(voters.get(0)), unreachable)) {
			voters.stream()
				.map(members::at)
				.filter((record) -> isReachable(record, unreachable))
				.filter(Objects::nonNull)
				.min(Comparator.comparingInt(MemberRecord::upNumber))
				.map((record) -> record.id().address())
				.ifPresent((oldest) -> {
					voters.remove(oldest);
					voters.add(0, oldest);
				});
		}
		return new VoterSet(mode, voters);
	}

	private static boolean isReachable(@Nullable MemberRecord record, Set<NodeId> unreachable) {
		return record != null && record.status() == MemberStatus.UP && !unreachable.contains(record.id());
	}

}
