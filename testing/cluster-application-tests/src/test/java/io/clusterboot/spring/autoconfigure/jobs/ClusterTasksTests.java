package io.clusterboot.spring.autoconfigure.jobs;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.jobs.ClusterJobs;
import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobStatus;
import io.clusterboot.internal.jobs.RunReport;
import io.clusterboot.internal.spring.ownership.QuorumCheck;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.internal.spring.ownership.TaskConfigurer;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.AheadOfTime;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterTasksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.GuardedApplication;
import io.clusterboot.spring.autoconfigure.ownership.Journal;
import io.clusterboot.testsupport.Patience;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint.ScheduledTasksDescriptor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link ClusterTasks} on one member. */
class ClusterTasksTests {

	private static final ConditionFactory AWAIT = await().pollInterval(Duration.ofMillis(10)).atMost(Patience.LIMIT);

	private static final Duration OFTEN = Duration.ofMillis(10);

	private static final String NEVER = "0 0 0 29 2 *";

	private static final String DISABLED = "clusterboot.enabled=false";

	private static final String[] KINDS = { "cron", "rate", "delay", "once", "periodic", "own" };

	private final ApplicationContextRunner withoutScheduling = new ApplicationContextRunner()
		.withBean(Journal.class, Journal::new)
		.withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
				TaskSchedulingAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
				ClusterTasksAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	private final ApplicationContextRunner application = this.withoutScheduling.withUserConfiguration(Scheduling.class);

