package io.clusterboot.internal.entities.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.MetadataRoom;
import org.jspecify.annotations.Nullable;

/**
 * The members that host one type, as this node sees them.
 *
 * @param self this node, which need not be a host
 * @param leaving whether this node is leaving its cluster
 * @param standby whether this node is on standby
 * @param all all hosts
 * @param reachable the hosts that can be called
 * @param up the reachable hosts that are UP and active, and so can acquire shards
 */
public record Hosts(NodeId self, boolean leaving, boolean standby, Set<NodeId> all, Map<NodeAddress, NodeId> reachable,
		List<NodeId> up) {

	/** The entry of the metadata in which a host lists its types, with commas. */
	public static final String METADATA_KEY = MetadataRoom.ENTITIES_KEY;

	/** Finds the hosts of a type. */
	public static Hosts of(ClusterState state, String type) {
		Set<NodeId> all = new LinkedHashSet<>();
		Map<NodeAddress, NodeId> reachable = new HashMap<>();
		List<NodeId> up = new ArrayList<>();
		for (Member member : state.members()) {
			if (member.status() != MemberStatus.DOWN
					&& List.of(member.metadata().getOrDefault(METADATA_KEY, "").split(",")).contains(type)) {
				all.add(member.id());
				if (member.reachable() && !isLeaving(member)) {
					reachable.put(member.address(), member.id());
					if (member.status() == MemberStatus.UP && !member.isStandby()) {
						up.add(member.id());
					}
				}
			}
		}
		return new Hosts(state.self(), state.selfMember().filter(Hosts::isLeaving).isPresent(),
				state.selfMember().filter(Member::isStandby).isPresent(), all, reachable, up);
	}

	/** Returns the hosts of a node without a cluster. */
	public static Hosts alone(NodeId self) {
		return new Hosts(self, false, false, Set.of(self), Map.of(self.address(), self), List.of(self));
	}

	/** Returns the same hosts, with this node on standby. */
	public Hosts onStandby() {
		return new Hosts(this.self, this.leaving, true, this.all, this.reachable, this.up);
	}

	/**
	 * Returns the host after this node in the ring of those that are UP; null without
	 * another one.
	 */
	public @Nullable NodeAddress next() {
		int own = this.up.indexOf(this.self);
		return (own >= 0 && this.up.size() > 1) ? this.up.get((own + 1) % this.up.size()).address() : null;
	}

	private static boolean isLeaving(Member member) {
		return member.status() == MemberStatus.LEAVING || member.status() == MemberStatus.EXITING;
	}

	boolean isReachable(NodeId host) {
		return host.equals(this.reachable.get(host.address()));
	}

}
