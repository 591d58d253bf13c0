package io.clusterboot.internal.transport;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;

/**
 * The first message of a conversation, by which the other member accepts or rejects it.
 *
 * @param clusterId the cluster of both members
 * @param from the member that dialled
 * @param to the member that it wants to reach, which may have been replaced at its
 * address
 */
public record ConversationHello(ClusterId clusterId, NodeId from, NodeId to) {
}
