package io.clusterboot.spring.autoconfigure.events;

import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.events.ClusterWideAotProcessor;
import io.clusterboot.internal.spring.events.ClusterWideEvents;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterWide @ClusterWide}
 * events. It also applies without messaging, so that such an event fails instead of
 * staying local.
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
	@ConditionalOnUse
	static ClusterWideAotProcessor clusterWideAotProcessor(ApplicationContext context) {
		return new ClusterWideAotProcessor(context, packagesOf(context));
	}

	@Bean
	@ConditionalOnUse(properties = ReactiveTransactions.HOOK_PROPERTY, classes = "reactor.core.publisher.Hooks")
	@Lazy(false)
	static DisposableBean clusterReactorHook(Environment environment) {
		boolean wanted = Binder.get(environment).bind(ReactiveTransactions.HOOK_PROPERTY, Boolean.class).orElse(false);
		return wanted ? ReactiveTransactions.installHook()::run : () -> {
		};
	}

	private static List<String> packagesOf(ApplicationContext context) {
		return AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of();
	}

}