	@Test
	@Tag("slow")
	@Tag("patient")
	void eachKindOfTaskRunsOnlyOnAMemberWithItsRole() {
		GuardedApplication.assertGuarded(with(this.application, ClusterTasksTests::scheduleEachKind), KINDS);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void worksWithLazyInitialization() {
		GuardedApplication.assertGuarded(with(this.application, ClusterTasksTests::scheduleEachKind)
			.withBean(LazyInitializationBeanFactoryPostProcessor.class), "delay");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void worksWithAProcessorOfTheApplication() {
		GuardedApplication.assertGuarded(with(this.withoutScheduling, ClusterTasksTests::scheduleEachKind)
			.withBean(ScheduledAnnotationBeanPostProcessor.class), "delay");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void withoutAClusterEachKindIsAnOrdinaryTask() {
		with(this.application, ClusterTasksTests::scheduleEachKind).withPropertyValues(DISABLED)
			.run((context) -> GuardedApplication.journal(context).awaitEntries(KINDS));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void actuatorShowsEachKind(boolean enabled) {
		with(this.application, ClusterTasksTests::scheduleEachKind).withPropertyValues("clusterboot.enabled=" + enabled)
			.run((context) -> {
				ScheduledTasksDescriptor tasks = new ScheduledTasksEndpoint(
						List.of(context.getBean(TaskConfigurer.class)))
					.scheduledTasks();
				assertThat(List.of(tasks.getCron(), tasks.getFixedRate(), tasks.getFixedDelay(), tasks.getCustom()))
					.map(List::size)
					.containsExactly(1, 1, 3, 1);
			});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void worksIfEventsAreAsynchronous(boolean enabled) {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.setTaskExecutor(new SimpleAsyncTaskExecutor());
		with(this.application, ClusterTasksTests::scheduleEachKind)
			.withBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster)
			.withPropertyValues("clusterboot.enabled=" + enabled, GuardedApplication.WITH_ROLE)
			.run((context) -> GuardedApplication.journal(context).awaitEntries(KINDS));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aContextThatWasPausedContinuesItsTasks() {
		with(this.application, ClusterTasksTests::scheduleEachKind).withPropertyValues(GuardedApplication.WITH_ROLE)
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				journal.awaitEntries("own", "once");
				context.pause();
				context.restart();
				journal.awaitMore("own");
				journal.awaitMore("delay");
				assertThat(journal.count("once")).isOne();
			});
	}

	@Test
	@Tag("long")
	void worksAheadOfTime(@TempDir Path directory) throws Exception {
		assertThat(AheadOfTime.run(TasksAotApplication.class, directory)).contains("Starting AOT-processed",
				"ran [owned]");
	}

	private static void scheduleEachKind(ScheduledTaskRegistrar registrar, Journal journal) {
		List<Task> tasks = List.of(new CronTask(() -> journal.add("cron"), "* * * * * *"),
				new FixedRateTask(() -> journal.add("rate"), OFTEN, Duration.ZERO), often(() -> journal.add("delay")),
				new OneTimeTask(() -> journal.add("once"), Duration.ZERO),
				new TriggerTask(() -> journal.add("periodic"), new PeriodicTrigger(OFTEN)),
				new TriggerTask(() -> journal.add("own"), (context) -> Instant.now().plus(OFTEN)));
		for (int i = 0; i < tasks.size(); i++) {
			ClusterTasks.onOneMember(KINDS[i]).role(GuardedApplication.ROLE).schedule(registrar, tasks.get(i));
		}
		ClusterTasks.onOneMember("any").schedule(registrar, often(() -> journal.add(GuardedApplication.OWNED)));
		registrar.addFixedDelayTask(() -> journal.add(GuardedApplication.LOCAL), OFTEN);
	}

	@Test
	void aTaskHasTheHistoryAndTheCommandsOfAJob() {
		with(this.application,
				(registrar, journal) -> ClusterTasks.onOneMember("invoices")
					.schedule(registrar, new CronTask(() -> journal.add(JobRun.current().job()),
							new CronTrigger(NEVER, ZoneId.of("Asia/Tokyo")))))
			.run((context) -> {
				awaitOwner(context, "invoices");
				assertThat(job(context, "invoices").schedule()).isEqualTo("cron " + NEVER + " (Asia/Tokyo)");
				execute(context, JobCommand.RUN, "invoices");
				AWAIT.untilAsserted(() -> assertThat(job(context, "invoices").runs()).extracting(RunReport::outcome)
					.containsExactly(RunReport.Outcome.SUCCEEDED));
				assertThat(GuardedApplication.journal(context).entries()).containsExactly("invoices");
				AWAIT.until(() -> job(context, "invoices").nextRun() != null);
				assertThat(new ScheduledTasksEndpoint(
						context.getBeanProvider(ScheduledTaskHolder.class).orderedStream().toList())
					.scheduledTasks()
					.getCron()).singleElement().satisfies((task) -> {
						assertThat(task).hasFieldOrPropertyWithValue("expression", NEVER);
						assertThat(task.getLastExecution().getStatus()).hasToString("SUCCESS");
						assertThat(task.getNextExecution().getTime()).isInTheFuture();
					});
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theOnlyMemberWithoutAWitnessRefusesAPause() {
		with(this.application, (registrar, journal) -> ClusterTasks.onOneMember("invoices")
			.schedule(registrar, often(() -> journal.add("run")))).run((context) -> {
				awaitOwner(context, "invoices");
				assertThat(context.getBean(ClusterJobs.class).execute(JobCommand.PAUSE, "invoices"))
					.failsWithin(Patience.LIMIT)
					.withThrowableThat()
					.withMessageContaining("this is the only member");
				GuardedApplication.journal(context).awaitMore("run");
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aSubclassOfATriggerIsAsked() {
		with(this.application, (registrar, journal) -> ClusterTasks.onOneMember("invoices")
			.schedule(registrar, new CronTask(() -> journal.add("run"), new CronTrigger(NEVER) {
				@Override
				public Instant nextExecution(TriggerContext context) {
					return Instant.now().plus(OFTEN);
				}
			}))).run((context) -> GuardedApplication.journal(context).awaitMore("run"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aRunIsInterruptedAfterItsLongestTime() {
		with(this.application,
				(registrar, journal) -> ClusterTasks.onOneMember("invoices")
					.maxRunTime(Duration.ofMillis(50))
					.schedule(registrar, new OneTimeTask(() -> {
						try {
							new CountDownLatch(1).await();
						}
						catch (InterruptedException ex) {
							journal.add("interrupted");
						}
					}, Duration.ZERO)))
			.run((context) -> GuardedApplication.journal(context).awaitEntries("interrupted"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void aTaskUsesTheSchedulerThatIsSetAfterIt(boolean enabled) {
		ScheduledExecutorService executor = Executors
			.newSingleThreadScheduledExecutor(new CustomizableThreadFactory("chosen-"));
		try {
			with(this.application, (registrar, journal) -> {
				ClusterTasks.onOneMember("invoices")
					.schedule(registrar, often(() -> journal.add(Thread.currentThread().getName())));
				registrar.setScheduler(executor);
			}).withPropertyValues("clusterboot.enabled=" + enabled).run((context) -> {
				GuardedApplication.journal(context).awaitMore("chosen-1");
				assertThat(GuardedApplication.journal(context).entries()).containsExactly("chosen-1");
			});
		}
		finally {
			executor.shutdownNow();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aTaskIsAddedAndReplacedAfterTheStart(boolean enabled) {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		ClusterTasks invoices = ClusterTasks.onOneMember("invoices");
		with(this.application, (registrar, journal) -> kept[0] = registrar)
			.withPropertyValues("clusterboot.enabled=" + enabled)
			.run((context) -> {
				Journal journal = GuardedApplication.journal(context);
				ScheduledTask first = invoices.schedule(kept[0], often(() -> journal.add("first")));
				journal.awaitEntries("first");
				first.cancel(false);
				ScheduledTask second = invoices.schedule(kept[0], often(() -> journal.add("second")));
				journal.awaitMore("second");
				int runs = journal.count("first");
				first.cancel(false);
				journal.awaitMore("second");
				assertThat(journal.count("first")).isEqualTo(runs);
				assertThat(context.getBean(TaskConfigurer.class).getScheduledTasks()).containsExactly(second);
			});
		assertThatIllegalStateException().isThrownBy(() -> invoices.schedule(kept[0], idle()))
			.withMessageContaining("not that of a running application");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aCancelledTaskLeavesItsNameToAnotherRole() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		ClusterTasks invoices = ClusterTasks.onOneMember("invoices");
		with(this.application, (registrar, journal) -> kept[0] = registrar).run((context) -> {
			invoices.role("other").schedule(kept[0], idle()).cancel(false);
			assertThat(context.getBean(Singletons.class).isEmpty()).isTrue();
			Journal journal = GuardedApplication.journal(context);
			invoices.schedule(kept[0], often(() -> journal.add("run")));
			journal.awaitEntries("run");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTaskThatReplacesItselfRemainsAJob() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		ClusterTasks invoices = ClusterTasks.onOneMember("invoices");
		with(this.application, (registrar, journal) -> kept[0] = registrar).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			CompletableFuture<ScheduledTask> first = new CompletableFuture<>();
			first.complete(invoices.schedule(kept[0], often(() -> {
				first.join().cancel(false);
				invoices.schedule(kept[0], often(() -> journal.add("second")));
			})));
			journal.awaitMore("second");
			awaitOwner(context, "invoices");
			execute(context, JobCommand.RESUME, "invoices");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTriggerThatIsScheduledAgainIsAskedAgain() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		ClusterTasks invoices = ClusterTasks.onOneMember("invoices");
		with(this.application, (registrar, journal) -> kept[0] = registrar).run((context) -> {
			for (int days : List.of(2, 1)) {
				Instant due = Instant.now().plus(Duration.ofDays(days)).truncatedTo(ChronoUnit.SECONDS);
				ScheduledTask task = invoices.schedule(kept[0], new TriggerTask(Thread::onSpinWait, (last) -> due));
				awaitOwner(context, "invoices");
				AWAIT.until(() -> due.equals(job(context, "invoices").nextRun()));
				task.cancel(false);
			}
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTriggerIsAskedWhileAnotherTaskOccupiesTheScheduler() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		CompletableFuture<Void> otherTask = new CompletableFuture<>();
		with(this.application, (registrar, journal) -> kept[0] = registrar).run((context) -> {
			Journal journal = GuardedApplication.journal(context);
			kept[0].scheduleOneTimeTask(new OneTimeTask(() -> {
				journal.add("occupied");
				otherTask.join();
			}, Duration.ZERO));
			try {
				journal.awaitEntries("occupied");
				ClusterTasks.onOneMember("invoices")
					.schedule(kept[0], new TriggerTask(() -> journal.add("run"), (last) -> {
						journal.add("asked");
						return (last.lastCompletion() == null) ? Instant.now().plus(OFTEN) : null;
					}));
				journal.awaitEntries("asked");
				assertThat(journal.count("run")).as("a run needs the scheduler").isZero();
			}
			finally {
				otherTask.complete(null);
			}
			journal.awaitEntries("run");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theDelayOfASingleRunThatIsScheduledAgainBeginsAnew() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		Duration delay = Duration.ofDays(1);
		with(this.application, (registrar, journal) -> kept[0] = registrar).run((context) -> {
			for (int i = 0; i < 2; i++) {
				// the checkpoint and Spring each round to milliseconds
				Instant earliest = Instant.now().plus(delay).minusMillis(2);
				ScheduledTask task = ClusterTasks.onOneMember("invoices")
					.schedule(kept[0], new OneTimeTask(Thread::onSpinWait, delay));
				AWAIT.until(() -> task.nextExecution() != null);
				assertThat(task.nextExecution()).isAfterOrEqualTo(earliest);
				task.cancel(false);
			}
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void inATestSliceEachKindIsAnOrdinaryTask() {
		try (ConfigurableApplicationContext slice = new SpringApplicationBuilder(Scheduling.class, Journal.class,
				Configurer.class)
			.web(WebApplicationType.NONE)
			.properties(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY + "=false")
			.initializers((context) -> context.getBeanFactory()
				.registerSingleton("tasks", new Tasks(ClusterTasksTests::scheduleEachKind)))
			.run()) {
			slice.getBean(Journal.class).awaitEntries("delay", "own");
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theTaskOfAParentWithoutTheClusterIsRefused() {
		ApplicationContextRunner outside = new ApplicationContextRunner().withBean(Journal.class)
			.withUserConfiguration(Scheduling.class)
			.withConfiguration(AutoConfigurations.of(ClusterTasksAutoConfiguration.class));
		withTask(outside, idle()).run((parent) -> assertRefused(this.application.withParent(parent),
				"The task 'invoices' would run on each member"));
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		with(outside, (registrar, journal) -> kept[0] = registrar).run((parent) -> this.application.withParent(parent)
			.run((child) -> assertThatIllegalStateException()
				.isThrownBy(() -> ClusterTasks.onOneMember("late").schedule(kept[0], idle()))
				.withMessageContaining("has no Ownership")));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void worksIfAProcessorOfTheApplicationIsTheLastToLearnOfTheStart() {
		Deque<Runnable> deliveries = new ConcurrentLinkedDeque<>();
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.setTaskExecutor(deliveries::push);
		with(this.withoutScheduling, ClusterTasksTests::scheduleEachKind)
			.withBean(ScheduledAnnotationBeanPostProcessor.class)
			.withBean("applicationEventMulticaster", SimpleApplicationEventMulticaster.class, () -> multicaster)
			.run((context) -> {
				multicaster.setTaskExecutor(Runnable::run);
				deliveries.forEach(Runnable::run);
				GuardedApplication.journal(context).awaitEntries(GuardedApplication.OWNED);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTaskThatCouldNotBeScheduledLeavesItsNameFree() {
		ScheduledTaskRegistrar[] kept = new ScheduledTaskRegistrar[1];
		ClusterTasks invoices = ClusterTasks.onOneMember("invoices");
		SchedulingAwareRunnable misplaced = mock();
		given(misplaced.getQualifier()).willReturn("missingScheduler");
		with(this.application, (registrar, journal) -> kept[0] = registrar).run((context) -> {
			assertThatRuntimeException().isThrownBy(() -> invoices.schedule(kept[0], often(misplaced)))
				.withMessageContaining("missingScheduler");
			Journal journal = GuardedApplication.journal(context);
			invoices.schedule(kept[0], often(() -> journal.add("run")));
			journal.awaitEntries("run");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aNameIsRefusedIfATaskOrAnAnnotationHasIt() {
		assertRefused(with(this.application, (registrar, journal) -> {
			ClusterTasks.onOneMember("invoices").schedule(registrar, idle());
			ClusterTasks.onOneMember("invoices").schedule(registrar, idle());
		}), "The task 'invoices' has the name of another task");
		assertRefused(withTask(this.application.withBean(Invoices.class), idle()), "or of an @OnOneMember");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void badOptionsAndTasksAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> ClusterTasks.onOneMember(" "));
		assertThatIllegalArgumentException().isThrownBy(() -> ClusterTasks.onOneMember("x".repeat(256)));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> ClusterTasks.onOneMember("invoices").maxRunTime(Duration.ZERO))
			.withMessageContaining("'invoices'");
		assertRefused(withTask(this.application, new IntervalTask(Thread::onSpinWait, OFTEN)), "Use a CronTask");
		assertRefused(withTask(this.application, new FixedRateTask(Thread::onSpinWait, Duration.ZERO, OFTEN)),
				"The task 'invoices' has the interval PT0S");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTaskThatCannotBeGuardedIsRefused() {
		assertRefused(withTask(this.application, idle()).withPropertyValues("clusterboot.messaging.enabled=false"),
				"has no Ownership");
		assertRefused(
				with(this.application,
						(registrar, journal) -> ClusterTasks.onOneMember("invoices")
							.schedule(new ScheduledTaskRegistrar(), idle())),
				"The task 'invoices' would run on each member");
		ApplicationContextRunner child = new ApplicationContextRunner().withUserConfiguration(Scheduling.class)
			.withConfiguration(AutoConfigurations.of(ClusterTasksAutoConfiguration.class));
		this.application.run((parent) -> assertRefused(withTask(child, idle()).withParent(parent), "has no Ownership"));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Tag("slow")
	@Tag("patient")
	void aTaskCountsForTheWarningsOfTheStart(CapturedOutput output) {
		withTask(this.application, idle()).withBean(EarlyCheck.class)
			.run((context) -> assertThat(output.getAll().lines())
				.filteredOn((line) -> line.contains("depend on one seed"))
				.singleElement()
				.asString()
				.contains("WARN"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aConfigurerWithoutSuchTasksKeepsWhatItHad() {
		with(this.application, (registrar, journal) -> registrar.addFixedDelayTask(() -> journal.add("run"), OFTEN))
			.withPropertyValues("clusterboot.messaging.enabled=false")
			.run((context) -> {
				GuardedApplication.journal(context).awaitMore("run");
				assertThat(context.getBean(ScheduledTaskHolder.class))
					.isInstanceOf(ScheduledAnnotationBeanPostProcessor.class);
				assertThat(context.getBean(SchedulingConfigurer.class)).isInstanceOf(Configurer.class);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theConfigurerOfObservationsAddsNoBean() {
		this.application
			.withConfiguration(AutoConfigurations.of(ObservationAutoConfiguration.class,
					ScheduledTasksObservationAutoConfiguration.class))
			.run((context) -> assertThat(context).hasBean("observabilitySchedulingConfigurer")
				.doesNotHaveBean(TaskConfigurer.class));
	}

	private static void assertRefused(ApplicationContextRunner runner, String message) {
		runner.run((context) -> assertThat(context).getFailure().hasMessageContaining(message));
	}

	private static void awaitOwner(ApplicationContext context, String name) {
		AWAIT.until(() -> context.getBean(ClusterJobs.class).job(name).map(JobStatus::owner).isPresent());
	}

	private static JobStatus job(ApplicationContext context, String name) {
		return context.getBean(ClusterJobs.class).job(name).orElseThrow();
	}

	private static void execute(ApplicationContext context, JobCommand command, String name) {
		assertThat(context.getBean(ClusterJobs.class).execute(command, name)).succeedsWithin(Patience.LIMIT);
	}

	private static Task often(Runnable work) {
		return new FixedDelayTask(work, OFTEN, Duration.ZERO);
	}

	private static Task idle() {
		return new CronTask(Thread::onSpinWait, NEVER);
	}

	private static ApplicationContextRunner withTask(ApplicationContextRunner runner, Task task) {
		return with(runner, (registrar, journal) -> ClusterTasks.onOneMember("invoices").schedule(registrar, task));
	}

	private static ApplicationContextRunner with(ApplicationContextRunner runner,
			BiConsumer<ScheduledTaskRegistrar, Journal> tasks) {
		return runner.withBean(Tasks.class, () -> new Tasks(tasks)).withBean(Configurer.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Scheduling {

	}

	record Tasks(BiConsumer<ScheduledTaskRegistrar, Journal> action) {
	}

	record Configurer(Tasks tasks, Journal journal) implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			this.tasks.action().accept(registrar, this.journal);
		}

	}

	/** Only the check has the seed node, so that the node contacts no other machine. */
	record EarlyCheck(Singletons singletons,
			ConfigurableListableBeanFactory beans) implements SmartInitializingSingleton {

		@Override
		public void afterSingletonsInstantiated() {
			new QuorumCheck(ClusterSettings.builder().seedNodes(List.of(NodeAddress.parse("seed:1"))).build(),
					this.singletons, this.beans)
				.run();
		}

	}

	static class Invoices {

		@Scheduled(cron = NEVER)
		@OnOneMember("invoices")
		void send() {
		}

	}

}
