package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.clusterboot.internal.entities.protocol.RunRule;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.StringUtils;

/**
 * Limits the scheduled runs that hold a connection from their start to their end, so that
 * the pool has some left for requests. It needs spring-tx.
 */
final class TransactionalRuns {

	private static final boolean JPA_PRESENT = Stream
		.of("org.springframework.orm.jpa.JpaTransactionManager", "jakarta.persistence.EntityManager")
		.allMatch(EntityClass::isPresent);

	/** These begin a transaction, as a run has none before. */
	private static final Set<Integer> BEGINNING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_REQUIRES_NEW, TransactionDefinition.PROPAGATION_NESTED);

	private TransactionalRuns() {
	}

	/** Returns null unless the method has a transaction, on a pool of a known size. */
	static RunRule.@Nullable Limit limitOf(EntityDefinition entity, Method method, ListableBeanFactory beans) {
		ConnectionPools pools = beans.getBeanProvider(ConnectionPools.class).getIfAvailable();
		TransactionAttribute transaction = beans.getBeanProvider(TransactionAttributeSource.class)
			.stream()
			.flatMap((source) -> Stream.ofNullable(source.getTransactionAttribute(method, entity.beanClass())))
			.findFirst()
			.orElse(null);
		if (pools == null || transaction == null || !BEGINNING.contains(transaction.getPropagationBehavior())) {
			return null;
		}
		ConnectionPools.Pool pool = (resourceOf(managerOf(transaction, entity, beans)) instanceof DataSource source)
				? pools.behind(source) : null;
		if (pool == null) {
			Loggers.ENTITIES.info(
					"Runs do not take turns: {}.{}() has a transaction, but the size of its pool is unknown. To limit them, set concurrentRuns in @ClusterEntity",
					entity.typeName(), method.getName());
			return null;
		}
		int runs = Math.max(1, pool.size() * 3 / 4);
		Loggers.ENTITIES.info(
				"Runs take turns: {}.{}() has a transaction, and up to {} such runs share the {} connections of its pool. To change that, set concurrentRuns in @ClusterEntity",
				entity.typeName(), method.getName(), runs, pool.size());
		return new RunRule.Limit(pool.dataSource(), runs);
	}

	/** Follows the order of Spring's interceptor, which reports a missing manager. */
	private static @Nullable TransactionManager managerOf(TransactionAttribute transaction, EntityDefinition entity,
			ListableBeanFactory beans) {
		String named = transaction.getQualifier();
		String qualifier = StringUtils.hasText(named) ? named
				: BeanFactoryAnnotationUtils.getQualifierValue(entity.beanClass());
		Collection<TransactionManager> qualified = StringUtils.hasText(qualifier)
				? BeanFactoryAnnotationUtils.qualifiedBeansOfType(beans, TransactionManager.class, qualifier).values()
				: List.of();
		if (!qualified.isEmpty()) {
			return qualified.iterator().next();
		}
		TransactionInterceptor interceptor = beans.getBeanProvider(TransactionInterceptor.class).getIfUnique();
		return (interceptor != null && interceptor.getTransactionManager() != null)
				? interceptor.getTransactionManager() : beans.getBeanProvider(TransactionManager.class).getIfUnique();
	}

	private static @Nullable Object resourceOf(@Nullable TransactionManager manager) {
		return (JPA_PRESENT && manager instanceof JpaTransactionManager jpa) ? jpa.getDataSource()
				: (manager instanceof ResourceTransactionManager resources) ? resources.getResourceFactory() : null;
	}

}
