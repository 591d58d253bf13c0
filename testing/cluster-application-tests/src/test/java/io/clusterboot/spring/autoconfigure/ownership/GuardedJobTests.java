package io.clusterboot.spring.autoconfigure.ownership;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.CountDownLatch;

import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.CustomScopeConfigurer;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AliasFor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link OnOneMember} guards a job, however it is declared and scheduled.
 */
@Tag("slow")
class GuardedJobTests {

	private static final String ROLE = GuardedApplication.ROLE;

	private static final String[] DECLARED = { "final", "interface", "superclass", "composed", "beanMethod", "product",
			"prototype", "scoped", "early", "mono" };

	private final ApplicationContextRunner declarations = GuardedApplication.runner(Declarations.class);

	@Test
	void guardsEachKindOfDeclaration() {
		GuardedApplication.assertGuarded(this.declarations, DECLARED);
	}

	@Test
	void guardsJobsIfAllBeansAreLazy() {
		GuardedApplication.assertGuarded(
				GuardedApplication.runner(Final.class, FromInterface.class, Composed.class)
					.withInitializer((context) -> context
						.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())),
				"final", "interface", "composed");
	}

	@Test
	void guardsALazyBeanFromItsFirstUse() {
		ApplicationContextRunner runner = GuardedApplication.runner(Late.class);
		runner.run((context) -> {
			context.getBean(Late.class);
			GuardedApplication.assertIdle(context, "late");
		});
		runner.withPropertyValues(GuardedApplication.WITH_ROLE).run((context) -> {
			GuardedApplication.assertIdle(context, "late");
			context.getBean(Late.class);
			GuardedApplication.journal(context).awaitEntries("late");
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void runsTheAdviceOfAProxy(boolean subclass) {
		GuardedApplication.assertGuarded(GuardedApplication.runner(Advice.class)
			.withBean("job", FromInterface.class)
			.withBean(BeanNameAutoProxyCreator.class, () -> {
				BeanNameAutoProxyCreator creator = new BeanNameAutoProxyCreator();
				creator.setBeanNames("job");
				creator.setInterceptorNames("advice");
				creator.setProxyTargetClass(subclass);
				return creator;
			}), "interface", "advised work");
	}

	@ParameterizedTest
	@ValueSource(ints = { Ordered.HIGHEST_PRECEDENCE, Ordered.LOWEST_PRECEDENCE })
	void usesTheSchedulerOfAConfigurerThatWrapsTasks(int order) {
		GuardedApplication.assertGuarded(
				GuardedApplication.runner(ThreadReporter.class).withBean(Library.class, () -> new Library(order)),
				"default on library");
	}

	@Test
	void usesTheSchedulerThatAJobNames() {
		GuardedApplication.assertGuarded(GuardedApplication.runner(Schedulers.class, ThreadReporter.class),
				"named on special", "default on usual");
	}

	@Test
	void aDirectCallIsAnOrdinaryCall() {
		GuardedApplication.runner(Final.class).run((context) -> {
			context.getBean(Final.class).work();
			assertThat(GuardedApplication.journal(context).count("final")).isOne();
			assertThat(GuardedApplication.journal(context).count("with a JobRun")).isZero();
		});
	}

	@Test
	void actuatorListsAJobOnEachMember() {
		GuardedApplication.runner(Final.class).run((context) -> {
			ScheduledTasksEndpoint endpoint = new ScheduledTasksEndpoint(
					context.getBeansOfType(ScheduledTaskHolder.class).values());
			assertThat(endpoint.scheduledTasks().getFixedDelay()).map((task) -> task.getRunnable().getTarget())
				.contains(Final.class.getName() + ".work", GuardedApplication.class.getName() + ".local");
		});
	}

	@Test
	void aCancelledJobKeepsItsKeyUntilTheRunHasEnded() {
		GuardedApplication.runner(Blocking.class, Releases.class).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitEntries("entered");
			for (ScheduledTask task : context.getBean(ScheduledTaskHolder.class).getScheduledTasks()) {
				if (task.toString().endsWith(".block")) {
					task.cancel(false);
				}
			}
			GuardedApplication.assertIdle(context, "released blocking");
			context.getBean(Blocking.class).end.countDown();
			journal.awaitEntries("released blocking");
			assertThat(journal.count("entered")).isOne();
		});
	}

	@Test
	void aJobInTheRefreshScopeContinuesInItsNewBean() {
		ApplicationContextRunner runner = GuardedApplication.runner(Refreshable.class)
			.withConfiguration(AutoConfigurations.of(RefreshAutoConfiguration.class));
		runner.run((context) -> {
			context.getBean(RefreshScope.class).refreshAll();
			GuardedApplication.assertIdle(context, "bean 1", "bean 2");
		});
		runner.withPropertyValues(GuardedApplication.WITH_ROLE).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			journal.awaitEntries("bean 1");
			context.getBean(RefreshScope.class).refreshAll();
			journal.awaitEntries("bean 2");
			int runs = journal.count("bean 1");
			journal.awaitMore("bean 2");
			assertThat(journal.count("bean 1")).isEqualTo(runs);
		});
	}

	@Configuration(proxyBeanMethods = false)
	@Import({ Final.class, FromInterface.class, Subclass.class, Composed.class, Reactive.class })
	static class Declarations {

		@Bean
		@OnOneMember(value = "beanMethod", role = ROLE)
		Plain beanMethod(Journal journal) {
			return new Plain(journal, "beanMethod");
		}

		@Bean
		FactoryBean<Annotated> product(Journal journal) {
			return new FactoryBean<>() {

				@Override
				public Annotated getObject() {
					return new Annotated(journal, "product");
				}

				@Override
				public Class<?> getObjectType() {
					return Annotated.class;
				}

			};
		}

		@Bean
		@Scope("prototype")
		Annotated prototype(Journal journal) {
			return new Annotated(journal, "prototype");
		}

		@Bean
		static CustomScopeConfigurer scopes() {
			CustomScopeConfigurer scopes = new CustomScopeConfigurer();
			scopes.addScope("thread", new SimpleThreadScope());
			return scopes;
		}

		@Bean
		@Scope(value = "thread", proxyMode = ScopedProxyMode.TARGET_CLASS)
		Annotated scoped(Journal journal) {
			return new Annotated(journal, "scoped");
		}

		/** Spring creates these beans only when they are used. */
		@Bean
		String user(@Qualifier("product") Annotated product, @Qualifier("prototype") Annotated prototype,
				@Qualifier("scoped") Annotated scoped) {
			return product.name() + prototype.name() + scoped.name();
		}

		@Bean
		static Annotated early(Journal journal) {
			return new Annotated(journal, "early");
		}

		@Bean
		static BeanPostProcessor needsABean(@Qualifier("early") Annotated early) {
			return new BeanPostProcessor() {
			};
		}

	}

	static class Plain {

		private final Journal journal;

		private final String name;

		Plain(Journal journal, String name) {
			this.journal = journal;
			this.name = name;
		}

		String name() {
			return this.name;
		}

		@Scheduled(fixedDelay = 10)
		void work() {
			this.journal.add(this.name);
		}

	}

	@OnOneMember(value = "annotated", role = ROLE)
	static class Annotated extends Plain {

		Annotated(Journal journal, String name) {
			super(journal, name);
		}

	}

	static class Subclass extends Annotated {

		Subclass(Journal journal) {
			super(journal, "superclass");
		}

	}

	@Lazy
	static class Late extends Annotated {

		Late(Journal journal) {
			super(journal, "late");
		}

	}

	@Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
	static class Refreshable extends Annotated {

		Refreshable(Journal journal) {
			super(journal, "bean " + (journal.count("created") + 1));
			journal.add("created");
		}

	}

	record Final(Journal journal) {

		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "final", role = ROLE)
		void work() {
			this.journal.add("final");
			JobRun.find().ifPresent((run) -> this.journal.add("with a JobRun"));
		}

	}

	interface Work {

		@OnOneMember(value = "from-interface", role = ROLE)
		void work();

	}

	static class FromInterface implements Work {

		private final Journal journal;

		FromInterface(Journal journal) {
			this.journal = journal;
		}

		@Override
		@Scheduled(fixedDelay = 10)
		public void work() {
			this.journal.add("interface");
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@Scheduled(fixedDelay = 10)
	@OnOneMember("frequent")
	@interface Frequent {

		@AliasFor(annotation = OnOneMember.class, attribute = "role")
		String on();

	}

	record Composed(Journal journal) {

		@Frequent(on = ROLE)
		void work() {
			this.journal.add("composed");
		}

	}

	record Reactive(Journal journal) {

		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "reactive", role = ROLE)
		Mono<Void> work() {
			this.journal.add("mono");
			return Mono.empty();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Advice {

		@Bean
		MethodInterceptor advice(Journal journal) {
			return (invocation) -> {
				journal.add("advised " + invocation.getMethod().getName());
				return invocation.proceed();
			};
		}

	}

	record ThreadReporter(Journal journal) {

		@Scheduled(fixedDelay = 10)
		@OnOneMember(value = "default-scheduler", role = ROLE)
		void unnamed() {
			report("default");
		}

		@Scheduled(fixedDelay = 10, scheduler = "special")
		@OnOneMember(value = "special-scheduler", role = ROLE)
		void named() {
			report("named");
		}

		private void report(String job) {
			this.journal.add(job + " on " + Thread.currentThread().getName().replaceAll("-\\d+", ""));
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Schedulers {

		@Bean
		ThreadPoolTaskScheduler taskScheduler() {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setThreadNamePrefix("usual-");
			return scheduler;
		}

		@Bean
		ThreadPoolTaskScheduler special() {
			return new ThreadPoolTaskScheduler();
		}

	}

	static class Library implements SchedulingConfigurer, Ordered, DisposableBean {

		private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();

		private final int order;

		Library(int order) {
			this.order = order;
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			this.scheduler.setThreadNamePrefix("library-");
			this.scheduler.setTaskDecorator((task) -> () -> task.run());
			this.scheduler.initialize();
			registrar.setScheduler(this.scheduler);
		}

		@Override
		public int getOrder() {
			return this.order;
		}

		@Override
		public void destroy() {
			this.scheduler.destroy();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Blocking {

		private final CountDownLatch end = new CountDownLatch(1);

		private final Journal journal;

		Blocking(Journal journal) {
			this.journal = journal;
		}

		@Bean
		static ThreadPoolTaskScheduler taskScheduler() {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setPoolSize(2);
			return scheduler;
		}

		@Scheduled(fixedDelay = 10)
		@OnOneMember("blocking")
		void block() throws InterruptedException {
			this.journal.add("entered");
			this.end.await();
		}

	}

}
