package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.compatibility.SpringInternal;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.events.ClusterEventsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.integration.ClusterIntegrationAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterTasksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.event.EventListener;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.MessageChannels;
import org.springframework.integration.dsl.Pollers;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a {@link SpringInternal} that is missing affects only its own feature.
 */
@Tag("long")
@ExtendWith(PatchedSpring.class)
@SuppressWarnings({ "UnusedMethod", "UnusedVariable" }) // Spring finds the methods
class PatchedSpringTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final AutoConfigurations CLUSTER = AutoConfigurations.of(SslAutoConfiguration.class,
			ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
			ClusterOwnershipAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
			ClusterEventsAutoConfiguration.class, ClusterCacheAutoConfiguration.class,
			ClusterIntegrationAutoConfiguration.class, ClusterTasksAutoConfiguration.class);

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(CLUSTER)
		.withPropertyValues("clusterboot.port=0", "clusterboot.shutdown-delay=0s");

	private final ApplicationContextRunner caching = this.runner.withUserConfiguration(Caching.class)
		.withPropertyValues("clusterboot.cache.names=prices");

	@Test
	void thePatchRemovesEachInternal() {
		assertThat(SpringInternal.values())
			.allSatisfy((internal) -> assertThatIllegalStateException().isThrownBy(internal::require));
	}

	@Test
	void anApplicationWithoutTheseFeaturesWorksAndDoesNotWarn() {
		Warnings warnings = new Warnings();
		this.caching.withUserConfiguration(Unaffected.class, WithoutRoles.class).run((context) -> {
			Unaffected application = context.getBean(Unaffected.class);
			context.publishEvent("local");
			assertThat(application.text).isCompletedWithValue("local");
			assertThat(application.event).succeedsWithin(TIMEOUT);
			assertThat(application.job).succeedsWithin(TIMEOUT);
			prices(context).put("a", 1);
			prices(context).evict("a");
			assertThat(prices(context).get("a")).isNull();
			assertThat(warnings.lines).isEmpty();
		});
		// the scheduler of the job is read at the stop
		assertThat(warnings.lines).allMatch((line) -> line.contains("The wait for running work at a stop"));
	}

	@Test
	void suchAnApplicationIsProcessedAheadOfTime() throws ReflectiveOperationException {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.register(Unaffected.class);
			context.register(AutoConfigurations.getClasses(CLUSTER));
			assertThat(new ApplicationContextAotGenerator().processAheadOfTime(context, GenerationContexts.create()))
				.isNotNull();
		}
	}

	@Test
	void aClusterWideEventFailsTheStart() {
		assertStartFails(ChangeListener.class, "A @ClusterWide event needs", "getTaskExecutor()");
	}

	@Test
	void aClusterWideEventThatTheStartHasNotFoundFailsItsPublisher() {
		this.runner
			.run((context) -> assertThatIllegalStateException().isThrownBy(() -> context.publishEvent(new Changed("a")))
				.withMessageStartingWith("A @ClusterWide event needs"));
	}

	@Test
	void aLifecycleOnOneMemberFailsTheStartAndDoesNotRun() {
		assertStartFails(Importer.class, "@OnOneMember on a Lifecycle bean needs", "getLifecycleBeans()");
		assertThat(Importer.STARTS).hasValue(0);
	}

	@Test
	void aNamedCronTaskFailsTheStart() {
		assertStartFails(NightlyTask.class, "A cron task of ClusterTasks needs", "CronTrigger.zoneId");
	}

	@Test
	void aPollerWithARoleFailsTheStartAndDoesNotPoll() {
		assertStartFails(Poller.class, "A poller with a role needs", "adviceChain");
		assertThat(Poller.POLLS).hasValue(0);
	}

	@Test
	void aSubscriberWithARoleFailsTheStart() {
		assertStartFails(Subscriber.class, "A subscriber with a role needs", "AbstractExecutorChannel.executor");
	}

	@Test
	void aKeyWithSeveralParametersClearsTheCacheOfOtherMembers() {
		Warnings warnings = new Warnings();
		SimpleKey key = new SimpleKey("a", 1);
		this.caching.run((writer) -> this.caching
			.withPropertyValues("clusterboot.seed-nodes=" + writer.getBean(Cluster.class).self().address())
			.run((reader) -> {
				assertThat(reader.getBean(DefaultClusterTopics.class).ready()).succeedsWithin(TIMEOUT);
				await().atMost(TIMEOUT).until(() -> prices(reader).putIfAbsent(key, 1) != null);
				prices(writer).evict(key);
				await().atMost(TIMEOUT).until(() -> prices(reader).get(key) == null);
			}));
		assertThat(warnings.lines).singleElement().asString().contains("several parameters", "SimpleKey.params");
	}

	private void assertStartFails(Class<?> bean, String feature, String member) {
		this.runner.withUserConfiguration(bean)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(feature)
				.hasStackTraceContaining(member + ", which is missing in Spring Boot " + SpringBootVersion.getVersion())
				.hasStackTraceContaining("Update Cluster Boot"));
	}

	private static Cache prices(ApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	/** Collects the warnings of internals from its creation on. */
	private static final class Warnings extends AppenderBase<ILoggingEvent> {

		private final List<String> lines = new CopyOnWriteArrayList<>();

		Warnings() {
			start();
			((Logger) LoggerFactory.getLogger(Loggers.MEMBERSHIP.getName())).addAppender(this);
		}

		@Override
		protected void append(ILoggingEvent event) {
			if (event.getFormattedMessage().startsWith("Using a safe substitute")) {
				this.lines.add(event.getFormattedMessage());
			}
		}

	}

	@EnableScheduling
	static class NightlyTask implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ClusterTasks.onOneMember("nightly").schedule(registrar, new CronTask(() -> {
			}, "0 0 3 * * *"));
		}

	}

	@EnableIntegration
	static class WithoutRoles {

	}

	@EnableScheduling
	static class Unaffected {

		final CompletableFuture<String> text = new CompletableFuture<>();

		final CompletableFuture<ClusterEvent> event = new CompletableFuture<>();

		final CompletableFuture<Void> job = new CompletableFuture<>();

		@EventListener
		void onText(String text) {
			this.text.complete(text);
		}

		@EventListener
		void onEvent(ClusterEvent event) {
			this.event.complete(event);
		}

		@OnOneMember("report")
		@Scheduled(fixedDelay = 100)
		void report() {
			this.job.complete(null);
		}

	}

	@EnableCaching
	static class Caching {

		@Bean
		ConcurrentMapCacheManager cacheManager() {
			return new ConcurrentMapCacheManager("prices");
		}

	}

	@ClusterWide
	record Changed(String id) {
	}

	static class ChangeListener {

		@EventListener
		void on(Changed event) {
		}

	}

	@OnOneMember("importer")
	static class Importer implements SmartLifecycle {

		static final AtomicInteger STARTS = new AtomicInteger();

		@Override
		public void start() {
			STARTS.incrementAndGet();
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	@EnableIntegration
	static class Poller {

		static final AtomicInteger POLLS = new AtomicInteger();

		@Bean
		IntegrationFlow polls() {
			return IntegrationFlow
				.fromSupplier(POLLS::incrementAndGet, (source) -> source.poller(Pollers.fixedDelay(10)).role("import"))
				.nullChannel();
		}

	}

	@EnableIntegration
	static class Subscriber {

		@Bean
		IntegrationFlow subscription() {
			return IntegrationFlow.from(MessageChannels.publishSubscribe()).handle((message) -> {
			}, (consumer) -> consumer.role("import")).get();
		}

	}

}
