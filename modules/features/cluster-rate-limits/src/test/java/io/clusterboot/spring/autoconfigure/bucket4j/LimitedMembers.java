package io.clusterboot.spring.autoconfigure.bucket4j;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Members of one cluster in this JVM that have rate limits.
 */
final class LimitedMembers implements AutoCloseable {

	static final Class<?>[] CONFIGURATIONS = { SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterBucket4jAutoConfiguration.class };

	private final List<AnnotationConfigApplicationContext> running = new CopyOnWriteArrayList<>();

	@SuppressWarnings("unchecked")
	static ProxyManager<String> limits(ApplicationContext member) {
		return member.getBean(ProxyManager.class);
	}

	/** Returns a limit that does not refill during a test. */
	static BucketConfiguration limit(int capacity) {
		return BucketConfiguration.builder()
			.addLimit((limit) -> limit.capacity(capacity).refillIntervally(capacity, Duration.ofDays(1)))
			.build();
	}

	static Bucket bucket(ApplicationContext member, String key, int capacity) {
		return limits(member).getProxy(key, () -> limit(capacity));
	}

	/** Starts a member, and waits until it is UP on all members. */
	ApplicationContext start(String... properties) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("clusterboot.port=0", "clusterboot.host=127.0.0.1", "clusterboot.name=shop",
					"clusterboot.bucket4j.enabled=true")
			.and(properties)
			.applyTo(member);
		PatientDefaults.applyTo(member);
		if (!this.running.isEmpty()) {
			TestPropertyValues.of("clusterboot.seed-nodes=" + get(0).getBean(Cluster.class).self().address())
				.applyTo(member);
		}
		member.register(Configurations.getClasses(AutoConfigurations.of(CONFIGURATIONS)));
		member.refresh();
		Cluster joined = member.getBean(Cluster.class);
		this.running.add(member);
		member.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], member, Duration.ZERO));
		assertThat(joined.state().selfMember()).as("a member when it is ready").isPresent();
		await().atMost(Patience.LIMIT)
			.until(() -> this.running.stream()
				.allMatch((other) -> other.getBean(Cluster.class)
					.state()
					.member(joined.self())
					.filter((seen) -> seen.status() == MemberStatus.UP)
					.isPresent()));
		return member;
	}

	ApplicationContext get(int index) {
		return this.running.get(index % this.running.size());
	}

	void stopOldest() {
		this.running.remove(0).close();
	}

	@Override
	public void close() {
		while (!this.running.isEmpty()) {
			this.running.remove(this.running.size() - 1).close();
		}
	}

}
