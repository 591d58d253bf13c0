package io.clusterboot.simulator.cluster;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.ClusterId;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;

/**
 * Checks whether nodes form one cluster.
 */
final class ClusterAgreement {

	private ClusterAgreement() {
	}

	/**
	 * Returns whether all of the nodes run, list exactly each other as UP and reachable,
	 * and agree on one state.
	 */
	static boolean among(Collection<SimulatedNode> expected) {
		Set<NodeAddress> addresses = new HashSet<>();
		expected.forEach((node) -> addresses.add(node.address()));
		ClusterId clusterId = null;
		ProtocolState looked = null;
		for (SimulatedNode node : expected) {
			ProtocolState protocolState = node.protocolState();
			if (protocolState == null || !protocolState.agreement().holds()
					|| !protocolState.verdict().unreachable().isEmpty()) {
				return false;
			}
			boolean same = looked != null && looked.tables().members() == protocolState.tables().members();
			if (!same && !areUp(protocolState.tables().members().live(), addresses)) {
				return false;
			}
			looked = protocolState;
			if (clusterId != null && !clusterId.equals(protocolState.clusterId())) {
				return false;
			}
			clusterId = protocolState.clusterId();
		}
		return true;
	}

	private static boolean areUp(List<MemberRecord> members, Set<NodeAddress> addresses) {
		return members.size() == addresses.size() && members.stream()
			.allMatch((member) -> member.status() == MemberStatus.UP && addresses.contains(member.id().address()));
	}

}
