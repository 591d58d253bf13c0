package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.ownership.LocalClusterLocks;
import io.clusterboot.internal.spring.ownership.LocalSchedulingPostProcessor;
import io.clusterboot.internal.spring.ownership.LockRuntimeHints;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.ClusterWatchdogConfiguration;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for locks and jobs if the cluster is
 * disabled. This auto-configuration runs last, so that your application's own fallback
 * takes precedence.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", havingValue = false)
@Import(ClusterWatchdogConfiguration.class)
@ImportRuntimeHints(LockRuntimeHints.class)
public final class ClusterLocalAutoConfiguration {

	@Bean
	static BeanFactoryPostProcessor clusterLocalSchedulingInstaller() {
		return LocalSchedulingPostProcessor::install;
	}

	@Bean
	@Lazy
	@Fallback
	@ConditionalOnMissingBean(ClusterLocks.class)
	LocalClusterLocks clusterLocalLocks(Watchdog watchdog, ApplicationContext context) {
		ClusterLocksAutoConfiguration.findReactiveTransactions(context);
		return new LocalClusterLocks(watchdog,
				(locks) -> ClusterLocksAutoConfiguration.useTransactions(locks, context));
	}

}
