package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.assembly.ShutdownStage;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.internal.spring.ownership.OwnershipRuntimeHints;
import io.clusterboot.internal.spring.ownership.SingletonBeanPostProcessor;
import io.clusterboot.internal.spring.ownership.SingletonSchedulingConfigurer;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for singletons, scheduled jobs and
 * locks.
 */
@AutoConfiguration(after = ClusterMessagingAutoConfiguration.class)
@ConditionalOnBean({ ClusterRuntime.class, Messenger.class })
@ImportRuntimeHints(OwnershipRuntimeHints.class)
public final class ClusterOwnershipAutoConfiguration {

	@Bean
	@Lazy(false)
	OwnershipServices clusterOwnershipServices(ClusterRuntime cluster, Messenger messenger, ShutdownSequence shutdown,
			ApplicationEventPublisher publisher) {
		return new OwnershipServices(cluster, messenger, shutdown, publisher::publishEvent);
	}

	@Bean(destroyMethod = "")
	DefaultOwnership clusterOwnership(OwnershipServices services) {
		return services.ownership();
	}

	@Bean
	@ConditionalOnMissingBean(ClusterLocks.class)
	DefaultClusterLocks clusterLocks(OwnershipServices services) {
		return services.locks();
	}

	@Bean
	Singletons clusterSingletons(ClusterSettings settings) {
		return new Singletons(settings.roles());
	}

	@Bean
	static SingletonBeanPostProcessor clusterSingletonBeanPostProcessor(ObjectProvider<Singletons> singletons) {
		return new SingletonBeanPostProcessor(singletons);
	}

	@Bean
	SingletonSchedulingConfigurer clusterSingletonSchedulingConfigurer(Singletons singletons) {
		return new SingletonSchedulingConfigurer(singletons);
	}

	@Bean
	StageLifecycle clusterSingletonLifecycle(Singletons singletons, DefaultOwnership ownership,
			ShutdownSequence shutdown) {
		return new StageLifecycle(shutdown, ShutdownStage.WORK, () -> singletons.start(ownership));
	}

	@Bean
	StageLifecycle clusterOwnershipReleaseLifecycle(ShutdownSequence shutdown) {
		return new StageLifecycle(shutdown, ShutdownStage.LOCKS);
	}

	/** Nothing else may use a bean that runs on one member. */
	@Bean
	static LazyInitializationExcludeFilter clusterSingletonLazyInitializationExcludeFilter() {
		return (name, definition, type) -> AnnotatedElementUtils.hasAnnotation(type, OnOneMember.class);
	}

}
