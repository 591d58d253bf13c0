package io.clusterboot.spring.autoconfigure.entities;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.entities.EntityProblem;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntitySettings;
import io.clusterboot.internal.entities.MemberEntities;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.beans.AfterRequests;
import io.clusterboot.internal.spring.entities.ConnectionPools;
import io.clusterboot.internal.spring.entities.DefaultClusterEntities;
import io.clusterboot.internal.spring.entities.EntityGuard;
import io.clusterboot.internal.spring.entities.EntityNode;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.clusterboot.internal.spring.entities.LocalEntityLifecycle;
import io.clusterboot.internal.spring.entities.ScheduledRunsLifecycle;
import io.clusterboot.internal.spring.membership.WorkTimeout;
import io.clusterboot.internal.spring.messaging.JsonCodec;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.internal.stores.jdbc.DataSources;
import io.clusterboot.messaging.MessageCodec;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterShutdownProperties;
import io.clusterboot.spring.autoconfigure.ClusterWatchdogConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.observation.ClusterHandleObservationConvention;
import io.clusterboot.spring.observation.ClusterSendObservationConvention;
import io.clusterboot.spring.observation.MicrometerMessageObserver;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for entities. Without a cluster, all
 * entities run in this process.
 */
@AutoConfiguration(after = { ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
		ClusterOwnershipAutoConfiguration.class })
@EnableConfigurationProperties(ClusterEntityProperties.class)

public final class ClusterEntitiesAutoConfiguration {

	@Bean
	static EntityGuard clusterEntityGuard() {
		return new EntityGuard();
	}

	@Bean
	@Lazy
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	ClusterEntities clusterEntities(EntityNode node, Codecs codecs) {
		return new DefaultClusterEntities(node, codecs);
	}

	@Bean
	@Lazy(false)
	@Conditional(OnEntityCondition.class)
	HostedEntities clusterHostedEntities(EntityGuard guard, EntityNode node, Codecs codecs,
			ConfigurableListableBeanFactory beans) {
		return new HostedEntities(guard, node, codecs, beans);
	}

	/**
	 * Spring closes it before the services and the threads, as it depends on them.
	 */
	@Bean
	@ConditionalOnBean(value = OwnershipServices.class, search = SearchStrategy.CURRENT)
	EntityNode clusterEntityNode(OwnershipServices services, MessageThreads threads, ClusterSettings cluster,
			ClusterEntityProperties properties, ObjectProvider<MessageObserver> observers) {
		EntitySettings settings = properties.settings();
		MessageObserver observer = observers.getIfAvailable();
		services.cluster().services().problems().declare(EntityProblem.values());
		return new EntityNode(Set.copyOf(cluster.roles())::contains, properties.context(),
				(started) -> MemberEntities.create(services, settings, threads.executor(), observer));
	}

	@Bean
	@Conditional(OnEntityCondition.class)
	@ConditionalOnBean(value = OwnershipServices.class, search = SearchStrategy.CURRENT)
	ScheduledRunsLifecycle clusterScheduledRunsLifecycle(EntityNode node, EntityGuard guard, ShutdownSequence shutdown,
			ConfigurableApplicationContext context) {
		return new ScheduledRunsLifecycle(node, guard, context, shutdown::workTimeout, !shutdown.timeout().isZero());
	}

	/** A dependency on the other lifecycle would make Spring stop this one before it. */
	@Bean
	@Conditional(OnEntityCondition.class)
	AfterRequests clusterLastScheduledRuns(ObjectProvider<ScheduledRunsLifecycle> runs) {
		return new AfterRequests(() -> runs.getObject().afterRequests());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		@Conditional(OnEntityCondition.class)
		@ConditionalOnBean(OwnershipServices.class)
		ClusterEntityMetrics clusterEntityMetrics(HostedEntities entities) {
			return new ClusterEntityMetrics(entities);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ DataSourcePoolMetadataProvider.class, DelegatingDataSource.class })
	static class PoolConfiguration {

