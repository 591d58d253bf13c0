package io.clusterboot.spring.autoconfigure.report;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.ownership.JobCheck;
import io.clusterboot.internal.spring.ownership.TaskCheck;
import io.clusterboot.internal.spring.report.EventStreamCheck;
import io.clusterboot.internal.spring.report.NameWatch;
import io.clusterboot.internal.spring.report.QuartzCheck;
import io.clusterboot.internal.spring.report.RateLimitCheck;
import io.clusterboot.internal.spring.report.ReplicaCheck;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.internal.spring.report.ReplicaWatch;
import io.clusterboot.internal.spring.report.RepublicationCheck;
import io.clusterboot.internal.spring.report.SecurityCheck;
import io.clusterboot.internal.spring.report.SessionCheck;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the replica report, which lists
 * what each member keeps or does separately.
 */
@AutoConfiguration(after = ClusterAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
@ConditionalOnBean(value = Cluster.class, search = SearchStrategy.CURRENT)
@EnableConfigurationProperties(ReplicaReportProperties.class)
public final class ReplicaReportAutoConfiguration {

	@Bean
	ReplicaReporter clusterReplicaReporter(ConfigurableApplicationContext context, ReplicaReportProperties properties) {
		Collection<ReplicaCheck> ofFeatures = checksOfFeatures(context);
		return new ReplicaReporter(context.getBeanFactory(), properties.accepted(), () -> Stream
			.of(List.of(new JobCheck(), new TaskCheck(), new QuartzCheck(),
					new RepublicationCheck(context.getEnvironment())), ofFeatures,
					List.of(new EventStreamCheck(), new SessionCheck(), new SecurityCheck(), new RateLimitCheck()))
			.<ReplicaCheck>flatMap(Collection::stream)
			.toList());
	}

	@Bean
	ReplicaWatch clusterReplicaWatch(ReplicaReporter reporter, ReplicaReportProperties properties, Cluster cluster,
			ApplicationContext context) {
		return new ReplicaWatch(reporter, properties.strict(), cluster,
				context.getEnvironment().getProperty("spring.application.name", ""),
				checksOfFeatures(context).stream()
					.flatMap((check) -> check.idsSharedWithOtherApplications().stream())
					.toList());
	}

	/** A parent context has a report of its own. */
	private static Collection<ReplicaCheck> checksOfFeatures(ApplicationContext context) {
		return context.getBeansOfType(ReplicaCheck.class, false, false).values();
	}

	@Bean
	@Lazy(false)
	NameWatch clusterNameWatch(ConfigurableApplicationContext context) {
		return new NameWatch(ClusterHolder.clusterIn(context));
	}

	@Bean
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	SessionCheck.ContainerSessions clusterContainerSessions() {
		return new SessionCheck.ContainerSessions();
	}

}
