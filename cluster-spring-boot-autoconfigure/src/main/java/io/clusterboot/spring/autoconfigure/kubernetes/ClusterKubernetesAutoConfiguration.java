package io.clusterboot.spring.autoconfigure.kubernetes;

import java.net.URI;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.stores.kubernetes.KubernetesApi;
import io.clusterboot.internal.stores.kubernetes.KubernetesLeaseStore;
import io.clusterboot.internal.stores.kubernetes.PodContactPoints;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointProperties;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStoreAutoConfiguration;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for pods as contact points and a
 * Lease as the witness.
 */
@AutoConfiguration(after = ContactPointAutoConfiguration.class,
		before = { ClusterAutoConfiguration.class, JdbcLeaseStoreAutoConfiguration.class })
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@ConditionalOnUse(properties = { "clusterboot.contact-points.label-selector", "clusterboot.kubernetes.lease" })
@EnableConfigurationProperties(KubernetesProperties.class)
@Import(RunTimeBeans.class)
public final class ClusterKubernetesAutoConfiguration {

	@Bean
	@Reflective
	@ConditionalOnBean(ContactPointProperties.class)
	@ConditionalOnProperty("clusterboot.contact-points.label-selector")
	@ConditionalOnMissingBean(name = "clusterPodContactPoints")
	@Nullable ContactPointProvider clusterPodContactPoints(KubernetesProperties kubernetes, ContactPointProperties properties,
			ClusterProperties cluster, Environment environment) {
		String selector = properties.labelSelector();
		if (selector == null) {
			// It was set only for ahead-of-time processing.
			return null;
		}
		if (!StringUtils.hasText(selector)) {
			throw new InvalidSettingException("clusterboot.contact-points.label-selector",
					"is empty, which would select all pods of the namespace");
		}
		return new PodContactPoints(api(kubernetes, environment), selector, properties.determinePort(cluster.port()));
	}

	@Bean
	@Reflective
	@ConditionalOnBooleanProperty("clusterboot.kubernetes.lease")
	@ConditionalOnMissingBean(LeaseStore.class)
	KubernetesLeaseStore clusterLeaseStore(KubernetesProperties kubernetes, Environment environment) {
		return new KubernetesLeaseStore(api(kubernetes, environment), System::nanoTime);
	}

	private static KubernetesApi api(KubernetesProperties properties, Environment environment) {
		NodeAddress service = new NodeAddress(
				environment.getProperty("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc"),
				environment.getProperty("KUBERNETES_SERVICE_PORT", Integer.class, 443));
		URI server = (properties.apiServer() != null) ? properties.apiServer() : URI.create("https://" + service);
		return new KubernetesApi(server, properties.apiServer() == null, properties.namespace(),
				properties.serviceAccountDirectory());
	}

	/** Only the leader uses the Lease, so a missing permission could stay unnoticed. */
	@Bean
	@Reflective
	@ConditionalOnBean(KubernetesLeaseStore.class)
	@ConditionalOnMissingBean(name = "clusterWitnessCheck")
	ApplicationListener<ApplicationReadyEvent> clusterWitnessCheck(KubernetesLeaseStore leases,
			ClusterSettings settings) {
		return (event) -> {
			Thread thread = new Thread(() -> leases.check(settings.name()), "cluster-witness-check");
			thread.setDaemon(true);
			thread.start();
		};
	}

}
