package io.clusterboot.spring.autoconfigure.jdbc;

import javax.sql.DataSource;

import io.clusterboot.LeaseStore;
import io.clusterboot.internal.stores.jdbc.LeaseTable;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link JdbcLeaseStore}, which
 * makes the database of the application, or a {@link WitnessDataSource}, the witness. The
 * store is created only if a witness is configured on this node or required by the other
 * members.
 */
@AutoConfiguration(after = DataSourceAutoConfiguration.class, before = ClusterAutoConfiguration.class)
@ConditionalOnClass({ LeaseStore.class, JdbcTemplate.class })
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@Conditional(OnWitnessDatabaseCondition.class)
public final class JdbcLeaseStoreAutoConfiguration {

	/** Created after database migrations, some of which require an empty database. */
	@Bean
	@Lazy
	@ConditionalOnMissingBean(LeaseStore.class)
	@DependsOnDatabaseInitialization
	JdbcLeaseStore clusterLeaseStore(ObjectProvider<DataSource> dataSource,
			@WitnessDataSource ObjectProvider<DataSource> witnessDataSource) {
		DataSource own = witnessDataSource.getIfAvailable();
		return (own != null) ? new JdbcLeaseStore(new LeaseTable(own, false))
				: new JdbcLeaseStore(dataSource.getObject());
	}

	@Bean
	@ConditionalOnMissingBean(name = "clusterWitnessCheck")
	WitnessCheck clusterWitnessCheck(ObjectProvider<ClusterSettings> settings, ObjectProvider<JdbcLeaseStore> leases) {
		return new WitnessCheck(settings, leases);
	}

}
