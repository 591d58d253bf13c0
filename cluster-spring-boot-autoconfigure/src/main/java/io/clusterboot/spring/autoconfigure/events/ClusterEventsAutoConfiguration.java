package io.clusterboot.spring.autoconfigure.events;

import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.events.ClusterWideAotProcessor;
import io.clusterboot.internal.spring.events.ClusterWideEvents;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.spring.transactions.TransactionalCoroutines;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

import org.springframework.aop.Advisor;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ClusterWide @ClusterWide}
 * events. This auto-configuration also applies if messaging is disabled, so that
 * publishing such an event fails instead of reaching only the local listeners.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@ConditionalOnBean(Cluster.class)
@ConditionalOnMissingBean(ClusterWideEvents.class)
public final class ClusterEventsAutoConfiguration {

	private static final String SPRING_TX = "org.springframework.transaction.ReactiveTransactionManager";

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

	/** Direct calls of a cache need only Spring Boot's property for the propagation. */
	@Bean
	@Lazy(false)
	@ConditionalOnClass(name = { "reactor.core.publisher.Mono", "io.micrometer.context.ContextRegistry", SPRING_TX })
	static InitializingBean clusterTransactionAccessor(ApplicationContext context) {
		return () -> ReactiveTransactions.registerAccessor(context);
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	@ConditionalOnClass(name = { "kotlinx.coroutines.reactor.MonoKt", SPRING_TX })
	static Advisor clusterTransactionalCoroutines(ApplicationContext context) {
		return TransactionalCoroutines.advisor(context);
	}

	private static List<String> packagesOf(ApplicationContext context) {
		return AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of();
	}

}
