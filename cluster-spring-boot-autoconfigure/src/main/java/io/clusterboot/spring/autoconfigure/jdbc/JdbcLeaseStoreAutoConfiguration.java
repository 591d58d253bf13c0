package io.clusterboot.spring.autoconfigure.jdbc;

import javax.sql.DataSource;

import io.clusterboot.LeaseStore;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.stores.jdbc.Connections;
import io.clusterboot.internal.stores.jdbc.JdbcContactPoints;
import io.clusterboot.internal.stores.jdbc.LeaseTable;
import io.clusterboot.internal.stores.jdbc.Schema;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.AotDetector;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link JdbcLeaseStore}, which
 * makes the database of the application, or a {@link WitnessDataSource}, the witness. The
 * store is created only if a witness is configured on this member or required by the
 * other members. The same database holds the contact points if
 * {@code clusterboot.contact-points.jdbc} is set.
 */
@AutoConfiguration(afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
		before = ClusterAutoConfiguration.class)
@ConditionalOnClass({ LeaseStore.class, JdbcTemplate.class })
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@Conditional(OnWitnessDatabaseCondition.class)
@EnableConfigurationProperties(ClusterJdbcProperties.class)
@ImportRuntimeHints(JdbcLeaseStoreAutoConfiguration.PoolRuntimeHints.class)
public final class JdbcLeaseStoreAutoConfiguration {

	/** Created after database migrations, some of which require an empty database. */
	@Bean
	@Lazy
	@DependsOnDatabaseInitialization
	Connections clusterDatabaseConnections(ObjectProvider<DataSource> dataSource,
			@WitnessDataSource ObjectProvider<DataSource> witnessDataSource, ClusterJdbcProperties properties) {
		Schema schema = new Schema(StringUtils.hasText(properties.schema()) ? properties.schema().strip() : null,
				properties.initializeSchema() == ClusterJdbcProperties.Initialization.ALWAYS);
		DataSource own = witnessDataSource.getIfAvailable();
		return (own != null) ? new Connections(own, false, schema)
				: new Connections(dataSource.getObject(), true, schema);
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(LeaseStore.class)
	JdbcLeaseStore clusterLeaseStore(Connections connections, Environment environment) {
		if (AotDetector.useGeneratedArtifacts()
				&& Boolean.parseBoolean(environment.getProperty("clusterboot.kubernetes.lease"))) {
			// Running nodes may use the database, and two witnesses allow two leaders.
			Loggers.MEMBERSHIP.warn("Ignoring a property that ahead-of-time processing has fixed: "
					+ "clusterboot.kubernetes.lease=true. The database stays the witness. Remove the property, "
					+ "or also set it at build time and stop all members before you deploy that build");
		}
		return new JdbcLeaseStore(new LeaseTable(connections));
	}

	@Bean
	@ConditionalOnMissingBean(name = "clusterWitnessCheck")
	WitnessCheck clusterWitnessCheck(ObjectProvider<ClusterSettings> settings, ObjectProvider<JdbcLeaseStore> leases) {
		return new WitnessCheck(settings, leases);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnBooleanProperty("clusterboot.contact-points.jdbc")
	@ConditionalOnBooleanProperty(name = "clusterboot.contact-points.enabled", matchIfMissing = true)
	@Conditional(OnWitnessDatabaseCondition.class)
	static class ContactPointConfiguration {

		@Bean
		JdbcContactPoints clusterJdbcContactPoints(Connections connections) {
			return new JdbcContactPoints(connections);
		}

		@Bean
		ContactPointTableCheck clusterContactPointTableCheck(JdbcContactPoints contactPoints,
				ObjectProvider<ClusterSettings> settings, ObjectProvider<JdbcLeaseStore> leases) {
			return new ContactPointTableCheck(contactPoints, settings, leases);
		}

	}

	/** The stores use the pool and the driver only if these classes are found by name. */
	static final class PoolRuntimeHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.reflection()
				.registerTypeIfPresent(classLoader, "com.zaxxer.hikari.HikariDataSource")
				.registerTypeIfPresent(classLoader, "com.zaxxer.hikari.HikariCredentialsProvider")
				.registerTypeIfPresent(classLoader, "org.postgresql.util.PSQLWarning");
		}

	}

}
