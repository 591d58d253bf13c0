package com.example.contract.start;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.AheadOfTime;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.GuardedApplication;
import io.clusterboot.spring.autoconfigure.ownership.Journal;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportAutoConfiguration;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for jobs in an application of which no bean definition reveals any. */
class HiddenJobsContractTests {

	private static final String ROLE = GuardedApplication.ROLE;

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withBean(Journal.class, Journal::new)
		.withUserConfiguration(Application.class)
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	@Test
	@Tag("slow")
	@Tag("patient")
	void guardsAndListsThem() {
		ApplicationContextRunner runner = this.application.withUserConfiguration(Declarations.class);
		GuardedApplication.assertGuarded(runner, "singleton", "product", "prototype");
		runner.run((context) -> {
			assertThat(context.getBean(ScheduledTaskHolder.class))
				.isInstanceOf(ScheduledAnnotationBeanPostProcessor.class);
			assertThat(new ScheduledTasksEndpoint(
					context.getBeanProvider(ScheduledTaskHolder.class).orderedStream().toList())
				.scheduledTasks()
				.getFixedDelay()).map((task) -> task.getRunnable().getTarget())
				.contains(Job.class.getName() + ".run", Mixed.class.getName() + ".local");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void guardsALazyBeanFromItsFirstUseUntilItIsDestroyed() {
		ApplicationContextRunner runner = this.application.withUserConfiguration(Declarations.class);
		runner.run((context) -> {
			context.getBean("late");
			GuardedApplication.assertIdle(context, "late");
		});
		runner.withPropertyValues(GuardedApplication.WITH_ROLE).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			Object late = context.getBean("late");
			journal.awaitEntries("late");
			context.getBeanFactory().destroyBean(late);
			journal.awaitMore("singleton");
			int runs = journal.count("late");
			journal.awaitMore("singleton");
			assertThat(journal.count("late")).isEqualTo(runs);
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void guardsTheProductOfAnAnnotatedFactory() {
		GuardedApplication.assertGuarded(this.application.withUserConfiguration(PollerFactory.class, PollerUser.class),
				"poller");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void guardsAJobThatTheApplicationHandsToTheProcessor() {
		this.application.withUserConfiguration(Restarter.class).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			context.getBean(Restarter.class).processor.getObject()
				.postProcessAfterInitialization(new Job(journal, "handed"), "handed");
			GuardedApplication.assertIdle(context, "handed");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void guardsAJobThatIsHandedToAFetchedProcessor() {
		this.application.run((context) -> {
			context.getBean(ScheduledAnnotationBeanPostProcessor.class)
				.postProcessAfterInitialization(new Job(GuardedApplication.journal(context), "handed"), "handed");
			GuardedApplication.assertIdle(context, "handed");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aFetchedProcessorCancelsAJob() {
		this.application.withUserConfiguration(Declarations.class)
			.withPropertyValues(GuardedApplication.WITH_ROLE)
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				Object late = context.getBean("late");
				journal.awaitEntries("late");
				context.getBean(ScheduledAnnotationBeanPostProcessor.class).postProcessBeforeDestruction(late, "late");
				journal.awaitMore("singleton");
				int runs = journal.count("late");
				journal.awaitMore("singleton");
				assertThat(journal.count("late")).isEqualTo(runs);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aFetchedProcessorSchedulesAPlainObject() {
		this.application.run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			context.getBean(ScheduledAnnotationBeanPostProcessor.class)
				.postProcessAfterInitialization(new Poller(journal), "poller");
			journal.awaitEntries("poller");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aChildContextIsRefusedIfItHidesAJob() {
		this.application.run((parent) -> new ApplicationContextRunner().withParent(parent)
			.withUserConfiguration(Declarations.class, Scheduling.class)
			.run((child) -> assertThat(child).getFailure().hasStackTraceContaining("OnOneMember")));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aLaterSiblingContextIsRefusedWhileTheClusterRuns() {
		new ApplicationContextRunner().withBean(Journal.class, Journal::new).run((parent) -> {
			ApplicationContextRunner sibling = new ApplicationContextRunner().withParent(parent)
				.withUserConfiguration(Declarations.class, Scheduling.class);
			this.application.withParent(parent)
				.run((member) -> sibling
					.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("OnOneMember")));
			sibling.run((context) -> assertThat(context).hasNotFailed());
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void usesTheSchedulerOfAConfigurerAndAsksItOnce() {
		this.application.withUserConfiguration(Configurer.class).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitEntries("local on chosen-1", "owned on chosen-1");
			assertThat(journal.count("configured")).isOne();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void runsTheAdviceOfAProxyAndKeepsAListener() {
		this.application.withBean(BeanNameAutoProxyCreator.class, () -> {
			BeanNameAutoProxyCreator creator = new BeanNameAutoProxyCreator();
			creator.setBeanNames("mixed");
			creator.setInterceptorNames("advice");
			creator.setProxyTargetClass(true);
			return creator;
		}).withUserConfiguration(Advice.class).run((context) -> {
			context.publishEvent(new ContextStartedEvent(context.getSourceApplicationContext()));
			GuardedApplication.journal(context).awaitEntries("advised owned", "advised local", "event");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theReportNamesOnlyTheUnguardedMethods() {
		this.application.withBean(Plain.class)

			.withPropertyValues("clusterboot.replica-report.strict=true")
			.run((context) -> assertThat(Pattern.compile("job:[\\w.$]+\\w")
				.matcher(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()).getMessage())
				.results()
				.map(MatchResult::group)
				.distinct()).containsExactlyInAnyOrder("job:" + Mixed.class.getName() + ".local",
						"job:" + Plain.class.getName() + ".work"));
	}

	@Test
	@Tag("slow")
	void guardsThemAheadOfTime(@TempDir Path directory) throws Exception {
		assertThat(AheadOfTime.run(HiddenJobsAotApplication.class, directory)).contains("Starting AOT-processed",
				"The member ran [owned]");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@ImportAutoConfiguration({ LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterCacheAutoConfiguration.class, ReplicaReportAutoConfiguration.class })
	static class Application {

		@Bean
		Object mixed(Journal journal) {
			return new Mixed(journal);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Declarations {

		@Bean
		Runnable singleton(Journal journal) {
			return new Job(journal, "singleton");
		}

		@Bean
		@Lazy
		Runnable late(Journal journal) {
			return new Late(journal);
		}

		@Bean
		@Scope("prototype")
		Runnable prototype(Journal journal) {
			return new Job(journal, "prototype");
		}

		@Bean
		FactoryBean<Runnable> product(Journal journal) {
			return new FactoryBean<>() {

				@Override
				public Runnable getObject() {
					return new Job(journal, "product");
				}

				@Override
				public Class<?> getObjectType() {
					return Runnable.class;
				}

			};
		}

		@Bean
		List<Runnable> user(@Qualifier("product") Runnable product, @Qualifier("prototype") Runnable prototype) {
			return List.of(product, prototype);
		}

	}

	record Job(Journal journal, String name) implements Runnable {

		@Override
		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "job", role = ROLE)
		public void run() {
			this.journal.add(this.name);
		}

	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Restarter {

		private final ObjectProvider<ScheduledAnnotationBeanPostProcessor> processor;

		Restarter(ObjectProvider<ScheduledAnnotationBeanPostProcessor> processor) {
			this.processor = processor;
		}

	}

	@OnOneMember(value = "poller-factory", role = ROLE)
	static class PollerFactory implements FactoryBean<Poller>, SmartLifecycle {

		private final Journal journal;

		private volatile boolean running;

		PollerFactory(Journal journal) {
			this.journal = journal;
		}

		@Override
		public Poller getObject() {
			return new Poller(this.journal);
		}

		@Override
		public Class<?> getObjectType() {
			return Poller.class;
		}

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

	record PollerUser(Poller poller) {
	}

	record Poller(Journal journal) {

		@Scheduled(fixedDelay = 10)
		void poll() {
			this.journal.add("poller");
		}

	}

	record Late(Journal journal) implements Runnable {

		@Override
		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "late", role = ROLE)
		public void run() {
			this.journal.add("late");
		}

	}

	static class Mixed implements ApplicationListener<ContextStartedEvent> {

		private final Journal journal;

		Mixed(Journal journal) {
			this.journal = journal;
		}

		@Scheduled(fixedDelay = 10)
		public void local() {
			add(GuardedApplication.LOCAL);
		}

		@Scheduled(fixedDelay = 10)
		@OnOneMember("owned")
		public void owned() {
			add(GuardedApplication.OWNED);
		}

		private void add(String entry) {
			this.journal.add(entry);
			this.journal.add(entry + " on " + Thread.currentThread().getName());
		}

		@Override
		public void onApplicationEvent(ContextStartedEvent event) {
			this.journal.add("event");
		}

	}

	static class Plain {

		@Scheduled(fixedDelay = 60_000)
		void work() {
		}

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		void disabled() {
		}

	}

	static class Configurer implements SchedulingConfigurer, DisposableBean {

		private final ScheduledExecutorService executor = Executors
			.newSingleThreadScheduledExecutor(new CustomizableThreadFactory("chosen-"));

		private final Journal journal;

		Configurer(Journal journal) {
			this.journal = journal;
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			this.journal.add("configured");
			registrar.setScheduler(this.executor);
		}

		@Override
		public void destroy() {
			this.executor.shutdownNow();
		}

	}

	static class Advice {

		@Bean
		MethodInterceptor advice(Journal journal) {
			return (call) -> {
				journal.add("advised " + call.getMethod().getName());
				return call.proceed();
			};
		}

	}

}
