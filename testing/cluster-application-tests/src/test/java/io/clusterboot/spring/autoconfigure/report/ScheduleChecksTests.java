package io.clusterboot.spring.autoconfigure.report;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.OnEachMember;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterTasksAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.CronScheduleBuilder;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.TriggerBuilder;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.security.concurrent.DelegatingSecurityContextRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StopWatch;

import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.CLUSTER;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.openIds;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.remedy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

/**
 * Tests what the replica report says about the tasks of configurers, about Quartz, and
 * about work that belongs on each member.
 */
@Tag("slow")
@Tag("patient")
class ScheduleChecksTests {

	private static final String NEVER = "0 0 2 29 2 *";

	private static final Duration YEAR = Duration.ofDays(365);

	private static final String STRICT = "clusterboot.replica-report.strict=true";

	private static final String TASK = "task:" + ScheduleChecksTests.class.getName();

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(CLUSTER)
		.withPropertyValues("clusterboot.port=0");

	/** A job replaces Spring's processor, so each case runs with and without one. */
	private ApplicationContextRunner configuring(boolean job, SchedulingConfigurer configurer) {
		ApplicationContextRunner runner = this.runner.withBean(Buffer.class)
			.withBean(SchedulingConfigurer.class, () -> configurer);
		return job ? runner.withBean(Invoices.class) : runner;
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void namesEachKindOfTaskByTheClassThatHasItsCode(boolean job) {
		configuring(job, (tasks) -> {
			tasks.addCronTask(Thread::yield, NEVER);
			tasks.addFixedRateTask(new DelegatingSecurityContextRunnable(new Mails()), YEAR);
			tasks.addFixedDelayTask(new Export("north"), YEAR);
			tasks.addTriggerTask(new ScheduledMethodRunnable(new Mails(), ClassUtils.getMethod(Mails.class, "run")),
					(context) -> Instant.now().plus(YEAR));
			tasks.addOneTimeTask(new Migration(), YEAR);
		}).run((context) -> {
			assertThat(openIds(context)).containsExactlyInAnyOrder(TASK, TASK + "$Mails", "task:Export",
					TASK + "$Mails.run", TASK + "$Migration");
			assertThat(remedy(context, TASK)).contains("ClusterTasks.onOneMember", "flushes a local buffer",
					"`@OnEachMember`");
			assertThat(remedy(context, "task:Export")).endsWith("accept it");
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void strictReportFailsBeforeAnythingIsScheduled(boolean job) {
		TaskScheduler scheduler = mock(TaskScheduler.class, CALLS_REAL_METHODS);
		AtomicInteger calls = new AtomicInteger();
		ApplicationContextRunner strict = configuring(job, (tasks) -> {
			calls.incrementAndGet();
			tasks.setScheduler(scheduler);
			tasks.addFixedRateTask(new Mails(), YEAR);
		}).withPropertyValues(STRICT);
		strict.run((context) -> assertThat(context).getFailure()
			.isInstanceOf(InvalidSettingException.class)
			.hasMessageContainingAll("clusterboot.replica-report.accepted", TASK + "$Mails"));
		verifyNoInteractions(scheduler);
		assertThat(calls).hasValue(1);
		strict.withPropertyValues("clusterboot.replica-report.accepted=task:*")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void strictReportPassesTasksThatAreMarkedDisabledOrOfSpring(boolean job) {
		configuring(job, (tasks) -> {
			new LocalFiles().configureTasks(tasks);
			tasks.addCronTask(new Mails(), Scheduled.CRON_DISABLED);
			tasks.addCronTask(
					new ScheduledMethodRunnable(new StopWatch(), ClassUtils.getMethod(StopWatch.class, "stop")), NEVER);
		}).withPropertyValues(STRICT).run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void taskThatFollowsTheAdviceIsNoItem(boolean job) {
		CronTask task = new CronTask(new Mails(), NEVER);
		configuring(job, (registrar) -> ClusterTasks.onOneMember("name").schedule(registrar, task))
			.withConfiguration(AutoConfigurations.of(ClusterTasksAutoConfiguration.class))
			.withPropertyValues(STRICT)
			.run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void scheduledMethodOfAnEntityIsNoItem(boolean job) {
		CountDownLatch runs = new CountDownLatch(1);
		configuring(job, new LocalFiles()).withBean(Partition.class)
			.withBean("ids", EntityIds.class, () -> EntityIds.range(1))
			.withBean(CountDownLatch.class, () -> runs)
			.withInitializer(PatientDefaults::applyTo)
			.withConfiguration(AutoConfigurations.of(ClusterEntitiesAutoConfiguration.class))
			.run((context) -> {
				assertThat(runs.await(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
				assertThat(openIds(context)).isEmpty();
			});
	}

	@Test
	void anotherItemThatAppearsLateDoesNotFailTheStart() {
		ConcurrentMapCacheManager caches = new ConcurrentMapCacheManager();
		configuring(false, (tasks) -> {
			caches.getCache("prices");
			new LocalFiles().configureTasks(tasks);
		}).withBean(ConcurrentMapCacheManager.class, () -> caches)
			.withPropertyValues(STRICT)
			.run((context) -> assertThat(openIds(context)).containsExactly("cache:prices"));
	}

	@Test
	void adviceForAJobSaysWhenNotToFollowIt() {
		this.runner.withBean(Buffer.class).withBean(Positions.class).withBean(Reminders.class).run((context) -> {
			String id = "job:" + Reminders.class.getName() + ".send";
			assertThat(openIds(context)).containsExactly(id);
			assertThat(remedy(context, id)).containsSubsequence("`@OnOneMember(\"send\")`", "Do not", "local buffer",
					"local files", "local cache", "`@OnEachMember`");
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { BothOnAMethod.class, OneOnTheClass.class, EachOnTheClass.class, BothOnABean.class })
	void bothAnnotationsFailTheStart(Class<?> type) {
		this.runner.withBean(Buffer.class)
			.withBean(type)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("@OnOneMember on " + type.getName())
				.hasStackTraceContaining("contradicts @OnEachMember"));
	}

	@Test
	void strictReportFailsForTriggersOfQuartzInMemory() {
		ApplicationContextRunner strict = quartz(ScheduleChecksTests::addTrigger);
		strict.run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining("quartz:nightly. Quartz is not clustered"));
		strict.withPropertyValues("clusterboot.replica-report.accepted=quartz:*")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void quartzIsNoItemUntilItRunsAndHasATrigger() {
		quartz((factory) -> factory.setStartupDelay(0)).run((context) -> {
			assertThat(openIds(context)).isEmpty();
			context.getBean(Scheduler.class)
				.scheduleJob(JobBuilder.newJob(Import.class).build(),
						TriggerBuilder.newTrigger().withSchedule(leapDay()).build());
			assertThat(openIds(context)).containsExactly("quartz:nightly");
		});
		quartz((factory) -> {
			addTrigger(factory);
			factory.setAutoStartup(false);
		}).run((context) -> {
			assertThat(openIds(context)).isEmpty();
			context.getBean(Scheduler.class).start();
			assertThat(openIds(context)).containsExactly("quartz:nightly");
		});
	}

	@Test
	void mockOfASchedulerIsNoItem() {
		this.runner.withBean(Scheduler.class, () -> mock(Scheduler.class))
			.run((context) -> assertThat(openIds(context)).isEmpty());
	}

	@Test
	void quartzOnOneMemberIsNoItem() {
		this.runner.withBean(OwnedQuartz.class)
			.withPropertyValues(STRICT)
			.run((context) -> assertThat(openIds(context)).isEmpty());
	}

	private ApplicationContextRunner quartz(Consumer<SchedulerFactoryBean> customizer) {
		return this.runner.withPropertyValues(STRICT).withBean("nightly", SchedulerFactoryBean.class, () -> {
			SchedulerFactoryBean factory = new SchedulerFactoryBean();
			customizer.accept(factory);
			return factory;
		});
	}

	static void addTrigger(SchedulerFactoryBean factory) {
		JobDetail job = JobBuilder.newJob(Import.class).withIdentity("import").storeDurably().build();
		factory.setJobDetails(job);
		factory.setTriggers(
				TriggerBuilder.newTrigger().withIdentity("import").forJob(job).withSchedule(leapDay()).build());
	}

	private static CronScheduleBuilder leapDay() {
		return CronScheduleBuilder.cronSchedule("0 0 2 29 2 ?");
	}

	@EnableScheduling
	static class Buffer {

		@OnEachMember
		@Scheduled(cron = NEVER)
		@Scheduled(initialDelayString = "365d")
		@Scheduled(initialDelayString = "365d", fixedRateString = "1d")
		void cleanUp() {
		}

	}

	static class Positions {

		@OnEachMember
		@Scheduled(fixedDelayString = "10s")
		void flush() {
		}

	}

	static class Invoices {

		@OnOneMember("invoices")
		@Scheduled(cron = NEVER)
		void send() {
		}

	}

	@ClusterEntity(ids = "ids")
	static class Partition {

		private final CountDownLatch runs;

		Partition(CountDownLatch runs) {
			this.runs = runs;
		}

		@Scheduled(fixedDelay = 10)
		void drain() {
			this.runs.countDown();
		}

	}

	static class Reminders {

		@Scheduled(cron = NEVER)
		void send() {
		}

	}

	@OnEachMember
	static class LocalFiles implements SchedulingConfigurer, Runnable {

		@Override
		public void configureTasks(ScheduledTaskRegistrar tasks) {
			tasks.addCronTask(this, NEVER);
			tasks.addCronTask(Thread::yield, NEVER);
			tasks.addCronTask(new Mails() {
			}, NEVER);
		}

		@Override
		public void run() {
		}

	}

	static class Mails implements Runnable {

		@Override
		public void run() {
		}

	}

	static class Migration extends Mails {

	}

	record Export(String tenant) implements Runnable {

		@Override
		public void run() {
		}

	}

	static class BothOnAMethod {

		@OnOneMember("both-on-a-method")
		@OnEachMember
		@Scheduled(cron = NEVER)
		void run() {
		}

	}

	@OnOneMember("one-on-the-class")
	static class OneOnTheClass {

		@OnEachMember
		@Scheduled(cron = NEVER)
		void run() {
		}

	}

	@OnEachMember
	static class EachOnTheClass extends Invoices {

	}

	@OnOneMember("both-on-a-bean")
	@OnEachMember
	static class BothOnABean implements Lifecycle {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	static class OwnedQuartz {

		@Bean
		@OnOneMember("nightly")
		SchedulerFactoryBean nightly() {
			SchedulerFactoryBean factory = new SchedulerFactoryBean();
			addTrigger(factory);
			return factory;
		}

	}

	public static class Import implements Job {

		@Override
		public void execute(JobExecutionContext context) {
		}

	}

}
