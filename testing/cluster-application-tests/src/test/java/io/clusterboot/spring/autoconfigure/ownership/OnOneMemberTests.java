package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.KeyOwner;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.ownership.OwnershipGrantedEvent;
import io.clusterboot.ownership.OwnershipRevokedEvent;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpoint;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.metrics.ClusterOwnershipMetricsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;

/**
 * Tests for {@link OnOneMember} and {@link ClusterLocks} in two applications.
 */
class OnOneMemberTests {

	/** The members that ran the job, by the second at which it was due. */
	private static final Map<Long, List<String>> SECONDS = new ConcurrentSkipListMap<>();

	private static final List<String> STEPS = new CopyOnWriteArrayList<>();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
				TaskSchedulingAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	@Test
	@Tag("slow")
	void aScheduledMethodRunsOnOneMemberWithoutAGapWhileMembersLeave() {
		SECONDS.clear();
		int[] ports = IntStream.generate(TestSocketUtils::findAvailableTcpPort).distinct().limit(2).sorted().toArray();
		ApplicationContextRunner replica = this.contextRunner.withUserConfiguration(Jobs.class)
			.withPropertyValues("clusterboot.seed-nodes=127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1]);
		replica.withPropertyValues("member=first", "clusterboot.port=" + ports[0]).run((first) -> {
			await().atMost(Duration.ofSeconds(30)).until(() -> !SECONDS.isEmpty());
			replica.withPropertyValues("member=second", "clusterboot.port=" + ports[1]).run((second) -> {
				awaitMembers(second, 2);
				// some seconds pass, so that the new member takes part and votes
				int runs = SECONDS.size();
				await().until(() -> SECONDS.size() >= runs + 4);
				first.close();
				await().atMost(Duration.ofSeconds(30)).until(() -> ranOn("second") >= 2);
			});
		});
		List<Long> seconds = List.copyOf(SECONDS.keySet());
		assertThat(SECONDS.values()).allSatisfy((members) -> assertThat(members).hasSize(1));
		assertThat(seconds.get(seconds.size() - 1) - seconds.get(0)).as("no gap in %s", SECONDS)
			.isEqualTo(seconds.size() - 1);
	}

	private static long ranOn(String member) {
		return SECONDS.values().stream().filter((members) -> members.contains(member)).count();
	}

	@Test
	void aLifecycleBeanStartsOnOneMember() {
		STEPS.clear();
		this.contextRunner.withUserConfiguration(Importer.class).withPropertyValues("member=first").run((first) -> {
			await().until(() -> STEPS.contains("first started"));
			this.contextRunner.withUserConfiguration(Importer.class)
				.withPropertyValues("member=second", seed(first))
				.run((second) -> {
					awaitMembers(second, 2);
					assertThat(second.getBean(Importer.class).isRunning()).isFalse();
					first.close();
					await().until(() -> second.getBean(Importer.class).isRunning());
				});
		});
		assertThat(STEPS).containsExactly("first started", "first stopped", "second started", "second stopped");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMemberWithoutTheRoleDoesNotTakePart() {
		STEPS.clear();
		this.contextRunner.withUserConfiguration(WorkerOnly.class).run((first) -> {
			this.contextRunner.withUserConfiguration(WorkerOnly.class)
				.withPropertyValues(seed(first), "clusterboot.roles=worker")
				.run((second) -> await().until(() -> second.getBean(WorkerOnly.class).isRunning()));
			assertThat(first.getBean(WorkerOnly.class).isRunning()).isFalse();
		});
	}

	@Test
	void publishesEvents() {
		STEPS.clear();
		this.contextRunner.withUserConfiguration(Importer.class, Events.class)
			.withPropertyValues("member=first")
			.run((context) -> await().until(() -> STEPS.contains("first started")));
		assertThat(STEPS).containsExactly("granted", "first started", "first stopped", "revoked");
	}

	@Test
	void aListenerCanEndAClaim() {
		this.contextRunner.run((context) -> {
			CompletableFuture<KeyClaim> claim = new CompletableFuture<>();
			context.addApplicationListener((event) -> {
				if (event instanceof PayloadApplicationEvent<?> wrapper
						&& wrapper.getPayload() instanceof OwnershipGrantedEvent) {
					claim.join().close();
				}
			});
			KeyOwner owner = mock();
			claim.complete(context.getBean(Ownership.class).claim("report", owner));
			then(owner).should(timeout(Patience.MILLIS)).onRevoked(claim.join());
		});
	}

	@Test
	void anApplicationUsesALock() {
		this.contextRunner.run((first) -> {
			await().until(() -> first.getBean(Cluster.class).isLeader());
			this.contextRunner.withPropertyValues(seed(first)).run((second) -> {
				awaitMembers(second, 2);
				try (ClusterLock lock = first.getBean(ClusterLocks.class).tryAcquire("a", Patience.LIMIT)) {
					assertThat(lock).isNotNull();
					assertThat(second.getBean(ClusterLocks.class).tryAcquire("a", Duration.ZERO)).isNull();
				}
			});
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theEndpointAndTheMetersShowWhoOwnsWhat() {
		ApplicationContextRunner runner = this.contextRunner.withUserConfiguration(Importer.class)
			.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
					ClusterEndpointAutoConfiguration.class, ClusterOwnershipMetricsAutoConfiguration.class))
			.withBean(SimpleMeterRegistry.class)
			.withPropertyValues("member=any", "management.endpoints.web.exposure.include=cluster",
					"management.endpoint.cluster.access=UNRESTRICTED");
		runner.run((first) -> {
			await().until(() -> first.getBean(Importer.class).isRunning());
			runner.withPropertyValues(seed(first)).run((second) -> {
				awaitMembers(second, 2);
				ClusterEndpoint endpoint = second.getBean(ClusterEndpoint.class);
				String address = second.getBean(Cluster.class).self().address().toString();
				assertThat(endpoint.cluster().singletons()).singleElement().satisfies((singleton) -> {
					assertThat(singleton.name()).isEqualTo("importer");
					assertThat(singleton.owner()).isNotEqualTo(address);
				});
				MeterRegistry registry = second.getBean(MeterRegistry.class);
				assertThat(registry.get("clusterboot.singletons").gauge().value()).isZero();
				// refused until the claim of the new member has reached the leader
				await().ignoreException(InvalidEndpointRequestException.class)
					.untilAsserted(() -> endpoint.command("move", "importer", address));
				await().until(() -> second.getBean(Importer.class).isRunning());
				assertThat(registry.get("clusterboot.singletons").gauge().value()).isOne();
				try (ClusterLock lock = second.getBean(ClusterLocks.class).tryAcquire("a", Patience.LIMIT)) {
					assertThat(lock).isNotNull();
					assertThat(registry.get("clusterboot.locks.held").gauge().value()).isOne();
					assertThat(endpoint.cluster().locks()).singleElement()
						.satisfies((held) -> assertThat(held.owner()).isEqualTo(address));
				}
			});
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void runsDoNotOverlapWithASchedulerThatStartsAThreadForEachRun() {
		this.contextRunner.withUserConfiguration(SlowJob.class).run((context) -> {
			SlowJob job = context.getBean(SlowJob.class);
			await().until(() -> job.runs.get() >= 5);
			assertThat(job.overlaps).hasValue(0);
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aJobThatDoesNotEndIsInterruptedWhenTheApplicationStops() {
		AtomicReference<EndlessJob> job = new AtomicReference<>();
		this.contextRunner.withUserConfiguration(EndlessJob.class)
			.withPropertyValues("clusterboot.leave-timeout=300ms", "clusterboot.shutdown-work-timeout=300ms")
			.run((context) -> {
				job.set(context.getBean(EndlessJob.class));
				await().until(() -> job.get().started);
			});
		await().until(() -> job.get().interrupted);
	}

	@ParameterizedTest
	@ValueSource(classes = { NotScheduled.class, WithoutWork.class, Asynchronous.class, AsynchronousClass.class,
			OnFactoryMethod.class })
	void anAnnotationThatCannotWorkIsAnError(Class<?> bean) {
		this.contextRunner.withUserConfiguration(bean)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("@OnOneMember")
				.hasMessageContaining(bean.getName()));
	}

	@Test
	void withoutTheClusterScheduledMethodsAndBeansRunAsUsual() {
		STEPS.clear();
		this.contextRunner.withUserConfiguration(Importer.class)
			.withPropertyValues("clusterboot.enabled=false", "member=alone")
			.run((context) -> assertThat(context.getBean(Importer.class).isRunning()).isTrue());
	}

	private static String seed(AssertableApplicationContext context) {
		await().until(() -> context.getBean(Cluster.class).state().clusterId() != null);
		return "clusterboot.seed-nodes=" + context.getBean(Cluster.class).self().address();
	}

	private static void awaitMembers(AssertableApplicationContext context, int count) {
		await().until(() -> context.getBean(Cluster.class).state().members().size() == count);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Jobs {

		@Value("${member}")
		private String member;

		@Scheduled(cron = "* * * * * *")
		@OnOneMember("jobs")
		void run() {
			SECONDS
				.computeIfAbsent(JobRun.current().dueTime().getEpochSecond(), (second) -> new CopyOnWriteArrayList<>())
				.add(this.member);
		}

	}

	@OnOneMember("importer")
	static class Importer implements SmartLifecycle {

		@Value("${member}")
		private String member;

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
			STEPS.add(this.member + " started");
		}

		@Override
		public void stop() {
			this.running = false;
			STEPS.add(this.member + " stopped");
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	@OnOneMember(value = "worker-only", role = "worker")
	static class WorkerOnly implements SmartLifecycle {

		private volatile boolean running;

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Events {

		@Bean
		Object listener() {
			return new Object() {

				@EventListener
				void on(OwnershipGrantedEvent event) {
					STEPS.add("granted");
				}

				@EventListener
				void on(OwnershipRevokedEvent event) {
					STEPS.add("revoked");
				}

			};
		}

	}

	static class NotScheduled {

		@OnOneMember("not-scheduled")
		void run() {
		}

	}

	@OnOneMember("without-work")
	static class WithoutWork {

	}

	@Async
	static class AsynchronousClass {

		@OnOneMember("asynchronous-class")
		@Scheduled(fixedDelay = 1000)
		void run() {
		}

	}

	static class Asynchronous {

		@Async
		@OnOneMember("asynchronous")
		@Scheduled(fixedDelay = 1000)
		void run() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class SlowJob {

		private final AtomicInteger present = new AtomicInteger();

		private final AtomicInteger overlaps = new AtomicInteger();

		private final AtomicInteger runs = new AtomicInteger();

		@Bean
		static TaskScheduler taskScheduler() {
			return new SimpleAsyncTaskScheduler();
		}

		@Scheduled(fixedDelay = 1)
		@OnOneMember("slow-job")
		void run() throws InterruptedException {
			if (this.present.incrementAndGet() > 1) {
				this.overlaps.incrementAndGet();
			}
			Thread.sleep(30);
			this.present.decrementAndGet();
			this.runs.incrementAndGet();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class EndlessJob {

		private volatile boolean started;

		private volatile boolean interrupted;

		@Scheduled(fixedDelay = 1)
		@OnOneMember("endless-job")
		void run() {
			this.started = true;
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				this.interrupted = true;
			}
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OnFactoryMethod {

		@Bean
		@OnOneMember("text")
		String text() {
			return "text";
		}

	}

}
