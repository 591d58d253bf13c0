package io.clusterboot.spring.autoconfigure.events;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/**
 * Creates applications with cluster events in this JVM.
 */
final class EventNodes {

	private EventNodes() {
	}

	/** Returns a context on a free port, which the caller refreshes. */
	static AnnotationConfigApplicationContext create(Class<?>... beans) {
		return create(List.of(), beans);
	}

	static AnnotationConfigApplicationContext create(List<String> properties, Class<?>... beans) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0", "clusterboot.shutdown-delay=0s").and(properties).applyTo(context);
		PatientDefaults.applyTo(context);
		if (beans.length > 0) {
			context.register(beans);
		}
		context.register(AutoConfigurations.getClasses(AutoConfigurations.of(SslAutoConfiguration.class,
				ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
				ClusterTopicsAutoConfiguration.class, ClusterEventsAutoConfiguration.class)));
		return context;
	}

	/** Starts a context, and waits until it receives the events of its cluster. */
	static AnnotationConfigApplicationContext start(AnnotationConfigApplicationContext context) {
		context.refresh();
		Cluster cluster = context.getBean(Cluster.class);
		await(() -> cluster.state()
			.members()
			.stream()
			.anyMatch((member) -> member.id().equals(cluster.self()) && member.status() == MemberStatus.UP)
				&& context.getBean(DefaultClusterTopics.class).ready().isDone());
		return context;
	}

	static AnnotationConfigApplicationContext join(ApplicationContext seed,
			AnnotationConfigApplicationContext context) {
		TestPropertyValues.of("clusterboot.seed-nodes=" + seed.getBean(Cluster.class).self().address())
			.applyTo(context);
		return start(context);
	}

	static void await(Callable<Boolean> condition) {
		Awaitility.await()
			.atMost(Patience.or(Duration.ofSeconds(20)))
			.pollInterval(Duration.ofMillis(2))
			.until(condition);
	}

}
