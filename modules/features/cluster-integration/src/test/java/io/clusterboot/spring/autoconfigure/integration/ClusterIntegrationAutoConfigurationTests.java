package io.clusterboot.spring.autoconfigure.integration;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.annotation.InboundChannelAdapter;
import org.springframework.integration.annotation.Poller;
import org.springframework.integration.annotation.Role;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ClusterIntegrationAutoConfiguration}.
 */
class ClusterIntegrationAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
				ClusterIntegrationAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	@Test
	void lockRegistryUsesTheLocksOfTheCluster() {
		this.contextRunner.run((first) -> {
			await().until(() -> first.getBean(Cluster.class).isLeader());
			this.contextRunner
				.withPropertyValues("clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address())
				.run((second) -> {
					await().until(() -> second.getBean(Cluster.class).state().leader() != null);
					Lock lock = first.getBean(LockRegistry.class).obtain("file-1");
					lock.lock();
					lock.lock();
					lock.unlock();
					Lock same = second.getBean(LockRegistry.class).obtain("file-1");
					assertThat(same.tryLock()).isFalse();
					assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(same::unlock);
					lock.unlock();
					assertThat(same.tryLock(Patience.SECONDS, TimeUnit.SECONDS)).isTrue();
					assertThat(CompletableFuture.supplyAsync(lock::tryLock).get(Patience.SECONDS, TimeUnit.SECONDS))
						.isFalse();
					same.unlock();
				});
		});
	}

	@Test
	void lockFailsAfterTheMemberHasLeft() {
		this.contextRunner.run((context) -> {
			Lock lock = context.getBean(LockRegistry.class).obtain("file-1");
			context.close();
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(lock::lock);
		});
	}

	@Test
	void aRoleIsRevokedIfItFailsToStart() {
		CompletableFuture<OnRevokedEvent> revoked = new CompletableFuture<>();
		this.contextRunner.withUserConfiguration(Polling.class)
			.withInitializer((context) -> context.addApplicationListener((event) -> {
				if (event instanceof OnGrantedEvent) {
					throw new IllegalStateException("expected in this test");
				}
				if (event instanceof OnRevokedEvent revocation) {
					revoked.complete(revocation);
				}
			}))
			.run((context) -> assertThat(revoked.get(Patience.SECONDS, TimeUnit.SECONDS).getRole())
				.isEqualTo("importer"));
	}

	@Test
	void backsOffIfTheApplicationHasARegistry() {
		this.contextRunner.withBean(DefaultLockRegistry.class)
			.run((context) -> assertThat(context).getBean(LockRegistry.class).isInstanceOf(DefaultLockRegistry.class));
	}

	@Test
	void endpointsOfARoleRunOnOneMember() {
		this.contextRunner.withUserConfiguration(Polling.class).run((first) -> {
			SmartLifecycleRoleController one = first.getBean(SmartLifecycleRoleController.class);
			await().until(() -> one.allEndpointsRunning("importer"));
			assertThat(NodeServices.of(first.getBean(Cluster.class)).offers().own().offers().of(Offer.Kind.JOB))
				.as("the names that other applications compare")
				.map(Offer::name)
				.containsExactly("role:importer");
			this.contextRunner.withUserConfiguration(Polling.class)
				.withPropertyValues("clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address())
				.run((second) -> {
					await().until(() -> second.getBean(Cluster.class).state().leader() != null);
					SmartLifecycleRoleController other = second.getBean(SmartLifecycleRoleController.class);
					assertThat(other.noEndpointsRunning("importer")).isTrue();
					first.close();
					await().until(() -> other.allEndpointsRunning("importer"));
				});
		});
	}

	@Test
	@Tag("slow")
	void aPausedContextHandsItsRolesOverAfterTheRunningPollAndTakesPartAgain() {
		handOverAndReturn(ConfigurableApplicationContext::pause, ConfigurableApplicationContext::restart);
	}

	@Test
	@Tag("slow")
	void aStoppedContextHandsItsRolesOverAfterTheRunningPollAndTakesPartAgain() {
		handOverAndReturn(ConfigurableApplicationContext::stop, ConfigurableApplicationContext::start);
	}

	private void handOverAndReturn(Consumer<ConfigurableApplicationContext> stop,
			Consumer<ConfigurableApplicationContext> start) {
		SlowFiles.polling.set(0);
		SlowFiles.overlapped.set(false);
		ApplicationContextRunner runner = this.contextRunner.withUserConfiguration(SlowFiles.class);
		runner.run((first) -> {
			await().until(() -> first.getBean(SlowFiles.class).polls.get() > 0);
			runner.withPropertyValues("clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address())
				.run((second) -> {
					await().until(() -> second.getBean(Cluster.class).state().leader() != null);
					assertThat(second.getBean(SlowFiles.class).polls).hasValue(0);
					first.pause();
					await().until(() -> second.getBean(SlowFiles.class).polls.get() > 0);
					first.restart();
					assertThat(first.getBean(SmartLifecycleRoleController.class).noEndpointsRunning("importer"))
						.isTrue();
					stop.accept(second);
					awaitNextPoll(first);
					start.accept(second);
					first.pause();
					awaitNextPoll(second);
				});
		});
		assertThat(SlowFiles.overlapped).isFalse();
	}

	private static void awaitNextPoll(ConfigurableApplicationContext context) {
		AtomicInteger polls = context.getBean(SlowFiles.class).polls;
		int before = polls.get();
		await().atMost(Patience.LIMIT).until(() -> polls.get() > before);
	}

	/** Is nearly always in a poll that ignores interruptions. */
	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class SlowFiles {

		static final AtomicInteger polling = new AtomicInteger();

		static final AtomicBoolean overlapped = new AtomicBoolean();

		final AtomicInteger polls = new AtomicInteger();

		@InboundChannelAdapter(channel = "nullChannel", poller = @Poller(fixedDelay = "1"))
		@Role("importer")
		String next() {
			this.polls.incrementAndGet();
			if (polling.incrementAndGet() > 1) {
				overlapped.set(true);
			}
			String file = new CompletableFuture<String>().completeOnTimeout("file", 700, TimeUnit.MILLISECONDS).join();
			polling.decrementAndGet();
			return file;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableIntegration
	static class Polling {

		@Bean
		Files files() {
			return new Files();
		}

	}

	static class Files {

		@InboundChannelAdapter(channel = "incoming", autoStartup = "false", poller = @Poller(fixedDelay = "100"))
		@Role("importer")
		String next() {
			return "file";
		}

		@ServiceActivator(inputChannel = "incoming")
		void handle(String file) {
			// the endpoint only has to run
		}

	}

}
