package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.ClusterSettingsCustomizer;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for the time that running work gets when its application stops. */
class WorkAtShutdownTests {

	@ParameterizedTest
	@CsvSource({ "spring.application.name=shop, 30", "spring.lifecycle.timeout-per-shutdown-phase=2h, 7200",
			"spring.lifecycle.timeout-per-shutdown-phase=500ms, 1",
			"spring.task.execution.shutdown.await-termination-period=2m, 120", "clusterboot.leave-timeout=15s, 30",
			"clusterboot.shutdown-work-timeout=5s, 5", "clusterboot.shutdown-work-timeout=0, 1" })
	@Tag("slow")
	@Tag("patient")
	void followsSpringUnlessTheTimeoutIsSet(String property, int seconds) {
		GuardedApplication.runner()
			.withPropertyValues(property)
			.run((context) -> assertThat(context.getBean(ShutdownSequence.class).workTimeout()).hasSeconds(seconds));
	}

	@ParameterizedTest
	@CsvSource({ "leave-timeout, 2h", "shutdown-work-timeout, -1s", "shutdown-lock-wait, 2d" })
	void aTimeOutOfRangeNamesItsProperty(String name, String value) {
		GuardedApplication.runner()
			.withPropertyValues("clusterboot." + name + "=" + value)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageContaining("clusterboot." + name));
	}

	@Test
	void aSchedulerThatIsConfiguredInCodeNeedsTheTimeout() {
		ApplicationContextRunner application = GuardedApplication.runner()
			.withBean("reports", TaskScheduler.class, () -> {
				ThreadPoolTaskScheduler pool = new ThreadPoolTaskScheduler();
				pool.setAwaitTerminationSeconds(90);
				return pool;
			});
		application.run((context) -> assertThat(context.getBean(ShutdownSequence.class).workTimeout()).hasSeconds(30));
		application.withPropertyValues("clusterboot.shutdown-work-timeout=90s")
			.run((context) -> assertThat(context.getBean(ShutdownSequence.class).workTimeout()).hasSeconds(90));
	}

	@Test
	void aCustomizerSetsOnlyTheTimeToLeave() {
		GuardedApplication.runner()
			.withBean(ClusterSettingsCustomizer.class,
					() -> (settings) -> settings.shutdownTimeout(Duration.ofSeconds(4)))
			.run((context) -> {
				assertThat(context.getBean(ShutdownSequence.class).timeout()).hasSeconds(4);
				assertThat(context.getBean(ShutdownSequence.class).workTimeout()).hasSeconds(30);
			});
	}

	@Tag("slow")
	@Test
	void locksForTheLifetimeOfTheApplicationDoNotGetTheTimeForWork() {
		// The loss of an open lock interrupts its thread, so that must run no later test.
		FutureTask<?> application = new FutureTask<>(() -> GuardedApplication.runner().run((context) -> {
			ClusterLocks locks = context.getBean(ClusterLocks.class);
			Duration timeout = Duration.ofSeconds(20);
			FutureTask<ClusterLock> runner = new FutureTask<>(() -> locks.acquire("of an ended thread", timeout));
			Thread main = new Thread(runner);
			main.start();
			main.join();
			List<ClusterLock> open = List.of(runner.get(), locks.acquireAsync("of no thread", timeout).join(),
					locks.acquire("of the closing thread", timeout));
			assertThat(open).allMatch(ClusterLock::isHeld);
			long begun = System.nanoTime();
			context.close();
			assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(25));
		}));
		new Thread(application).start();
		assertThat(application).succeedsWithin(Patience.LIMIT);
	}

}
