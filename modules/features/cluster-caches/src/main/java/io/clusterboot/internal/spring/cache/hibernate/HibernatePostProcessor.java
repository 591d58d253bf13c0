package io.clusterboot.internal.spring.cache.hibernate;

import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.RegionSource;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean;
import org.springframework.util.ClassUtils;

/**
 * Passes the {@link Coverage} to each session factory that Spring builds. It has no
 * effect unless caches are listed or the property is set.
 */
public final class HibernatePostProcessor
		implements BeanPostProcessor, PriorityOrdered, ApplicationContextAware, RegionSource {

	public static final String PROPERTY = "clusterboot.hibernate.enabled";

	private final Predicate<Environment> property;

	private @Nullable ConfigurableListableBeanFactory beans;

	private @Nullable Coverage coverage;

	public HibernatePostProcessor(Predicate<Environment> property) {
		this.property = property;
	}

	static boolean isPresent(String className) {
		return ClassUtils.isPresent(className, HibernatePostProcessor.class.getClassLoader());
	}

	@Override
	public void setApplicationContext(ApplicationContext context) {
		this.beans = (ConfigurableListableBeanFactory) context.getAutowireCapableBeanFactory();
		ClusterCaches caches = context.getBeansOfType(CacheManagerPostProcessor.class, false, false)
			.values()
			.iterator()
			.next()
			.caches();
		boolean all = this.property.test(context.getEnvironment());
		if ((all || caches.hasNames()) && isPresent("org.hibernate.SessionFactory")
				&& isPresent("org.springframework.orm.jpa.AbstractEntityManagerFactoryBean")) {
			this.coverage = new Coverage(caches, all, new TableTimestamps(caches));
		}
		else if (all) {
			throw new InvalidSettingException(PROPERTY,
					"Hibernate or spring-orm is missing. Add spring-boot-starter-data-jpa and hibernate-jcache");
		}
	}

	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String beanName) {
		if (this.coverage != null && bean instanceof AbstractEntityManagerFactoryBean factory) {
			factory.getJpaPropertyMap().put(Coverage.SETTING, this.coverage);
		}
		else if (this.coverage != null && bean instanceof LocalSessionFactoryBean factory) {
			factory.getHibernateProperties().put(Coverage.SETTING, this.coverage);
		}
		else if (this.coverage != null) {
			TransactionObserver.observe(bean);
		}
		return bean;
	}

	@Override
	public void run() {
		if (this.coverage != null) {
			new RegionCheck(this.coverage).run(Objects.requireNonNull(this.beans));
		}
	}

	@Override
	public boolean hasRegion(String name) {
		return isPresent("org.hibernate.SessionFactory")
				&& RegionCheck.hasRegion(Objects.requireNonNull(this.beans), name);
	}

	@Override
	public Set<String> cacheNames() {
		return isPresent("org.hibernate.SessionFactory") ? RegionCheck.cacheNames(Objects.requireNonNull(this.beans))
				: Set.of();
	}

}
