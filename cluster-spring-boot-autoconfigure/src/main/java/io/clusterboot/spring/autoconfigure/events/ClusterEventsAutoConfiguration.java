package io.clusterboot.spring.autoconfigure.events;

import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.events.ClusterWideAotProcessor;
import io.clusterboot.internal.spring.events.ClusterWideEvents;
import io.clusterboot.internal.spring.events.MicrometerTopicObserver;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicObserver;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.micrometer.observation.ObservationRegistry;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterWide @ClusterWide}
 * events, and for the observation of topics. It also applies without messaging, so that
 * such an event fails instead of staying local.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@ConditionalOnBean(Cluster.class)
@ConditionalOnMissingBean(ClusterWideEvents.class)
public final class ClusterEventsAutoConfiguration {

	/** Static and without dependencies, as any bean can publish while it is created. */
	@Bean
	static ClusterWideEvents clusterWideEvents(ConfigurableApplicationContext context) {
		return new ClusterWideEvents(context, packagesOf(context));
	}

	@Bean
	@Lazy
	static ClusterWideAotProcessor clusterWideAotProcessor(ApplicationContext context) {
		return new ClusterWideAotProcessor(context, packagesOf(context));
	}

	/** Has no condition, which an AOT build would evaluate too early. */
	@Bean
	@Lazy(false)
	static DisposableBean clusterReactorHook(Environment environment) {
		boolean wanted = Binder.get(environment).bind(ReactiveTransactions.HOOK_PROPERTY, Boolean.class).orElse(false);
		return wanted ? ReactiveTransactions.installHook()::run : () -> {
		};
	}

	private static List<String> packagesOf(ApplicationContext context) {
		return AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ObservationRegistry.class)
	static class ObservationConfiguration {

		@Bean
		@ConditionalOnBean({ ObservationRegistry.class, DefaultClusterTopics.class })
		@ConditionalOnMissingBean
		TopicObserver clusterTopicObserver(ObservationRegistry registry) {
			return new MicrometerTopicObserver(registry);
		}

	}

}
