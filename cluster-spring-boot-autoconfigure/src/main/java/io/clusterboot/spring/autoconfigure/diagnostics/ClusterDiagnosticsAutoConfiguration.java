package io.clusterboot.spring.autoconfigure.diagnostics;

import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.kubernetes.KubernetesProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.SmartLifecycleRoleController;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that checks the configuration of the
 * cluster. The check includes the properties for Kubernetes, even if the application does
 * not use Kubernetes.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@EnableConfigurationProperties(KubernetesProperties.class)
public final class ClusterDiagnosticsAutoConfiguration {

	@Bean
	static ClusterPropertiesCheck clusterPropertiesCheck(Environment environment) {
		return new ClusterPropertiesCheck(environment);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SmartLifecycleRoleController.class)
	@ConditionalOnMissingClass("io.clusterboot.spring.autoconfigure.integration.ClusterIntegrationAutoConfiguration")
	@ConditionalOnBooleanProperty(name = "clusterboot.integration.enabled", matchIfMissing = true)
	static class WithoutIntegrationModuleConfiguration {

		@Bean
		UnownedRolesCheck clusterUnownedRolesCheck(ObjectProvider<SmartLifecycleRoleController> controller) {
			return new UnownedRolesCheck(controller);
		}

	}

}
