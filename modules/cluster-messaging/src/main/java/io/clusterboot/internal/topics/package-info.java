/**
 * Runs the protocol of topics on a node. {@code DefaultClusterTopics} opens a
 * {@code DefaultTopic}, which encodes messages and passes them to the
 * {@code TopicRuntime}. That connects the protocol with the membership, the messenger and
 * the clock, and passes what arrives to the {@code Inbox} of the topic, which calls the
 * listeners.
 */
@NullMarked
package io.clusterboot.internal.topics;

import org.jspecify.annotations.NullMarked;
