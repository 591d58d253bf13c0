package io.clusterboot.spring.autoconfigure.cache;

import java.util.List;
import java.util.Objects;

import io.clusterboot.internal.spring.cache.CacheCoverageCheck;
import io.clusterboot.internal.spring.cache.CacheKeysAotProcessor;
import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.CacheView;
import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.util.LambdaSafe;
import org.springframework.cache.Cache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the invalidation of caches on
 * all members. No condition depends on {@code clusterboot.cache.names}, which an
 * application that was processed ahead of time would then ignore.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@EnableConfigurationProperties(ClusterCacheProperties.class)
public final class ClusterCacheAutoConfiguration {

	@Bean
	static CacheManagerPostProcessor clusterCacheManagerPostProcessor() {
		return new CacheManagerPostProcessor(ClusterCacheAutoConfiguration::bindCaches);
	}

	/** The post-processor precedes the bean of the properties. */
	private static ClusterCaches bindCaches(Environment environment) {
		ClusterCacheProperties properties = Binder.get(environment)
			.bindOrCreate(ClusterCacheProperties.PREFIX, ClusterCacheProperties.class);
		properties.validate();
		return new ClusterCaches(properties.names(), properties.maxStaleness());
	}

	@Bean
	CacheCoverageCheck clusterCacheCoverageCheck(ConfigurableListableBeanFactory beans,
			CacheManagerPostProcessor postProcessor) {
		return new CacheCoverageCheck(beans, postProcessor);
	}

	@Bean
	@Lazy
	static CacheKeysAotProcessor clusterCacheKeysAotProcessor() {
		return new CacheKeysAotProcessor();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ CacheMeterBinderProvider.class, MeterBinder.class })
	static class MetricsConfiguration {

		@Bean
		ViewMeterBinderProvider clusterCacheMeterBinderProvider(ObjectProvider<CacheMeterBinderProvider<?>> providers) {
			return new ViewMeterBinderProvider(providers);
		}

	}

	/** Spring Boot chooses the meters of a cache by its class, which a view hides. */
	static final class ViewMeterBinderProvider implements CacheMeterBinderProvider<CacheView> {

		private final ObjectProvider<CacheMeterBinderProvider<?>> providers;

		ViewMeterBinderProvider(ObjectProvider<CacheMeterBinderProvider<?>> providers) {
			this.providers = providers;
		}

		@Override
		@SuppressWarnings("unchecked")
		public @Nullable MeterBinder getMeterBinder(CacheView view, Iterable<Tag> tags) {
			Cache target = view.target();
			List<CacheMeterBinderProvider<?>> all = this.providers.orderedStream().toList();
			return LambdaSafe.callbacks(CacheMeterBinderProvider.class, all, target)
				.invokeAnd((provider) -> provider.getMeterBinder(target, tags))
				.filter(Objects::nonNull)
				.findFirst()
				.orElse(null);
		}

	}

}
