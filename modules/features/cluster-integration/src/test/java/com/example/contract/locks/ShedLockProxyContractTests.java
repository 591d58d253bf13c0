package com.example.contract.locks;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocalAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.LockProviderToUse;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests jobs with {@link OnOneMember @OnOneMember} while ShedLock proxies the scheduler.
 */
@Tag("slow")
class ShedLockProxyContractTests {

	private ApplicationContextRunner runner = new ApplicationContextRunner()
		.withPropertyValues("clusterboot.port=0", "clusterboot.shutdown-delay=0")
		.withBean("taskScheduler", ThreadPoolTaskScheduler.class)
		.withUserConfiguration(Application.class);

	@ParameterizedTest
	@ValueSource(classes = { Blocking.class, Reactive.class })
	void aRunHoldsItsLockAlsoAfterOneWasSkippedAndOneHasFailed(Class<?> job) {
		assertEvents(job, "refused", "failed", "locked invoices", "ran", "unlocked");
	}

	@Test
	void aRunHoldsItsLockWithoutACluster() {
		this.runner = this.runner.withPropertyValues("clusterboot.enabled=false");
		assertEvents(Blocking.class, "refused", "failed", "locked invoices", "ran", "unlocked");
	}

	@Test
	void aJobWithoutALockNeedsNoProvider() {
		assertEvents(Unlocked.class, "ran", "ran");
	}

	@Test
	void theStartFailsIfTheProviderIsAmbiguous() {
		this.runner.withUserConfiguration(Ambiguous.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("@LockProviderToUse"));
	}

	private void assertEvents(Class<?> job, String... expected) {
		this.runner.withUserConfiguration(job).run((context) -> {
			List<String> events = context.getBean(Providers.class).events;
			await().until(() -> events.size() >= expected.length);
			assertThat(List.copyOf(events)).startsWith(expected);
			assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks()).singleElement()
				.hasToString(job.getName() + ".send");
		});
	}

	@SuppressWarnings("removal")
	@EnableScheduling
	@EnableSchedulerLock(defaultLockAtMostFor = "1h", interceptMode = EnableSchedulerLock.InterceptMode.PROXY_SCHEDULER)
	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterShedLockAutoConfiguration.class, ClusterLocalAutoConfiguration.class })
	static class Application {

	}

	/** The providers do not exist before the bean with the job does. */
	abstract static class Providers {

		final List<String> events = new CopyOnWriteArrayList<>();

		@Bean
		LockProvider table() {
			return (lock) -> {
				if (this.events.isEmpty()) {
					this.events.add("refused");
					return Optional.empty();
				}
				if (this.events.size() == 1) {
					this.events.add("failed");
					throw new IllegalStateException("The database is away");
				}
				this.events.add("locked " + lock.getName());
				return Optional.of(() -> this.events.add("unlocked"));
			};
		}

		@Bean
		LockProvider other() {
			return (lock) -> Optional.empty();
		}

	}

	static class Blocking extends Providers {

		@Scheduled(fixedDelay = 20)
		@SchedulerLock(name = "invoices")
		@LockProviderToUse("table")
		@OnOneMember("blocking")
		void send() {
			LockAssert.assertLocked();
			this.events.add("ran");
		}

	}

	static class Reactive extends Providers {

		@Scheduled(fixedDelay = 20)
		@SchedulerLock(name = "invoices")
		@LockProviderToUse("table")
		@OnOneMember("reactive")
		Mono<Long> send() {
			return Mono.delay(Duration.ofMillis(20)).doOnNext((tick) -> this.events.add("ran"));
		}

	}

	static class Unlocked extends Providers {

		@Scheduled(fixedDelay = 20)
		@OnOneMember("unlocked")
		void send() {
			this.events.add("ran");
		}

	}

	static class Ambiguous extends Providers {

		@Scheduled(fixedDelay = 20)
		@SchedulerLock(name = "invoices")
		@OnOneMember("ambiguous")
		void send() {
			this.events.add("ran");
		}

	}

}
