package com.example.contract.locks;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

import com.example.contract.Members;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.spring.ClusterTasks;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocalAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocksAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;

/** With {@code clusterboot.enabled=false}, locks and jobs work within the application. */
@ExtendWith(OutputCaptureExtension.class)
class DisabledClusterContractTests {

	private static final String DISABLED = "clusterboot.enabled=false";

	private static final String WARNING = "[ownership.local-locks]";

	@RegisterExtension
	final Members members = new Members();

	@Test
	void locksAreExclusiveReentrantAndFairAndWarnAtTheFirstUse(CapturedOutput output) throws InterruptedException {
		ConfigurableApplicationContext application = this.members
			.start((beans) -> beans.register(Requiring.class, WithProvider.class), DISABLED);
		ClusterLocks locks = application.getBean(Requiring.class).locks();
		assertThat(output).doesNotContain(WARNING);
		ClusterLock first = locks.acquire("a", Duration.ZERO);
		locks.acquire("a", Duration.ZERO).close();
		assertRefused(locks.acquireAsync("a", Duration.ZERO), LockNotAcquiredException.Reason.HELD);
		CompletableFuture<AsyncClusterLock> second = locks.acquireAsync("a", Patience.LIMIT);
		CompletableFuture<AsyncClusterLock> third = locks.acquireAsync("a", Patience.LIMIT);
		first.close();
		try (ClusterLock next = second.join()) {
			assertThat(next.token()).isGreaterThan(first.token());
			application.close();
			assertRefused(third, LockNotAcquiredException.Reason.STOPPED);
		}
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTransactionKeepsItsLock() {
		ClusterLocks locks = this.members.start(Object.class, DISABLED).getBean(ClusterLocks.class);
		new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
			.executeWithoutResult(ThrowingConsumer.of((status) -> {
				locks.acquire("a", Duration.ZERO).close();
				assertRefused(locks.acquireAsync("a", Duration.ZERO), LockNotAcquiredException.Reason.HELD);
			}));
		locks.acquireAsync("a", Duration.ZERO).join().close();
	}

	@Test
	@Tag("slow")
	void aHolderIsInterruptedAfterItsLongestTime() throws InterruptedException {
		ClusterLocks locks = this.members.start(Object.class, DISABLED).getBean(ClusterLocks.class);
		try (ClusterLock lock = locks.acquire("a", Duration.ZERO)) {
			lock.setMaxHoldTime(Duration.ofMillis(1));
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(new CountDownLatch(1)::await);
		}
	}

	@Test
	void aBeanOfTheApplicationTakesPrecedence() {
		new ApplicationContextRunner().withPropertyValues(DISABLED)
			.withConfiguration(AutoConfigurations.of(ClusterLocksAutoConfiguration.class,
					ClusterLocalAutoConfiguration.class, OwnLocks.class))
			.run((context) -> assertThat(context).getBeanNames(ClusterLocks.class).containsExactly("ownLocks"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anOptionalDependencyGetsTheLocksAndTheirWarning(CapturedOutput output) throws InterruptedException {
		WithProvider bean = this.members.start(WithProvider.class, DISABLED).getBean(WithProvider.class);
		bean.locks().getObject().acquire("a", Duration.ZERO).close();
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theWarningNamesThePropertyThatLeavesALookUpToItsFallback(CapturedOutput output) throws InterruptedException {
		String exclusion = "spring.autoconfigure.exclude=" + ClusterLocalAutoConfiguration.class.getName();
		this.members.start(Object.class, DISABLED).getBean(ClusterLocks.class).acquire("a", Duration.ZERO).close();
		assertThat(output).contains(exclusion);
		new ApplicationContextRunner().withUserConfiguration(Plain.class)
			.withPropertyValues(DISABLED, exclusion)
			.run((context) -> assertThat(context.getBeanProvider(ClusterLocks.class).getIfAvailable()).isNull());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMemberDoesNotUseTheLocksOfADisabledParent() {
		ApplicationContext parent = this.members.start(Object.class, DISABLED);
		ApplicationContext member = this.members.start((beans) -> {
			beans.setParent(parent);
			beans.register(Requiring.class);
		}, "clusterboot.enabled=true");
		assertThat(member.getBean(Requiring.class).locks()).isNotSameAs(parent.getBean(ClusterLocks.class));
	}

	@ParameterizedTest
	@ValueSource(classes = { ThreadPoolTaskScheduler.class, SimpleAsyncTaskScheduler.class })
	@Tag("slow")
	@Tag("patient")
	void scheduledJobsHaveACurrentRun(Class<?> scheduler) {
		Jobs jobs = this.members.start((beans) -> beans.register(Jobs.class, scheduler), DISABLED).getBean(Jobs.class);
		Members.await(() -> jobs.runs.size() == 3);
		assertThat(jobs.runs).containsOnlyKeys("cron", "task", "once");
		assertThat(jobs.runs.values()).allMatch((run) -> run.isOwner() && run.token() > 0);
		assertThat(List.of("cron", "task")).map((job) -> jobs.runs.get(job).dueTime())
			.allMatch((due) -> due.equals(due.truncatedTo(ChronoUnit.SECONDS))
					&& due.isBefore(Instant.now().plusMillis(100)));
		assertThat(jobs.found).as("a run from JobRun.find()").isFalse();
		assertThatIllegalStateException().isThrownBy(jobs::once);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aProcessorThatATestHasMockedStays() {
		String name = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;
		Object mocked = mock(ScheduledAnnotationBeanPostProcessor.class);
		assertThat(this.members.start((context) -> {
			context.register(Scheduling.class);
			context.addBeanFactoryPostProcessor((beans) -> beans.registerSingleton(name, mocked));
		}, DISABLED).getBean(name)).isSameAs(mocked);
	}

	@EnableScheduling
	static class Scheduling {

	}

	private static void assertRefused(CompletableFuture<?> attempt, LockNotAcquiredException.Reason reason) {
		assertThat(attempt).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.havingCause()
			.isInstanceOfSatisfying(LockNotAcquiredException.class,
					(failure) -> assertThat(failure.reason()).isEqualTo(reason));
	}

	@EnableAutoConfiguration
	static class Plain {

	}

	record Requiring(ClusterLocks locks) {
	}

	record WithProvider(ObjectProvider<ClusterLocks> locks) {
	}

	@AutoConfiguration(after = ClusterLocksAutoConfiguration.class)
	static class OwnLocks {

		@Bean
		@ConditionalOnMissingBean
		ClusterLocks ownLocks() {
			return (name, timeout) -> null;
		}

	}

	@EnableScheduling
	static class Jobs implements SchedulingConfigurer {

		final Map<String, JobRun> runs = new ConcurrentHashMap<>();

		volatile boolean found;

		@Scheduled(cron = "* * * * * *")
		@OnOneMember("${job:cron}")
		void eachSecond() {
			once();
		}

		@Scheduled(initialDelay = 0)
		@OnOneMember("once")
		void once() {
			JobRun.find().ifPresent((run) -> this.found = true);
			this.runs.put(JobRun.current().job(), JobRun.current());
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar registrar) {
			ClusterTasks.onOneMember("task").schedule(registrar, new CronTask(this::once, "* * * * * *"));
		}

	}

}
