package io.clusterboot.spring.autoconfigure.shedlock;

import io.clusterboot.Cluster;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.spring.shedlock.ClusterLockProvider;
import io.clusterboot.spring.autoconfigure.ClusterWatchdogProperties;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for ShedLock, so that
 * {@code @SchedulerLock} needs no store.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class)
@ConditionalOnClass(LockProvider.class)
@ConditionalOnBean(DefaultClusterLocks.class)
public final class ClusterShedLockAutoConfiguration {

	@Bean
	@Lazy(false)
	@ConditionalOnMissingBean(LockProvider.class)
	ClusterLockProvider clusterLockProvider(OwnershipServices services, Cluster cluster,
			ClusterWatchdogProperties watchdog) {
		if (watchdog.maxRunTime() != null || watchdog.maxHoldTime() != null) {
			Loggers.OWNERSHIP.info("The longest times of clusterboot.watchdog do not apply to ShedLock. "
					+ "Its lockAtMostFor releases a lock, and interrupts nothing");
		}
		return new ClusterLockProvider(services.locks(), services.suspensions(), NodeServices.of(cluster).notices(),
				services.ownership()::isStandby);
	}

}
