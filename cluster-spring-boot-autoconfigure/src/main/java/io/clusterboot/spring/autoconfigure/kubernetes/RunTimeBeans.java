package io.clusterboot.spring.autoconfigure.kubernetes;

import java.util.Map;

import io.clusterboot.LeaseStore;
import io.clusterboot.internal.splits.ContactPointRegistry;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.beans.FixedProperty;
import io.clusterboot.internal.stores.kubernetes.KubernetesLeaseStore;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.discovery.ClusterDiscoveryAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;

import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.Environment;

/**
 * Adds the beans that ahead-of-time processing has left out, because a platform sets
 * their properties only at run time. Without their conditions, they would compete with
 * the beans of every application.
 */
@ConditionalOnUse
final class RunTimeBeans implements BeanFactoryPostProcessor {

	/** The properties that cannot take their beans away at run time. */
	private static final Map<String, Class<?>> FIXED = Map.of("clusterboot.enabled", ClusterAutoConfiguration.class,
			"clusterboot.contact-points.enabled", ContactPointAutoConfiguration.class,
			"clusterboot.contact-points.jdbc", ContactPointRegistry.class, "clusterboot.kubernetes.lease",
			KubernetesLeaseStore.class, "clusterboot.messaging.enabled", ClusterMessagingAutoConfiguration.class,
			"clusterboot.discovery.enabled", ClusterDiscoveryAutoConfiguration.class);

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		if (!AotDetector.useGeneratedArtifacts()) {
			return;
		}
		Environment environment = beans.getBean(Environment.class);
		if (isSet(environment, "clusterboot.contact-points.dns-name")) {
			add(beans, ContactPointAutoConfiguration.class, "clusterDnsContactPoints");
		}
		if (isSet(environment, "clusterboot.contact-points.label-selector")
				&& beans.containsBean(ContactPointAutoConfiguration.class.getName())) {
			add(beans, ClusterKubernetesAutoConfiguration.class, "clusterPodContactPoints");
		}
		if (Boolean.parseBoolean(environment.getProperty("clusterboot.kubernetes.lease"))
				&& beans.getBeanNamesForType(LeaseStore.class, true, false).length == 0) {
			add(beans, ClusterKubernetesAutoConfiguration.class, "clusterLeaseStore");
			add(beans, ClusterKubernetesAutoConfiguration.class, "clusterWitnessCheck");
		}
		FIXED.forEach((property, type) -> {
			if (beans.getBeanNamesForType(type, true, false).length > 0) {
				new FixedProperty(property).postProcessBeanFactory(beans);
			}
		});
	}

	private static boolean isSet(Environment environment, String property) {
		return !environment.getProperty(property, "false").equalsIgnoreCase("false");
	}

	/** For a native image, the method must be {@code @Reflective}. */
	private static void add(ConfigurableListableBeanFactory beans, Class<?> configuration, String method) {
		if (beans.containsBean(configuration.getName()) && !beans.containsBean(method)) {
			RootBeanDefinition definition = new RootBeanDefinition();
			definition.setFactoryBeanName(configuration.getName());
			definition.setUniqueFactoryMethodName(method);
			definition.setAutowireMode(RootBeanDefinition.AUTOWIRE_CONSTRUCTOR);
			((BeanDefinitionRegistry) beans).registerBeanDefinition(method, definition);
		}
	}

}
