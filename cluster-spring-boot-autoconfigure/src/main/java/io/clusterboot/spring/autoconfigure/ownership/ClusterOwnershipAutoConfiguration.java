package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.ownership.OwnershipRuntime;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.ownership.OwnershipLifecycle;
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
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for singletons, scheduled jobs and
 * locks.
 */
@AutoConfiguration(after = ClusterMessagingAutoConfiguration.class)
@ConditionalOnBean({ ClusterRuntime.class, Messenger.class })
@ImportRuntimeHints(OwnershipRuntimeHints.class)
public final class ClusterOwnershipAutoConfiguration {

	/** Locks are released after the last request, and before this node leaves. */
	private static final int RELEASE_PHASE = SmartLifecycle.DEFAULT_PHASE - 1500;

	@Bean(destroyMethod = "close")
	OwnershipRuntime clusterOwnershipRuntime(ClusterRuntime cluster, Messenger messenger) {
		return new OwnershipRuntime(cluster, messenger);
	}

	@Bean(destroyMethod = "")
	DefaultOwnership clusterOwnership(ClusterRuntime cluster, Messenger messenger, OwnershipRuntime runtime,
			ApplicationEventPublisher publisher) {
		return new DefaultOwnership(cluster, messenger, runtime, publisher::publishEvent);
	}

	@Bean
	@ConditionalOnMissingBean(ClusterLocks.class)
	DefaultClusterLocks clusterLocks(OwnershipRuntime runtime) {
		return new DefaultClusterLocks(runtime);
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
	OwnershipLifecycle clusterSingletonLifecycle(Singletons singletons, DefaultOwnership ownership,
			ClusterSettings settings) {
		return new OwnershipLifecycle(SmartLifecycle.DEFAULT_PHASE, () -> singletons.start(ownership), ownership::stop,
				ownership::interrupt, settings.shutdownTimeout());
	}

	@Bean
	OwnershipLifecycle clusterOwnershipReleaseLifecycle(OwnershipRuntime runtime, ClusterSettings settings) {
		return new OwnershipLifecycle(RELEASE_PHASE, () -> {
		}, runtime::finish, () -> {
		}, settings.shutdownTimeout());
	}

	/** Nothing else may use a bean that runs on one member. */
	@Bean
	static LazyInitializationExcludeFilter clusterSingletonLazyInitializationExcludeFilter() {
		return (name, definition, type) -> AnnotatedElementUtils.hasAnnotation(type, OnOneMember.class);
	}

}
