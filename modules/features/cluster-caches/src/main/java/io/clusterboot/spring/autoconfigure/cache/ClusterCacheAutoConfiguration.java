package io.clusterboot.spring.autoconfigure.cache;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.cache.Assumption;
import io.clusterboot.internal.spring.cache.CacheCheck;
import io.clusterboot.internal.spring.cache.CacheKeysAotProcessor;
import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.CacheStart;
import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.spring.cache.WebRequests;
import io.clusterboot.internal.spring.cache.hibernate.HibernateCheck;
import io.clusterboot.internal.spring.report.ReplicaCheck;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the invalidation of caches on
 * all members. Each member answers the endpoint's requests about caches, even if the
 * member has no cache.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@EnableConfigurationProperties(ClusterCacheProperties.class)
public final class ClusterCacheAutoConfiguration {

	/** The post-processor precedes the bean of the properties. */
	private static ClusterCaches bindCaches(Environment environment) {
		return createCaches(
				Binder.get(environment).bindOrCreate(ClusterCacheProperties.PREFIX, ClusterCacheProperties.class));
	}

	private static ClusterCaches createCaches(ClusterCacheProperties properties) {
		properties.validate();
		ClusterCacheProperties.Assume assume = properties.assume();
		return new ClusterCaches(properties.names(), properties.maxStaleness(), properties.maxAge(),
				Map.of(Assumption.PUT_IS_LOAD, assume.putIsLoad(), Assumption.SAME_KEYS, assume.sameKeys(),
						Assumption.NO_DIRTY_READS, assume.noDirtyReads()));
	}

	@Bean
	CacheStart clusterCacheCoverageCheck(ConfigurableListableBeanFactory beans, ClusterCacheProperties properties) {
		String postProcessor = "clusterCacheManagerPostProcessor";
		return new CacheStart(beans, beans.containsLocalBean(postProcessor)
				? beans.getBean(postProcessor, CacheManagerPostProcessor.class).caches() : createCaches(properties));
	}

	@Bean
	ReplicaCheck clusterCacheReplicaCheck(CacheStart start, Environment environment) {
		return new CacheCheck(start.caches(), () -> cachesOfBuckets(Binder.get(environment)));
	}

	/** Returns the names of the caches in which bucket4j-spring-boot-starter counts. */
	private static Set<String> cachesOfBuckets(Binder binder) {
		return Stream.of("bucket4j.filters", "bucket4j.methods")
			.flatMap((list) -> Stream.iterate(0, (index) -> index + 1)
				.map((index) -> list + "[" + index + "]")
				.takeWhile((entry) -> binder.bind(entry, Bindable.mapOf(String.class, Object.class)).isBound()))
			.map((entry) -> binder.bind(entry + ".cache-name", String.class).orElse("buckets"))
			.collect(Collectors.toSet());
	}

	@Bean
	ReplicaCheck clusterHibernateReplicaCheck() {
		return new HibernateCheck();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnUse(properties = { "clusterboot.cache.names", "clusterboot.hibernate.enabled" },
			classes = "org.hibernate.SessionFactory", beans = { CacheAspectSupport.class, CacheManager.class })
	static class CachesConfiguration {

		@Bean
		static CacheManagerPostProcessor clusterCacheManagerPostProcessor() {
			return new CacheManagerPostProcessor(ClusterCacheAutoConfiguration::bindCaches);
		}

		@Bean
		@Lazy
		static CacheKeysAotProcessor clusterCacheKeysAotProcessor() {
			return new CacheKeysAotProcessor();
		}

		@Configuration(proxyBeanMethods = false)
		@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
		static class ServletConfiguration {

			@Bean
			@ConditionalOnMissingBean(name = "clusterCacheRequests")
			ServletContextInitializer clusterCacheRequests(CacheManagerPostProcessor postProcessor) {
				return (context) -> {
					if (postProcessor.caches().hasNames()) {
						WebRequests.Servlets.observe(context);
					}
				};
			}

		}

	}

}
