package io.clusterboot.internal.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberReachableEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A listener that rebuilds the members from events alone, and checks that each event is
 * valid after the previous ones.
 */
public final class EventReplay {

	private final Map<NodeId, MemberStatus> statuses = new HashMap<>();

	private final Set<NodeId> unreachable = new TreeSet<>();

	public void apply(ClusterEvent event) {
		if (event instanceof MemberRemovedEvent removed) {
			assertThat(this.statuses.remove(removed.member().id())).isEqualTo(removed.previousStatus());
			assertThat(removed.member().status()).isEqualTo(removed.previousStatus());
			this.unreachable.remove(removed.member().id());
		}
		else if (event instanceof MemberEvent change) {
			MemberStatus before = this.statuses.put(change.member().id(), change.member().status());
			assertThat(change.previousStatus()).isEqualTo(before);
		}
		else if (event instanceof MemberUnreachableEvent change) {
			assertThat(this.statuses).containsKey(change.member().id());
			assertThat(this.unreachable.add(change.member().id())).isTrue();
		}
		else if (event instanceof MemberReachableEvent change) {
			assertThat(this.unreachable.remove(change.member().id())).isTrue();
		}
	}

	public Map<NodeId, MemberStatus> statuses() {
		return this.statuses;
	}

	public Set<NodeId> unreachable() {
		return this.unreachable;
	}

	public static Map<NodeId, MemberStatus> of(ClusterState state) {
		return state.members().stream().collect(Collectors.toMap(Member::id, Member::status));
	}

	public static Set<NodeId> unreachable(ClusterState state) {
		return state.unreachable().stream().map(Unreachability::member).collect(Collectors.toCollection(TreeSet::new));
	}

}
