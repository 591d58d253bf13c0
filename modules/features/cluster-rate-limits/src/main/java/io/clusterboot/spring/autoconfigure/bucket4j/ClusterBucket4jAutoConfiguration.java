package io.clusterboot.spring.autoconfigure.bucket4j;

import java.util.List;
import java.util.Locale;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.bucket4j.Bucket4jRules;
import io.clusterboot.internal.spring.bucket4j.BucketProxies;
import io.clusterboot.internal.spring.bucket4j.ChangedLimits;
import io.clusterboot.internal.spring.bucket4j.GatewayLimiters;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.messaging.MessageThreads;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.unit.DataSize;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for rate limits that hold for the
 * whole cluster. Without a cluster, the limits hold for this process. This
 * auto-configuration runs before that of Spring Cloud Gateway, which creates its limiter
 * only if it finds an {@link AsyncProxyManager}.
 */
@AutoConfiguration(after = ClusterMessagingAutoConfiguration.class,
		beforeName = "org.springframework.cloud.gateway.config.GatewayAutoConfiguration")
@ConditionalOnUse(properties = "clusterboot.bucket4j.enabled", classes = "io.github.bucket4j.Bucket")
public final class ClusterBucket4jAutoConfiguration {

	private static final String ENABLED = "clusterboot.bucket4j.enabled";

	/** The conditions below would ignore the property without a word. */
	@Bean
	static BeanFactoryPostProcessor clusterBucket4jCheck(Environment environment) {
		return (beans) -> {
			boolean enabled = Binder.get(environment).bind(ENABLED, Boolean.class).orElseGet(() -> false);
			if (enabled && !ClassUtils.isPresent("io.github.bucket4j.Bucket", beans.getBeanClassLoader())) {
				throw new InvalidSettingException(ENABLED, "needs the dependency com.bucket4j:bucket4j_jdk17-core");
			}
			if (enabled != (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, Buckets.class, true,
					false).length > 0)) {
				throw new InvalidSettingException(ENABLED, "must be true or false, and have the same value as during "
						+ "ahead-of-time processing, if the application uses that");
			}
			if (enabled) {
				Bucket4jConfiguration.requireNoOtherStore(beans);
			}
		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(name = GatewayLimiters.LIMITER)
	@ConditionalOnBooleanProperty(ENABLED)
	static class GatewayConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "clusterGatewayDefaultLimiter", search = SearchStrategy.CURRENT)
		static BeanFactoryPostProcessor clusterGatewayDefaultLimiter() {
			return GatewayLimiters::chooseDefault;
		}

		@Bean
		@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
		static GatewayLimiters clusterGatewayLimiters(ConfigurableListableBeanFactory beans) {
			return new GatewayLimiters(beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ProxyManager.class)
	@ConditionalOnBooleanProperty(ENABLED)
	@ConditionalOnMissingBean(Buckets.class)
	@EnableConfigurationProperties(ClusterBucket4jProperties.class)
	@ImportRuntimeHints(ChangedLimits.Hints.class)
	static class Bucket4jConfiguration {

		static void requireNoOtherStore(ListableBeanFactory beans) {
			for (Class<?> type : List.of(ProxyManager.class, AsyncProxyManager.class)) {
				for (String name : beans.getBeanNamesForType(type, true, false)) {
					if (!List.of("clusterProxyManager", "clusterAsyncProxyManager").contains(name)) {
						throw new InvalidSettingException(ENABLED, "competes with the " + type.getSimpleName() + " '"
								+ name + "'. Remove that bean, or this property");
					}
				}
			}
		}

		/** Without a cluster, there is no messaging that would have them. */
		@Bean
		@ConditionalOnMissingBean
		MessageThreads clusterMessageThreads(Environment environment) {
			return MessageThreads.create(Threading.VIRTUAL.isActive(environment));
		}

		/** A member serves the keys of others, even if it uses none itself. */
		@Bean
		@Lazy(false)
		Buckets clusterBuckets(ClusterBucket4jProperties properties, Environment environment,
				ObjectProvider<ClusterHolder> cluster, ObjectProvider<Messenger> messenger,
				ObjectProvider<ClusterMessagingProperties> messaging, MessageThreads threads) {
			long maxBytes = properties.maxSize().toBytes();
			if (maxBytes < DataSize.ofKilobytes(64).toBytes() || maxBytes > DataSize.ofMegabytes(512).toBytes()) {
				throw new InvalidSettingException("clusterboot.bucket4j.max-size", "must be between 64KB and 512MB");
			}
			ClusterHolder holder = cluster.getIfAvailable();
			ClusterRuntime node = (holder != null) ? ClusterRuntime.of(holder.cluster()).orElse(null) : null;
			ClusterMessagingProperties limits = messaging.getIfAvailable();
			if (node != null && (limits == null || limits.maxPayloadSize().toBytes() < Buckets.MIN_PAYLOAD_BYTES
					|| limits.maxOutstandingAsks() < BucketProtocol.MAX_WAITING)) {
				throw new InvalidSettingException(ENABLED, "needs clusterboot.messaging.enabled, a "
						+ "clusterboot.messaging.max-payload-size of at least 256KB, and max-outstanding-asks of at least 10000");
			}
			Buckets buckets = new Buckets(environment.getProperty("spring.application.name", ""), maxBytes,
					new Bucket4jRules(System::currentTimeMillis),
					(node != null) ? node.services() : new NodeServices(new Watchdog()), threads.executor());
			if (node != null) {
				buckets.share(node, messenger.getObject());
				node.services().onShutdown(ShutdownStage.ENTITIES, buckets::leave);
			}
			return buckets;
		}

		/** Spring Boot reports readiness after the listeners of this event. */
		@Bean
		ApplicationListener<ApplicationReadyEvent> clusterBucketReadiness(Buckets buckets) {
			return (event) -> buckets.awaitAdmission();
		}

		@Bean
		@Lazy(false)
		ProxyManager<String> clusterProxyManager(Buckets buckets, MessageThreads threads) {
			return new BucketProxies(buckets, BoundedExecutor.forCallbacks(threads.executor()));
		}

		@Bean
		AsyncProxyManager<String> clusterAsyncProxyManager(ProxyManager<String> clusterProxyManager) {
			return clusterProxyManager.asAsync();
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnClass(MeterBinder.class)
		static class MetricsConfiguration {

			@Bean
			@ConditionalOnMissingBean(name = "clusterBucketMetrics")
			MeterBinder clusterBucketMetrics(Buckets buckets) {
				return (registry) -> {
					for (Served by : Served.values()) {
						FunctionCounter.builder("clusterboot.bucket4j.commands", buckets, (all) -> all.commands(by))
							.description("Commands of this member, by what has served them")
							.tag("served", by.name().toLowerCase(Locale.ROOT))
							.register(registry);
					}
					Gauge.builder("clusterboot.bucket4j.buckets", buckets, Buckets::count)
						.description("Buckets in the memory of this member")
						.register(registry);
					Gauge.builder("clusterboot.bucket4j.size", buckets, Buckets::bytes)
						.description("Memory of the buckets of this member")
						.baseUnit(BaseUnits.BYTES)
						.register(registry);
				};
			}

		}

	}

}