		@Bean
		@Conditional(OnEntityCondition.class)
		@ConditionalOnMissingBean
		ConnectionPools clusterConnectionPools(ObjectProvider<DataSourcePoolMetadataProvider> providers) {
			return (dataSource) -> {
				DataSource target = DataSources.targetOf(dataSource);
				return (target == null) ? null
						: providers.orderedStream()
							.flatMap((provider) -> Stream.ofNullable(provider.getDataSourcePoolMetadata(target)))
							.findFirst()
							.map(DataSourcePoolMetadata::getMax)
							.filter((size) -> size > 0)
							.map((size) -> new ConnectionPools.Pool(target, size))
							.orElse(null);
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(value = OwnershipServices.class, search = SearchStrategy.CURRENT)
	@EnableConfigurationProperties(ClusterShutdownProperties.class)
	@Import(ClusterWatchdogConfiguration.class)
	static class LocalConfiguration {

		@Bean
		EntityNode clusterLocalEntityNode(ConfigurableApplicationContext context, MessageThreads threads,
				ClusterEntityProperties properties, ObjectProvider<MessageObserver> observer, Watchdog watchdog) {
			EntitySettings settings = properties.settings();
			return new EntityNode((role) -> true, properties.context(), (started) -> {
				LocalEntityLifecycle.requireNoCluster(context);
				return EntityRuntime.local(settings, threads.executor(), observer.getIfAvailable(),
						new NodeServices(watchdog), started);
			});
		}

		@Bean
		LocalEntityLifecycle clusterLocalEntityLifecycle(EntityNode node, ClusterShutdownProperties shutdown,
				ConfigurableApplicationContext context) {
			return new LocalEntityLifecycle(ShutdownStage.ENTITIES, node, context, leaveTimeout(shutdown));
		}

		@Bean
		LocalEntityLifecycle clusterLocalSavingLifecycle(EntityNode node, ClusterShutdownProperties shutdown,
				ConfigurableApplicationContext context) {
			return new LocalEntityLifecycle(ShutdownStage.SAVING, node, context, leaveTimeout(shutdown));
		}

		@Bean
		@Conditional(OnEntityCondition.class)
		ScheduledRunsLifecycle clusterLocalScheduledRunsLifecycle(EntityNode node, EntityGuard guard,
				ClusterShutdownProperties shutdown, ConfigurableApplicationContext context) {
			Binder binder = Binder.get(context.getEnvironment());
			return new ScheduledRunsLifecycle(node, guard, context,
					WorkTimeout.of(shutdown.shutdownWorkTimeout(),
							(name) -> binder.bind(name, Duration.class).orElse(null)),
					!leaveTimeout(shutdown).isZero());
		}

		private static Duration leaveTimeout(ClusterShutdownProperties shutdown) {
			return Objects.requireNonNullElseGet(shutdown.leaveTimeout(),
					() -> ClusterSettings.builder().build().shutdownTimeout());
		}

	}

	/** Local calls are encoded and observed like those between members. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(ClusterMessagingAutoConfiguration.class)
	static class WithoutMessagingConfiguration {

		@Bean
		@ConditionalOnMissingBean
		MessageThreads clusterMessageThreads(Environment environment) {
			return MessageThreads.create(Threading.VIRTUAL.isActive(environment));
		}

		@Bean
		@Lazy
		@ConditionalOnMissingBean
		Codecs clusterCodecs(ObjectProvider<MessageCodec> codecs) {
			return new Codecs(codecs.orderedStream().toList());
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(JsonMapper.class)
		static class JsonConfiguration {

			@Bean
			@Lazy
			@Order
			@ConditionalOnMissingBean(name = "clusterJsonCodec")
			MessageCodec clusterJsonCodec(ObjectProvider<JsonMapper> mapper) {
				return new JsonCodec(mapper.getIfAvailable());
			}

		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnBean(ObservationRegistry.class)
		@ConditionalOnMissingBean(MessageObserver.class)
		static class ObservationConfiguration {

			@Bean
			@Lazy
			MessageObserver clusterMessageObserver(ObservationRegistry registry,
					ObjectProvider<ClusterSendObservationConvention> send,
					ObjectProvider<ClusterHandleObservationConvention> handle) {
				return new MicrometerMessageObserver(registry, send.getIfAvailable(), handle.getIfAvailable());
			}

		}

	}

	/**
	 * Unlike {@code @ConditionalOnBean}, it also counts beans that cannot be injected.
	 */
	static class OnEntityCondition implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			return EntityGuard.hasEntities(Objects.requireNonNull(context.getBeanFactory()));
		}

	}

}
