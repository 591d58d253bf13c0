package io.clusterboot.simulator.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.state.MemberRecord;

/**
 * Describes the state of a node in one line for debugging.
 */
final class NodeDump {

	private NodeDump() {
	}

	static String of(SimulatedNode node) {
		String run = node.isRunning() ? (node.isPaused() ? "paused" : "running") : "stopped";
		ProtocolState protocolState = node.protocolState();
		if (protocolState == null) {
			return run + " " + node.address();
		}
		Map<MemberStatus, Long> statuses = protocolState.tables()
			.members()
			.live()
			.stream()
			.collect(Collectors.groupingBy(MemberRecord::status, TreeMap::new, Collectors.counting()));
		return run + " " + protocolState.self() + " of " + protocolState.clusterId() + " " + statuses + " unreachable="
				+ indexes(protocolState.verdict().unreachable()) + " unstable="
				+ indexes(protocolState.verdict().unstable()) + " unseen=" + indexes(protocolState.agreement().unseen())
				+ " agreed=" + protocolState.agreement().holds();
	}

	private static List<Integer> indexes(Collection<NodeId> ids) {
		return ids.stream().map((id) -> SimulatedCluster.indexOf(id.address())).toList();
	}

}
