package io.clusterboot.internal.spring.entities;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** What the instances of one class share to tell whether their fields are sound. */
final class EntityClass {

	/** The instance for which a thread works. */
	@SuppressWarnings("ThreadLocalUsage") // each class has its own listener
	final ThreadLocal<@Nullable EntityBean> current = new ThreadLocal<>();

	/** Counts the rollbacks on other threads. Each may concern any running turn. */
	final AtomicLong unattributedRollbacks = new AtomicLong();

	final @Nullable EntityTransactions transactions;

	final SingletonSupplier<Boolean> wrapsTimers = SingletonSupplier.of(this::checkTimers);

	private final Map<CacheInterceptor, EntityCaching> caching = new ConcurrentHashMap<>();

	private final Map<Class<?>, Boolean> singletons = new ConcurrentHashMap<>();

	final Class<?> type;

	private final String beanName;

	private final ConfigurableListableBeanFactory beans;

	EntityClass(EntityDefinition definition, ConfigurableListableBeanFactory beans) {
		this.type = definition.beanClass();
		this.beanName = definition.beanName();
		this.beans = beans;

		this.transactions = isPresent("org.springframework.transaction.TransactionManager")
				? new EntityTransactions(this, beans) : null;
	}

	EntityBean create(@Nullable ActiveEntities active) {
		return EntityGuard.create(this.beanName, this.beans, this, active);
	}

	static boolean isPresent(String name) {
		return ClassUtils.isPresent(name, EntityClass.class.getClassLoader());
	}

	void addIdToCacheKeys(Advised proxy, String id) {
		for (Advisor advisor : proxy.getAdvisors()) {
			if (advisor instanceof PointcutAdvisor where && advisor.getAdvice() instanceof CacheInterceptor original) {
				EntityCaching own = this.caching.computeIfAbsent(original,
						(key) -> new EntityCaching(key, this.type, this.beans));
				proxy.replaceAdvisor(advisor, new DefaultPointcutAdvisor(where.getPointcut(), own.forId(id)));
			}
		}
	}

	/** Without an override, timers skip the interceptors, such as access checks. */
	private boolean checkTimers() {
		boolean wraps = ClassUtils.getMethod(this.type, "runTimer", Runnable.class)
			.getDeclaringClass() != EntityLifecycle.class;
		if (!wraps && MailboxBypasses.annotationsOf(this.type)
			.anyMatch((annotation) -> annotation.getType().getSimpleName().equals("Transactional"))) {
			Loggers.ENTITIES.warn(
					"Timers run without a transaction: @Transactional of {} does not apply to their tasks. Override EntityLifecycle.runTimer, with @Transactional if they need one",
					this.type.getName());
		}
		return wraps;
	}

	boolean hasCodeIn(Class<?> other) {
		return other != Object.class && other.isAssignableFrom(this.type);
	}

	boolean isSingleton(Class<?> other) {
		return !other.getName().startsWith("java.") && this.singletons.computeIfAbsent(other,
				(key) -> BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.beans, key, false, false).length > 0);
	}

}
