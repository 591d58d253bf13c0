package io.clusterboot.spring.autoconfigure.topics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.splits.LateWrites;
import io.clusterboot.internal.spring.membership.ApplicationExecutors;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests what other members receive from tasks that run while their application stops.
 */
class TasksAtShutdownTests {

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private static final int LAST_PHASE = StageLifecycle.phaseOf(ShutdownStage.ENTITIES) + 2;

	private final Deque<AnnotationConfigApplicationContext> members = new ArrayDeque<>();

	private final List<String> received = new CopyOnWriteArrayList<>();

	private final AtomicInteger notices = new AtomicInteger();

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	@AfterEach
	void stop() {
		this.released.complete(null);
		this.members.forEach(AnnotationConfigApplicationContext::close);
	}

	@Test
	void tasksThatSpringStopsPublishUntilTheyEnd() {
		ApplicationContext remaining = startSubscriber();
		Map<String, Executor> executors = Map.of("pool", new ThreadPoolTaskExecutor(), "scheduler",
				new ThreadPoolTaskScheduler());
		stopWhileTheyPublish(executors, ExecutorConfigurationSupport.DEFAULT_PHASE + 1);
		assertReceivedWithoutLoss(remaining, executors);
	}

	@Test
	@Tag("slow")
	void tasksThatSpringOnlyDestroysPublishUntilTheyEnd() {
		ApplicationContext remaining = startSubscriber();
		Map<String, Executor> executors = Map.of("pool", awaited(new ThreadPoolTaskExecutor(), LIMIT), "scheduler",
				awaited(new ThreadPoolTaskScheduler(), LIMIT), "plain", Executors.newCachedThreadPool(), "threads",
				awaited(new SimpleAsyncTaskScheduler(), LIMIT));
		executors.forEach((name, executor) -> stopWhileTheyPublish(Map.of(name, executor), LAST_PHASE));
		assertReceivedWithoutLoss(remaining, executors);
	}

	@Test
	@Tag("slow")
	void taskThatDoesNotEndGetsItsTimeOnceAndClearsNoCache() {
		startSubscriber();
		ThreadPoolTaskExecutor pool = awaited(new ThreadPoolTaskExecutor(), Duration.ofMillis(1500));
		SimpleAsyncTaskExecutor threads = awaited(new SimpleAsyncTaskExecutor(), Duration.ofMillis(1500));
		AnnotationConfigApplicationContext leaving = start(Map.of("pool", pool, "threads", threads));
		run(threads, this.released::join);
		run(pool, this.released::join);
		assertThat(CompletableFuture.runAsync(leaving::close)).succeedsWithin(LIMIT);
		assertThat(pool).extracting("awaitTerminationMillis").isEqualTo(1000L);
		assertThat(threads).extracting("activeThreads").isEqualTo(Set.of());
		assertThat(this.notices).hasValue(0);
	}

	@Test
	void executorThatIsNotMeantToFinishItsTasksGetsNoTime() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		RootBeanDefinition mailer = new RootBeanDefinition(ExecutorService.class, Executors::newCachedThreadPool);
		mailer.setDestroyMethodName("shutdownNow");
		beans.registerBeanDefinition("mailer", mailer);
		run(beans.getBean(Executor.class), this.released::join);
		Thread stopping = new Thread(() -> new ApplicationExecutors(beans).awaitTasks(LIMIT));
		stopping.start();
		while (stopping.isAlive()) {
			assertThat(stopping.getState()).isNotEqualTo(Thread.State.TIMED_WAITING);
		}
		beans.destroySingletons();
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

	private void stopWhileTheyPublish(Map<String, Executor> executors, int phase) {
		AnnotationConfigApplicationContext leaving = start(executors);
		Topic<String> topic = topicOf(leaving);
		CompletableFuture<Void> reached = new CompletableFuture<>();
		leaving.getBeanFactory().registerSingleton("signal", new Signal(phase, reached));
		// The work continues for longer than an idle node takes to send its end marks
		CompletableFuture<Void> done = reached.thenRunAsync(() -> {
		}, CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
		executors.forEach((name, executor) -> run(executor, () -> {
			done.join();
			topic.publish(name);
		}));
		leaving.close();
	}

	private void assertReceivedWithoutLoss(ApplicationContext remaining, Map<String, Executor> executors) {
		await().atMost(Patience.or(Duration.ofSeconds(15)))
			.untilAsserted(() -> assertThat(this.received).containsExactlyInAnyOrderElementsOf(executors.keySet()));
		assertThat(remaining.getBean(DefaultClusterTopics.class).statistics()).map(TopicStatistics::gaps)
			.containsOnly(0L);
		assertThat(this.notices).hasValue(0);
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

	private ApplicationContext startSubscriber() {
		ApplicationContext member = start(Map.of());
		assertThat(topicOf(member).subscribe(this.received::add).ready()).succeedsWithin(Patience.LIMIT);
		lateWritesOf(member).onFirstNotice(this.notices::incrementAndGet);
		return member;
	}

	private AnnotationConfigApplicationContext start(Map<String, Executor> executors) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.host=127.0.0.1", "clusterboot.port=0").applyTo(member);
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

	/** Reports that the shutdown has reached a phase. */
	private record Signal(int phase, CompletableFuture<Void> reached) implements SmartLifecycle {

		@Override
		public void start() {
			throw new IllegalStateException("It is registered after the start");
		}

		@Override
		public void stop() {
			this.reached.complete(null);
		}

		@Override
		public boolean isRunning() {
			return !this.reached.isDone();
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

}
