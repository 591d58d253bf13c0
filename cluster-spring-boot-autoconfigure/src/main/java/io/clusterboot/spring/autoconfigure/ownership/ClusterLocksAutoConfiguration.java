package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.spring.ownership.ApplicationStartListener;
import io.clusterboot.internal.spring.ownership.LockRuntimeHints;
import io.clusterboot.internal.spring.ownership.OpenLocks;
import io.clusterboot.internal.spring.ownership.TransactionLocks;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.usage.DeferredInjections;
import io.clusterboot.internal.stores.jdbc.SnapshotWarning;
import io.clusterboot.ownership.ClusterLocks;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for locks during the start of the
 * application and in transactions.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class)
@ConditionalOnBean(OwnershipServices.class)
@ImportRuntimeHints(LockRuntimeHints.class)
public final class ClusterLocksAutoConfiguration {

	@Bean
	@Lazy(false)
	ApplicationStartListener clusterApplicationStartListener(OwnershipServices services, ApplicationContext context) {
		useTransactions(services.locks(), context);
		return new ApplicationStartListener(services.locks().start(), context);
	}

	/** A first use of the locks would be too late for the transaction around it. */
	@Bean
	@Lazy(false)
	@ConditionalOnClass(name = "reactor.core.publisher.Flux")
	SmartInitializingSingleton clusterDeferredLocks(ConfigurableApplicationContext context) {
		return () -> {
			if (ReactiveTransactions.arePossibleWith(context)
					&& DeferredInjections.include(context.getBeanFactory(), ClusterLocks.class)) {
				context.getBeansOfType(ClusterLocks.class);
			}
		};
	}

	static void useTransactions(DefaultClusterLocks locks, ApplicationContext context) {
		Binder binder = Binder.get(context.getEnvironment());
		if (isTransactionAware(context)) {
			Duration timeout = binder.bind("clusterboot.locks.deadlock-timeout", Duration.class)
				.orElseGet(() -> Duration.ofSeconds(30));
			Runnable check = ClassUtils.isPresent("org.springframework.jdbc.datasource.ConnectionHolder",
					context.getClassLoader()) ? new SnapshotWarning()::check : () -> {
					};
			locks.useTransactions(() -> TransactionLocks.of(Transaction.ofThread(), check),
					() -> TransactionLocks.of(Transaction.current(), check), timeout);
			locks.onOpened(OpenLocks.listener(context.getAutowireCapableBeanFactory()));
		}
	}

	/**
	 * Lets asynchronous locks find a reactive transaction. That slows Reactor down, so
	 * only the lazy bean of the locks calls this method.
	 */
	static void findReactiveTransactions(ApplicationContext context) {
		if (isTransactionAware(context)) {
			ReactiveTransactions.propagate(context, "the bean ClusterLocks");
		}
	}

	private static boolean isTransactionAware(ApplicationContext context) {
		return ClassUtils.isPresent("org.springframework.transaction.TransactionManager", context.getClassLoader())
				&& Binder.get(context.getEnvironment())
					.bind("clusterboot.locks.transaction-aware", Boolean.class)
					.orElseGet(() -> true);
	}

}
