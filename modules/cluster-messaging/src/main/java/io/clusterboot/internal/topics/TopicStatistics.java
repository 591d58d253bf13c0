package io.clusterboot.internal.topics;

import java.time.Duration;

/**
 * The figures of one topic at this node. The counters only grow.
 *
 * @param name the name of the topic
 * @param subscribers the number of its listeners
 * @param published the messages that this node has published
 * @param received the messages that it has passed to its listeners
 * @param gaps the gaps that it has notified them of
 * @param skipped the messages of unknown types
 * @param failed the calls of listeners that threw an exception
 * @param retainedBytes the size of the published messages that it retains
 * @param laggingMembers the members for which it no longer waits, as they are too slow
 * @param behind the time since its listeners last had all messages; zero without
 * listeners
 */
public record TopicStatistics(String name, int subscribers, long published, long received, long gaps, long skipped,
		long failed, long retainedBytes, int laggingMembers, Duration behind) {
}
