package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.jobs.DefaultClusterJobs;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.internal.ownership.LocalClusterLocks;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.membership.ClusterTransportLifecycle;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.internal.spring.ownership.OwnershipRuntimeHints;
import io.clusterboot.internal.spring.ownership.QuorumCheck;
import io.clusterboot.internal.spring.ownership.SingletonLifecycle;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.internal.spring.ownership.WorkAtShutdown;
import io.clusterboot.internal.spring.ports.ShutdownDelay;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for singletons, scheduled jobs and
 * locks.
 */
@AutoConfiguration(after = ClusterMessagingAutoConfiguration.class)
@ConditionalOnBean({ ClusterRuntime.class, Messenger.class })
@ImportRuntimeHints(OwnershipRuntimeHints.class)
public final class ClusterOwnershipAutoConfiguration {

	@Bean
	@Lazy(false)
	OwnershipServices clusterOwnershipServices(ClusterHolder node, Messenger messenger, ShutdownSequence shutdown,
			ObjectProvider<ClusterMessagingProperties> messaging, ApplicationContext context) {
		node.services().onShutdown(ShutdownStage.TRAFFIC, () -> ShutdownDelay.drain(context));
		ClusterMessagingProperties properties = messaging.getIfAvailable();
		int maxPayloadBytes = (properties != null) ? Math.toIntExact(properties.maxPayloadSize().toBytes())
				: MessagingSettings.DEFAULT.maxPayloadBytes();
		return new OwnershipServices(node.runtime(), messenger, maxPayloadBytes, shutdown, context::publishEvent);
	}

	@Bean(destroyMethod = "")
	DefaultOwnership clusterOwnership(OwnershipServices services) {
		return services.ownership();
	}

	/** A parent context without a cluster has local locks. */
	@Bean
	@Lazy
	@ConditionalOnMissingBean(value = ClusterLocks.class, ignored = LocalClusterLocks.class)
	DefaultClusterLocks clusterLocks(OwnershipServices services, ApplicationContext context) {
		ClusterLocksAutoConfiguration.findReactiveTransactions(context);
		return services.locks();
	}

	@Bean
	@Lazy(false)
	DefaultClusterJobs clusterJobs(ClusterHolder node, Messenger messenger, OwnershipServices services,
			Singletons singletons, ShutdownSequence shutdown, Environment environment) {
		DefaultClusterJobs jobs = new DefaultClusterJobs(node.runtime(), node.runtime().timing(), messenger,
				services.ownership(), services.suspensions(), singletons,
				environment.getProperty("spring.application.name", ""));
		shutdown.node().onShutdown(ShutdownStage.LOCKS, jobs::flush);
		return jobs;
	}

	@Bean
	SingletonLifecycle clusterSingletonLifecycle(Singletons singletons, ClusterHolder node, ClusterSettings settings,
			OwnershipServices services, DefaultClusterJobs jobs, ClusterTransportLifecycle transport,
			ShutdownSequence shutdown) {
		return new SingletonLifecycle(singletons, node.runtime(), settings, services.ownership(), jobs.reports(),
				transport.end(), shutdown::workTimeout);
	}

	@Bean
	WorkAtShutdown clusterWorkAtShutdown(OwnershipServices services, Singletons singletons,
			ConfigurableApplicationContext context) {
		return new WorkAtShutdown(services, singletons, context);
	}

	@Bean
	StageLifecycle clusterOwnershipWorkLifecycle(ShutdownSequence shutdown, ClusterTransportLifecycle transport,
			ClusterSettings settings, Singletons singletons, ConfigurableListableBeanFactory beans) {
		return new StageLifecycle(shutdown, ShutdownStage.WORK, transport.end(),
				new QuorumCheck(settings, singletons, beans));
	}

}
