package io.clusterboot.internal.spring.topics;

import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.topics.ClusterTopics;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;

/**
 * The topics for the beans of this library. A test may replace the bean of type
 * {@link ClusterTopics} with a mock, on which they could not run.
 *
 * @param topics those of the node
 */
public record TopicsHolder(DefaultClusterTopics topics) implements AutoCloseable {

	/** Returns those of a context; null if it has no messaging, or topics of its own. */
	public static @Nullable DefaultClusterTopics topicsIn(BeanFactory beans) {
		TopicsHolder holder = beans.getBeanProvider(TopicsHolder.class).getIfAvailable();
		return (holder != null) ? holder.topics() : null;
	}

	@Override
	public void close() {
		this.topics.close();
	}

}
