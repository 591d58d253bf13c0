package io.clusterboot.spring.autoconfigure;

import io.clusterboot.internal.spring.ownership.RefreshScopeListener;
import io.clusterboot.internal.spring.ownership.RelatedContextCheck;
import io.clusterboot.internal.spring.ownership.SchedulingGuardInstaller;
import io.clusterboot.internal.spring.ownership.SingletonBeanPostProcessor;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.spring.OnOneMember;

import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * The guards of {@link OnOneMember @OnOneMember}. They are there whenever the cluster is
 * enabled, and cannot be replaced: without them, the work would run on each member.
 */
@Configuration(proxyBeanMethods = false)
class ClusterGuardConfiguration {

	@Bean
	static SchedulingGuardInstaller clusterSchedulingGuardInstaller() {
		return new SchedulingGuardInstaller();
	}

	@Bean
	@Lazy(false)
	static SingletonBeanPostProcessor clusterSingletonBeanPostProcessor(ConfigurableApplicationContext context) {
		return new SingletonBeanPostProcessor(context);
	}

	@Bean
	static RelatedContextCheck clusterRelatedContextCheck(ConfigurableApplicationContext context) {
		return new RelatedContextCheck(context);
	}

	@Bean
	static RefreshScopeListener clusterRefreshScopeListener(ConfigurableApplicationContext context,
			SingletonBeanPostProcessor processor) {
		return new RefreshScopeListener(context.getBeanFactory(), processor);
	}

	@Bean
	static Singletons clusterSingletons() {
		return new Singletons();
	}

	/** Nothing else may use a bean that runs on one member. */
	@Bean
	static LazyInitializationExcludeFilter clusterSingletonLazyInitializationExcludeFilter() {
		return (name, definition, type) -> AnnotatedElementUtils.hasAnnotation(type, OnOneMember.class);
	}

}
