package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.spring.locks.ApplicationStartListener;
import io.clusterboot.internal.spring.locks.TransactionLocks;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for locks during the start of the
 * application and in transactions.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class)
@ConditionalOnBean(OwnershipServices.class)
public final class ClusterLocksAutoConfiguration {

	@Bean
	@Lazy(false)
	ApplicationStartListener clusterApplicationStartListener(OwnershipServices services, ApplicationContext context) {
		if (ClassUtils.isPresent("org.springframework.transaction.TransactionManager", context.getClassLoader())
				&& context.getEnvironment().getProperty("clusterboot.locks.transaction-aware", Boolean.class, true)) {
			services.locks().useTransactions(TransactionLocks::current);
		}
		return new ApplicationStartListener(services.locks().start(), context);
	}

}
