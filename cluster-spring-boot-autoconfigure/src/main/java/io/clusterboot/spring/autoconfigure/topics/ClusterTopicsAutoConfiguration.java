package io.clusterboot.spring.autoconfigure.topics;

import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.events.MicrometerTopicObserver;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.internal.spring.topics.NonBlockingThreads;
import io.clusterboot.internal.spring.topics.TopicReadiness;
import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicObserver;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;
import io.clusterboot.topics.ClusterTopics;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterTopics}.
 */
@AutoConfiguration(after = ClusterMessagingAutoConfiguration.class)
@ConditionalOnBean(ClusterMessagingAutoConfiguration.class)
@ConditionalOnMissingBean(ClusterTopics.class)
public final class ClusterTopicsAutoConfiguration {

	@Bean
	TopicsHolder clusterTopicsHolder(ClusterHolder node, Messenger messenger, Codecs codecs, GrpcTransport transport,
			ClusterMessagingProperties properties, MessageThreads threads, ShutdownSequence shutdown,
			ApplicationContext context) {
		DefaultClusterTopics topics = new DefaultClusterTopics(node.cluster(), messenger, codecs,
				Math.toIntExact(properties.maxPayloadSize().toBytes()), threads.executor(),
				() -> !transport.conversations().isEventLoopThread() && !NonBlockingThreads.includeCurrent(),
				() -> findObserver(context));
		shutdown.node().onShutdown(ShutdownStage.TOPICS, topics::finish);
		return new TopicsHolder(topics);
	}

	private static @Nullable TopicObserver findObserver(ApplicationContext context) {
		if (!ClassUtils.isPresent("io.micrometer.observation.ObservationRegistry", context.getClassLoader())) {
			return null;
		}
		ObservationRegistry registry = context.getBeanProvider(ObservationRegistry.class).getIfAvailable();
		return (registry != null) ? new MicrometerTopicObserver(registry) : null;
	}

	@Bean(destroyMethod = "")
	DefaultClusterTopics clusterTopics(TopicsHolder holder) {
		return holder.topics();
	}

	@Bean
	TopicReadiness clusterTopicReadiness(TopicsHolder holder) {
		return new TopicReadiness(holder.topics());
	}

}
