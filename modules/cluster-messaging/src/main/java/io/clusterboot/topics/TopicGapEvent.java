package io.clusterboot.topics;

import io.clusterboot.NodeId;

/**
 * Reports that messages of a topic may have been lost, for example because their
 * publisher crashed, or because the subscriber was too slow.
 *
 * @param topic the name of the topic
 * @param publisher the member whose messages may be missing. If the publisher is unknown,
 * as after a rejoin, the value is an arbitrary member, possibly this member
 */
public record TopicGapEvent(String topic, NodeId publisher) {
}
