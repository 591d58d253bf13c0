package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;

import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.internal.topics.TopicStatistics;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of the {@link TopicStatistics} of this node, for serialization to JSON.
 * Tools rely on the names, so they must not change.
 */
record TopicDescriptor(@Harmless String name, int subscribers, long published, long received, long gaps, long skipped,
		long failed, long retainedBytes, int laggingMembers, long behindMillis) {

	static TopicDescriptor of(TopicStatistics topic) {
		return new TopicDescriptor(topic.name(), topic.subscribers(), topic.published(), topic.received(), topic.gaps(),
				topic.skipped(), topic.failed(), topic.retainedBytes(), topic.laggingMembers(),
				topic.behind().toMillis());
	}

	/** All topics that this node has opened, sorted by name. */
	record Overview(List<TopicDescriptor> topics) implements OperationResponseBody {
	}

}
