package io.clusterboot.spring.autoconfigure.report;

import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.cache.CacheCheck;
import io.clusterboot.internal.spring.cache.CacheStart;
import io.clusterboot.internal.spring.cache.hibernate.HibernateCheck;
import io.clusterboot.internal.spring.ownership.JobCheck;
import io.clusterboot.internal.spring.report.BrokerCheck;
import io.clusterboot.internal.spring.report.LogoutCheck;
import io.clusterboot.internal.spring.report.RateLimitCheck;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.internal.spring.report.ReplicaWatch;
import io.clusterboot.internal.spring.report.SecurityCheck;
import io.clusterboot.internal.spring.report.SessionCheck;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheProperties;
import io.clusterboot.spring.autoconfigure.websocket.ClusterWebSocketProperties;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the report of what is local to
 * each replica.
 */
@AutoConfiguration(after = { ClusterAutoConfiguration.class, ClusterCacheAutoConfiguration.class })
@ConditionalOnBean(value = { Cluster.class, CacheStart.class }, search = SearchStrategy.CURRENT)
@EnableConfigurationProperties({ ReplicaReportProperties.class, ClusterWebSocketProperties.class,
		ClusterCacheProperties.class })
public final class ReplicaReportAutoConfiguration {

	@Bean
	ReplicaReporter clusterReplicaReporter(ConfigurableApplicationContext context, ReplicaReportProperties properties,
			CacheStart caches, ClusterWebSocketProperties websocket) {
		return new ReplicaReporter(context.getBeanFactory(), properties.accepted(),
				() -> List.of(new JobCheck(), new CacheCheck(caches.caches()), new HibernateCheck(),
						new BrokerCheck(!websocket.destinations().isEmpty()), new SessionCheck(),
						new LogoutCheck(websocket.closeOnLogout()), new SecurityCheck(), new RateLimitCheck()));
	}

	@Bean
	ReplicaWatch clusterReplicaWatch(ReplicaReporter reporter, ReplicaReportProperties properties, Cluster cluster,
			Environment environment, ClusterCacheProperties caches) {
		return new ReplicaWatch(reporter, properties.strict(), cluster,
				environment.getProperty("spring.application.name", ""), !caches.names().isEmpty());
	}

	@Bean
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	SessionCheck.ContainerSessions clusterContainerSessions() {
		return new SessionCheck.ContainerSessions();
	}

}
