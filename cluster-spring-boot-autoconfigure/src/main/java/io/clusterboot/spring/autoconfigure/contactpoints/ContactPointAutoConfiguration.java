package io.clusterboot.spring.autoconfigure.contactpoints;

import java.util.List;

import javax.sql.DataSource;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.splits.ContactPointRegistry;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.membership.DefaultQuorumMode;
import io.clusterboot.internal.stores.dns.DnsContactPoints;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import io.clusterboot.spring.autoconfigure.ClusterSettingsCustomizer;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.AotDetector;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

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
	@Reflective
	@ConditionalOnProperty("clusterboot.contact-points.dns-name")
	@ConditionalOnMissingBean(name = "clusterDnsContactPoints")
	@Nullable ContactPointProvider clusterDnsContactPoints(ContactPointProperties properties, ClusterProperties cluster) {
		// With ahead-of-time processing, the name may have been set only for the build.
		return (properties.dnsName() == null) ? null : new DnsContactPoints(properties.dnsName(),
				properties.dnsServer(), () -> properties.determinePort(cluster.port()));
	}

	/** Runs first, because other customizers may read the settings. */
	@Bean
	@Order(Ordered.HIGHEST_PRECEDENCE)
	@ConditionalOnMissingBean(name = "clusterContactPointsCustomizer")
	ClusterSettingsCustomizer clusterContactPointsCustomizer(ObjectProvider<ContactPointProvider> providers,
			ContactPointProperties properties, Environment environment, ObjectProvider<DefaultQuorumMode> defaultMode,
			ConfigurableListableBeanFactory beans) {
		return (settings) -> {
			List<ContactPointProvider> sources = providers.orderedStream().toList();
			if (properties.jdbc()) {
				if (sources.stream().noneMatch(ContactPointRegistry.class::isInstance)) {
					throw new InvalidSettingException("clusterboot.contact-points.jdbc", whyNoDatabase(beans));
				}
				if (!Binder.get(environment).bind("clusterboot.quorum.mode", QuorumMode.class).isBound()) {
					defaultMode.getObject().choose(settings);
				}
			}
			settings.contactPoints(sources);
		};
	}

	private static String whyNoDatabase(ConfigurableListableBeanFactory beans) {
		String[] dataSources = beans.getBeanNamesForType(DataSource.class, true, false);
		if (!ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", beans.getBeanClassLoader())) {
			return "needs spring-boot-starter-jdbc and a DataSource. With R2DBC, also declare a DataSource with "
					+ "@WitnessDataSource";
		}
		if (dataSources.length == 0) {
			return "needs a DataSource, and there is none. Spring Boot creates none in an application with R2DBC, or if "
					+ "DataSourceAutoConfiguration is missing or excluded. Declare a DataSource with @WitnessDataSource";
		}
		return "cannot use a DataSource of " + List.of(dataSources) + ". If there are several, mark one as @Primary or "
				+ "@WitnessDataSource" + (AotDetector.useGeneratedArtifacts()
						? ". With ahead-of-time processing, the property must also be set at build time" : "");
	}

	@Bean
	@ConditionalOnUse(properties = "clusterboot.contact-points.jdbc", beans = ContactPointRegistry.class)
	@ConditionalOnMissingBean
	DefaultQuorumMode clusterDefaultQuorumMode() {
		return new DefaultQuorumMode();
	}

}
