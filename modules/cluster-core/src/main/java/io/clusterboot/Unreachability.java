package io.clusterboot;

import java.util.List;

/**
 * The observers that cannot reach a member, and the reason.
 *
 * @param member the member that the observers cannot reach
 * @param observedBy the observers that report the member, sorted
 * @param evidence the strongest evidence among the reports
 */
public record Unreachability(NodeId member, List<NodeId> observedBy, Evidence evidence) {
}
