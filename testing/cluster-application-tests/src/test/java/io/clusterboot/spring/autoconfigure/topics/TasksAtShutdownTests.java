package io.clusterboot.spring.autoconfigure.topics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.splits.LateWrites;
import io.clusterboot.internal.spring.membership.ApplicationExecutors;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests what other members receive from tasks that run while their application stops.
 */
class TasksAtShutdownTests {

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private final Deque<AnnotationConfigApplicationContext> members = new ArrayDeque<>();

	private final AtomicInteger notices = new AtomicInteger();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@AfterEach
	void stop() {
		this.released.complete(null);
		this.members.forEach(AnnotationConfigApplicationContext::close);
	}

	@Test
	@Tag("slow")
	@ExtendWith(OutputCaptureExtension.class)
	void taskThatDoesNotEndIsReportedAndClearsNoCache(CapturedOutput output) {
		startSubscriber();
		ThreadPoolTaskExecutor pool = awaited(new ThreadPoolTaskExecutor(), Duration.ofMillis(1500));
		SimpleAsyncTaskExecutor threads = awaited(new SimpleAsyncTaskExecutor(), Duration.ofMillis(1500));
		AnnotationConfigApplicationContext leaving = start(Map.of("pool", pool, "threads", threads),
				"clusterboot.shutdown-work-timeout=1s");
		run(threads, this.released::join);
		run(pool, this.released::join);
		assertThat(CompletableFuture.runAsync(leaving::close)).succeedsWithin(LIMIT);
		assertThat(output).contains("No longer waiting for the tasks of 'pool': they have not ended within 1000 ms");
		assertThat(pool).extracting("awaitTerminationMillis").isEqualTo(1500L);
		assertThat(this.notices).hasValue(0);
	}

	@Test
	void executorWithoutTasksGetsNoTime() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
		Future<?> later = timer.schedule(this.released::join, 1, TimeUnit.HOURS);
		beans.registerSingleton("timer", timer);
		await().atMost(Patience.LIMIT).until(() -> ((ThreadPoolExecutor) timer).getActiveCount() == 0);
		Thread stopping = new Thread(() -> new ApplicationExecutors(beans).awaitTasks(LIMIT, false));
		stopping.start();
		while (stopping.isAlive()) {
			assertThat(stopping.getState()).isNotEqualTo(Thread.State.TIMED_WAITING);
		}
		assertThat(later).isNotDone();
		timer.shutdownNow();
	}

	@Test
	@Tag("slow")
	void closedNodeAlsoReachesAMemberThatHasJoinedSince() {
		startSubscriber();
		AnnotationConfigApplicationContext leaving = start(Map.of());
		LateWrites writes = lateWritesOf(leaving);
		leaving.close();
		lateWritesOf(start(Map.of())).onFirstNotice(this.notices::incrementAndGet);
		writes.report();
		await().atMost(LIMIT).until(() -> this.notices.get() == 2);
	}

	private static void run(Executor executor, Runnable task) {
		CompletableFuture<Void> started = new CompletableFuture<>();
		executor.execute(() -> {
			started.complete(null);
			task.run();
		});
		assertThat(started).succeedsWithin(Patience.LIMIT);
	}

	private static <T extends ExecutorConfigurationSupport> T awaited(T pool, Duration time) {
		pool.setWaitForTasksToCompleteOnShutdown(true);
		pool.setAwaitTerminationMillis(time.toMillis());
		return pool;
	}

	private static SimpleAsyncTaskExecutor awaited(SimpleAsyncTaskExecutor threads, Duration time) {
		threads.setTaskTerminationTimeout(time.toMillis());
		return threads;
	}

	private void startSubscriber() {
		ApplicationContext member = start(Map.of());
		lateWritesOf(member).onFirstNotice(this.notices::incrementAndGet);
	}

	private AnnotationConfigApplicationContext start(Map<String, Executor> executors, String... properties) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.host=127.0.0.1", "clusterboot.port=0").and(properties).applyTo(member);
		if (!this.members.isEmpty()) {
			TestPropertyValues
				.of("clusterboot.seed-nodes=" + this.members.getLast().getBean(Cluster.class).self().address())
				.applyTo(member);
		}
		executors.forEach((name, executor) -> member.registerBean(name, Executor.class, () -> executor,
				(bean) -> bean.setDestroyMethodName("(inferred)")));
		member.register(AutoConfigurations
			.getClasses(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterTopicsAutoConfiguration.class)));
		this.members.addFirst(member);
		member.refresh();
		assertThat(topicOf(member).subscribe((message) -> {
		}).ready()).succeedsWithin(Patience.LIMIT);
		Cluster cluster = member.getBean(Cluster.class);
		await().atMost(Patience.LIMIT)
			.pollInterval(Duration.ofMillis(5))
			.until(() -> cluster.state().selfMember().filter((self) -> self.status() == MemberStatus.UP).isPresent());
		return member;
	}

	private static Topic<String> topicOf(ApplicationContext member) {
		return member.getBean(ClusterTopics.class).topic("work", String.class);
	}

	private static LateWrites lateWritesOf(ApplicationContext member) {
		return ClusterRuntime.of(member.getBean(Cluster.class)).map(ClusterRuntime::lateWrites).orElseThrow();
	}

}
