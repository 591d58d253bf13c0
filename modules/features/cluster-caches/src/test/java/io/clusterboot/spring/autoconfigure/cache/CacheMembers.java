package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.testsupport.Patience;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.util.ReflectionTestUtils;

import static org.awaitility.Awaitility.await;

/**
 * Members of one cluster in this JVM that share the cache {@code prices}. One of them can
 * be cut off.
 */
final class CacheMembers implements AutoCloseable {

	private final List<AnnotationConfigApplicationContext> members = new ArrayList<>();

	private final NetworkCut network = new NetworkCut();

	/** Starts a member, and waits until it is current. */
	AnnotationConfigApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans, String... properties) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0", "clusterboot.cache.names=prices").and(properties).applyTo(member);
		PatientDefaults.applyTo(member);
		if (!this.members.isEmpty()) {
			TestPropertyValues.of("clusterboot.seed-nodes=" + NetworkCut.addressOf(this.members.get(0)))
				.applyTo(member);
		}
		beans.accept(member);
		member.register(Caching.class);
		this.members.add(member);
		this.network.refresh(member);
		member.getBean(DefaultClusterTopics.class).ready().orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
		member.getBeansOfType(CacheManagerPostProcessor.class)
			.values()
			.forEach((processor) -> awaitClearing(processor.caches()));
		return member;
	}

	/** Another thread clears at the start, and only Spring Boot would wait for that. */
	private static void awaitClearing(ClusterCaches caches) {
		await().pollInterval(Duration.ofMillis(1))
			.atMost(Patience.LIMIT)
			.until(() -> ReflectionTestUtils.getField(caches, "topic") == null
					|| Boolean.TRUE.equals(ReflectionTestUtils.getField(caches, "subscribed")));
	}

	void cutOff(ApplicationContext member) {
		this.network.cutOff(member);
	}

	void heal() {
		this.network.heal();
	}

	@Override
	public void close() {
		heal();
		for (int index = this.members.size() - 1; index >= 0; index--) {
			this.members.get(index).close();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
			ClusterCacheAutoConfiguration.class })
	static class Caching {

	}

}
