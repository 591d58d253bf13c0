package io.clusterboot.messaging;

import io.clusterboot.NodeId;

/**
 * The messages between this node and one incarnation of another member. Answers count as
 * messages. Messages that a node sends to itself are not counted.
 *
 * @param peer the other member
 * @param sent the messages that this node handed to its connection to the member
 * @param sentBytes the bytes of their payloads
 * @param received the messages that this node received from the member
 * @param receivedBytes the bytes of their payloads
 */
public record MessageTraffic(NodeId peer, long sent, long sentBytes, long received, long receivedBytes) {
}
