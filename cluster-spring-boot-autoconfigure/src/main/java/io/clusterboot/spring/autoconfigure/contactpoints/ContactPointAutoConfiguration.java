package io.clusterboot.spring.autoconfigure.contactpoints;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.internal.stores.dns.DnsContactPoints;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import io.clusterboot.spring.autoconfigure.ClusterSettingsCustomizer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link ContactPointProvider
 * contact points}.
 */
@AutoConfiguration(before = ClusterAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = { "clusterboot.enabled", "clusterboot.contact-points.enabled" },
		matchIfMissing = true)
@EnableConfigurationProperties(ContactPointProperties.class)
public final class ContactPointAutoConfiguration {

	@Bean
	@ConditionalOnProperty("clusterboot.contact-points.dns-name")
	@ConditionalOnMissingBean(name = "clusterDnsContactPoints")
	ContactPointProvider clusterDnsContactPoints(ContactPointProperties properties, ClusterProperties cluster) {
		return new DnsContactPoints(String.valueOf(properties.dnsName()), properties.dnsServer(),
				() -> properties.determinePort(cluster.port()));
	}

	/** Runs first, because other customizers may read the settings. */
	@Bean
	@Order(Ordered.HIGHEST_PRECEDENCE)
	@ConditionalOnMissingBean(name = "clusterContactPointsCustomizer")
	ClusterSettingsCustomizer clusterContactPointsCustomizer(ObjectProvider<ContactPointProvider> providers) {
		return (settings) -> settings.contactPoints(providers.orderedStream().toList());
	}

}
