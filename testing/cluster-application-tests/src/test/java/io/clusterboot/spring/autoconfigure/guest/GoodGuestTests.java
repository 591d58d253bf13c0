package io.clusterboot.spring.autoconfigure.guest;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.spring.usage.ClusterUse;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterRouterFactory;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.ClusterTopics;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDataMap;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.TriggerBuilder;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** Tests what an application may expect of any library on its class path. */
@Tag("slow")
class GoodGuestTests {

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0", "clusterboot.bucket4j.enabled=true",
				"management.endpoints.web.exposure.include=*");

	@ParameterizedTest
	@ValueSource(classes = { Cluster.class, ClusterLocks.class, Ownership.class, ClusterTopics.class, Messenger.class,
			ClusterTemplate.class, ClusterEntities.class, ClusterRouterFactory.class, LockRegistry.class,
			LockProvider.class })
	void eachPublicBeanCanBeMocked(Class<?> type) {
		Object mock = mock(type);
		// As @MockitoBean does, after all conditions have been evaluated
		BeanFactoryPostProcessor override = (beans) -> {
			String name = beans.getBeanNamesForType(type, true, false)[0];
			((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
			((BeanDefinitionRegistry) beans).registerBeanDefinition(name, new RootBeanDefinition(type));
			beans.registerSingleton(name, mock);
		};
		this.application.withBean(BeanFactoryPostProcessor.class, () -> override)
			.withUserConfiguration(Listener.class)
			.run((context) -> {
				assertThat(context).hasNotFailed().getBean(type).isSameAs(mock);
				context.publishEvent(new Imported());
				assertThat(context.getBean(Listener.class).events).hasValue(1);
			});
	}

	@Test
	void lazyClientIsCreatedOnAThreadOfAWebServer() {
		this.application.withUserConfiguration(Client.class)
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> {
				FutureTask<Quotes> request = new FutureTask<>(() -> context.getBean(Quotes.class));
				Thread thread = new Thread(request);
				thread.setContextClassLoader(new URLClassLoader(new URL[0], getClass().getClassLoader()));
				thread.start();
				assertThat(request).succeedsWithin(Patience.LIMIT);
			});
	}

	@Test
	@Tag("long")
	void onlyAnApplicationThatTheClusterCanCallHasAReasonToRun() {
		assertReason(this.application, null);
		assertReason(this.application.withPropertyValues("clusterboot.seed-nodes=127.0.0.1:1"), null);
		assertReason(this.application.withPropertyValues("clusterboot.roles=worker"), "has a role");
		assertReason(this.application.withUserConfiguration(Handler.class), "listens");
		assertReason(this.application.withUserConfiguration(Reminders.class), "has jobs");
		assertReason(this.application.withBean("importer", Importer.class), null);
	}

	@Test
	@Tag("long")
	void aLibraryJobOrAPlainListenerIsAReasonToRunButAClientIsNot() {
		assertReason(this.application.withUserConfiguration(Client.class).withBean("ticker", Ticker.class), null);
		assertReason(this.application.withBean("throttle", Throttle.class), null);
		assertReason(this.application.withUserConfiguration(ShedLocked.class), "has jobs");
		assertReason(this.application.withBean(PlainWatcher.class), "listens");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void taskThatAnEntityStartsAtTheShutdownCanFinish(boolean member) {
		FutureTask<Void> saving = new FutureTask<>(() -> CompletableFuture.runAsync(() -> {
		}, CompletableFuture.delayedExecutor(1500, TimeUnit.MILLISECONDS)).get());
		this.application.withPropertyValues("clusterboot.enabled=" + member)
			.withBean("saving", FutureTask.class, () -> saving)
			.withBean(ThreadPoolTaskExecutor.class)
			.withUserConfiguration(Draft.class)
			.run((context) -> context.getBean(ClusterEntities.class).get(Runnable.class, "a").run());
		assertThat(saving).succeedsWithin(Patience.LIMIT);
	}

	private static ClusterUse useOf(ConfigurableApplicationContext context) {
		return new ClusterUse(context.getBeanFactory(), context.getBean(Cluster.class),
				context.getBean(ClusterSettings.class));
	}

	private static void assertReason(ApplicationContextRunner application, String expected) {
		application.run((context) -> assertThat(useOf(context).reasonToRun().orElse("none"))
			.contains(Objects.requireNonNullElse(expected, "none")));
	}

	@ParameterizedTest
	@CsvSource({ "false, false, 500", "true, false, 500", "true, true, 6000" })
	void workForWhichSpringWaitsCanStillLockAndPublish(boolean quartz, boolean declared, long millis) {
		CompletableFuture<Void> closing = new CompletableFuture<>();
		CompletableFuture<Void> began = new CompletableFuture<>();
		this.application.withBean(Importer.class)
			.withUserConfiguration(Listener.class, Workers.class)
			.withPropertyValues("spring.quartz.wait-for-jobs-to-complete-on-shutdown=" + declared)
			.withBean(Signal.class, () -> new Signal(closing))
			.run((context) -> {
				ClusterLocks locks = context.getBean(ClusterLocks.class);
				locks.acquire("ready", Patience.LIMIT).close();
				FutureTask<Void> work = new FutureTask<>(() -> {
					began.complete(null);
					// For longer than the node takes to end its locks and topics
					closing.thenRunAsync(() -> {
					}, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS)).join();
					try (ClusterLock lock = locks.acquire("import", Patience.LIMIT)) {
						context.publishEvent(new Imported());
						return null;
					}
				});
				if (quartz) {
					context.getBean(Scheduler.class)
						.scheduleJob(JobBuilder.newJob(Work.class)
							.usingJobData(new JobDataMap(Map.of("work", work)))
							.build(), TriggerBuilder.newTrigger().startNow().build());
				}
				else {
					context.getBean("pool", Executor.class).execute(work);
				}
				assertThat(began).succeedsWithin(Patience.LIMIT);
				context.close();
				assertThat(work).succeedsWithin(Patience.LIMIT);
			});
	}

	/** It has no package, in which the events of the other tests would be found. */
	@EnableAutoConfiguration
	@AutoConfigurationPackage(basePackages = "com.example.none")
	static class Application {

	}

	@ClusterWide
	record Imported() {
	}

	static class Listener {

		final AtomicInteger events = new AtomicInteger();

		@EventListener
		void on(Imported event) {
			this.events.incrementAndGet();
		}

	}

	static class Handler {

		@ClusterListener("quotes")
		void on(String symbol) {
		}

	}

	@EnableScheduling
	static class Reminders {

		@Scheduled(fixedDelay = 60_000)
		@OnOneMember("reminders")
		void send() {
		}

	}

	record Importer(ClusterLocks locks) {
	}

	record Ticker(Quotes quotes) {
	}

	record Throttle(ProxyManager<String> buckets) {
	}

	@EnableSchedulerLock(defaultLockAtMostFor = "1m")
	static class ShedLocked {

	}

	static class PlainWatcher implements ApplicationListener<PayloadApplicationEvent<MemberUpEvent>> {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<MemberUpEvent> event) {
		}

	}

	@ClusterEntity(Runnable.class)
	static class Draft implements Runnable, EntityLifecycle {

		private final ThreadPoolTaskExecutor pool;

		private final FutureTask<?> saving;

		Draft(ThreadPoolTaskExecutor pool, FutureTask<?> saving) {
			this.pool = pool;
			this.saving = saving;
		}

		@Override
		public void run() {
		}

		@Override
		public void passivate() {
			this.pool.execute(this.saving);
		}

	}

	@ClusterExchange
	interface Quotes {

		String quote(String symbol);

	}

	@ImportClusterServices(Quotes.class)
	static class Client {

	}

	static class Workers {

		@Bean
		ThreadPoolTaskExecutor pool() {
			ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
			pool.setWaitForTasksToCompleteOnShutdown(true);
			pool.setAwaitTerminationSeconds(20);
			return pool;
		}

		@Bean
		SchedulerFactoryBean quartz() {
			SchedulerFactoryBean quartz = new SchedulerFactoryBean();
			quartz.setWaitForJobsToCompleteOnShutdown(true);
			return quartz;
		}

	}

	public static class Work implements Job {

		@Override
		public void execute(JobExecutionContext context) {
			((Runnable) context.getMergedJobDataMap().get("work")).run();
		}

	}

	record Signal(CompletableFuture<Void> closing) {

		@EventListener
		void on(ContextClosedEvent event) {
			this.closing.complete(null);
		}

	}

}
