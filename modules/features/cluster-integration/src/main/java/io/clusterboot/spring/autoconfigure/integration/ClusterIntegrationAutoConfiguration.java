package io.clusterboot.spring.autoconfigure.integration;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.beans.FixedProperty;
import io.clusterboot.internal.spring.integration.ClusterLockRegistry;
import io.clusterboot.internal.spring.integration.OwnedRoles;
import io.clusterboot.internal.spring.integration.RoleLeadership;
import io.clusterboot.internal.spring.integration.RoleRuntimeHints;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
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
@ImportRuntimeHints(RoleRuntimeHints.class)
public final class ClusterIntegrationAutoConfiguration {

	@Bean
	@ConditionalOnUse
	static FixedProperty clusterIntegrationFixedProperty() {
		return new FixedProperty("clusterboot.integration.enabled");
	}

	@Bean
	@ConditionalOnMissingBean(LockRegistry.class)
	ClusterLockRegistry clusterLockRegistry(OwnershipServices services) {
		return new ClusterLockRegistry(services.locks());
	}

	@Bean
	OwnedRoles clusterOwnedRoles(ConfigurableApplicationContext context, OwnershipServices services,
			ClusterSettings settings) {
		return new OwnedRoles(context, services.ownership(), settings.shutdownTimeout(), OwnedRoles.START_TIMEOUT);
	}

	@Bean
	RoleLeadership clusterRoleLeadership(OwnedRoles roles, OwnershipServices services, ClusterSettings settings) {
		return new RoleLeadership(roles, services.ownership(), services.ownership()::stays, settings.shutdownTimeout());
	}

	@Bean
	SmartLifecycle clusterRoleGuard(OwnedRoles roles) {
		return roles.guard();
	}

	@Bean
	SmartLifecycle clusterRoleStartCheck(OwnedRoles roles) {
		return roles.explicitStartCheck();
	}

}
