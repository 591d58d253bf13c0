package io.clusterboot.spring.autoconfigure.jdbc;

import io.clusterboot.LeaseStore;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.stores.jdbc.SuspensionTable;
import io.clusterboot.internal.stores.kubernetes.KubernetesLeaseStore;
import io.clusterboot.internal.stores.kubernetes.SuspensionAnnotation;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that lets the witness store the
 * pauses of jobs and ShedLock's {@code lockAtLeastFor}. A {@link LeaseStore} that your
 * application declares stores neither, because that interface covers only the leader's
 * lease.
 */
@AutoConfiguration(after = ClusterOwnershipAutoConfiguration.class)
@ConditionalOnBean(OwnershipServices.class)
public final class SuspensionStoreAutoConfiguration {

	@Bean
	@Lazy(false)
	SmartInitializingSingleton clusterSuspensionStore(OwnershipServices services, ClusterSettings settings,
			ObjectProvider<LeaseStore> leases) {
		return () -> {
			LeaseStore witness = (settings.quorum().mode() == QuorumMode.WITNESS) ? leases.getIfAvailable() : null;
			if (witness instanceof JdbcLeaseStore database) {
				services.suspensions().useStore(new SuspensionTable(database.table(), settings.name()));
			}
			else if (witness instanceof KubernetesLeaseStore kubernetes) {
				services.suspensions().useStore(new SuspensionAnnotation(kubernetes, settings.name()));
			}
		};
	}

}
