package io.clusterboot.messaging;

import io.clusterboot.NodeId;

/**
 * The messages between this member and one incarnation of another member. Answers count
 * as messages. Messages that a member sends to itself are not counted.
 *
 * @param peer the other member
 * @param sent the number of messages that this member has handed to its connection to the
 * peer
 * @param sentBytes the bytes of their payloads
 * @param received the number of messages that this member has received from the peer
 * @param receivedBytes the bytes of their payloads
 */
public record MessageTraffic(NodeId peer, long sent, long sentBytes, long received, long receivedBytes) {
}
