package io.clusterboot.spring.autoconfigure.hibernate;

import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.hibernate.HibernatePostProcessor;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the invalidation of Hibernate's
 * second-level and query caches on all members. No condition depends on the property,
 * which an application that was processed ahead of time would then ignore.
 */
@AutoConfiguration(after = ClusterCacheAutoConfiguration.class)
@ConditionalOnBean(value = CacheManagerPostProcessor.class, search = SearchStrategy.CURRENT)
public final class ClusterHibernateAutoConfiguration {

	@Bean
	static HibernatePostProcessor clusterHibernatePostProcessor() {
		return new HibernatePostProcessor((environment) -> Binder.get(environment)
			.bind(HibernatePostProcessor.PROPERTY, Boolean.class)
			.orElseGet(() -> false));
	}

}
