package io.clusterboot.spring.autoconfigure.topics;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;

import io.clusterboot.Cluster;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.assembly.ShutdownStage;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.runtime.LateWrites;
import io.clusterboot.internal.spring.membership.ApplicationExecutors;
import io.clusterboot.internal.spring.membership.ContextEnd;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.internal.spring.topics.NonBlockingThreads;
import io.clusterboot.internal.spring.topics.TopicReadiness;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicObserver;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;
import io.clusterboot.topics.ClusterTopics;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterTopics}.
 */
@AutoConfiguration(after = ClusterMessagingAutoConfiguration.class)
@ConditionalOnBean(MessageThreads.class)
@ConditionalOnMissingBean(ClusterTopics.class)
public final class ClusterTopicsAutoConfiguration {

	@Bean(destroyMethod = "close")
	DefaultClusterTopics clusterTopics(Cluster cluster, Messenger messenger, Codecs codecs, GrpcTransport transport,
			ClusterMessagingProperties properties, MessageThreads threads, ShutdownSequence shutdown,
			ObjectProvider<TopicObserver> observer) {
		DefaultClusterTopics topics = new DefaultClusterTopics(cluster, messenger, codecs,
				Math.toIntExact(properties.maxPayloadSize().toBytes()), threads.executor(),
				() -> !transport.conversations().isEventLoopThread() && !NonBlockingThreads.includeCurrent(),
				observer::getIfAvailable);
		shutdown.add(ShutdownStage.TOPICS, topics::finish);
		return topics;
	}

	/** A task that still runs may write, and its process may end before it evicts. */
	@Bean
	StageLifecycle clusterTopicsLifecycle(ShutdownSequence shutdown, ContextEnd end, DefaultClusterTopics topics,
			Cluster cluster, ConfigurableListableBeanFactory beans) {
		return new StageLifecycle(shutdown, ShutdownStage.TOPICS, end).after(() -> {
			if (!topics.statistics().isEmpty() && !new ApplicationExecutors(beans).awaitTasks(shutdown.workTimeout())) {
				LateWrites.of(cluster).ifPresent(LateWrites::report);
			}
		});
	}

	@Bean
	TopicReadiness clusterTopicReadiness(DefaultClusterTopics topics) {
		return new TopicReadiness(topics);
	}

}
