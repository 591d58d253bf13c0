package io.clusterboot.spring.autoconfigure.hibernate;

import io.clusterboot.internal.spring.beans.ConditionalOnUse;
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
 * second-level and query caches on all members.
 */
@AutoConfiguration(after = ClusterCacheAutoConfiguration.class)
@ConditionalOnBean(value = CacheManagerPostProcessor.class, search = SearchStrategy.CURRENT)
@ConditionalOnUse(properties = HibernatePostProcessor.PROPERTY, classes = "org.hibernate.SessionFactory")
public final class ClusterHibernateAutoConfiguration {

	@Bean
	static HibernatePostProcessor clusterHibernatePostProcessor() {
		return new HibernatePostProcessor((environment) -> Binder.get(environment)
			.bind(HibernatePostProcessor.PROPERTY, Boolean.class)
			.orElseGet(() -> false));
	}

}
