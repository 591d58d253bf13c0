package io.clusterboot.spring.autoconfigure.integration;

import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.spring.integration.ClusterLockRegistry;
import io.clusterboot.internal.spring.integration.RoleLeadership;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the locks and roles of Spring
 * Integration.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class,
		afterName = "org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration")
@ConditionalOnClass(LockRegistry.class)
@ConditionalOnBean({ DefaultClusterLocks.class, Ownership.class })
@ConditionalOnBooleanProperty(name = "clusterboot.integration.enabled", matchIfMissing = true)
public final class ClusterIntegrationAutoConfiguration {

	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	ClusterLockRegistry clusterLockRegistry(DefaultClusterLocks locks) {
		return new ClusterLockRegistry(locks);
	}

	@Bean
	@ConditionalOnMissingBean(LockRegistryLeaderInitiator.class)
	RoleLeadership clusterRoleLeadership(ObjectProvider<SmartLifecycleRoleController> roles, Ownership ownership,
			ApplicationEventPublisher publisher) {
		return new RoleLeadership(roles, ownership, publisher);
	}

}
