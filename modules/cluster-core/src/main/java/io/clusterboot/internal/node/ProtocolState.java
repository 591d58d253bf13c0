package io.clusterboot.internal.node;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.Agreement;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;

/**
 * The protocol state of a member, for simulations and tests. Immutable. Applications use
 * {@link io.clusterboot.ClusterState}.
 *
 * @param self the member
 * @param clusterId its cluster
 * @param tables members, observations and node data
 * @param seen the members that have seen the members table
 * @param verdict the members that are unreachable or unstable
 * @param agreement the result of the last check for agreement
 * @param leads whether this member had the votes to act as the leader at that check
 */
public record ProtocolState(NodeId self, ClusterId clusterId, Tables tables, SeenSet seen, Verdict verdict,
		Agreement agreement, boolean leads) {

}
