package com.example.contract.shutdown;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Running tasks can use the cluster until they end, or their time is up. */
@ExtendWith(OutputCaptureExtension.class)
class TasksAtShutdownContractTests {

	private static final String SHARED = "clusterboot.cache.names=stock";

	@RegisterExtension
	final Members members = new Members();

	@Test
	@Tag("slow")
	@Tag("patient")
	void tasksThatSpringStopsPublishUntilTheyEnd() {
		ApplicationContext remaining = this.members.start(Shop.class, SHARED);
		assertPublishes(remaining, start(Shop.class, new ThreadPoolTaskExecutor(), "", SHARED), Steps.BEFORE_EXECUTORS);
		assertPublishes(remaining, start(Shop.class, new ThreadPoolTaskScheduler(), "", SHARED),
				Steps.BEFORE_EXECUTORS);
	}

	@Test
	@Tag("slow")
	void tasksThatSpringOnlyDestroysPublishUntilTheyEnd() {
		ApplicationContext remaining = this.members.start(Shop.class, SHARED);
		Map<Executor, String> executors = Map.of(awaited(new ThreadPoolTaskExecutor()), "",
				awaited(new ThreadPoolTaskScheduler()), "", Executors.newCachedThreadPool(), "shutdown",
				Executors.newFixedThreadPool(1), "shutdownNow");
		executors.forEach((executor, destroy) -> assertPublishes(remaining,
				start(Shop.class, executor, destroy, SHARED), Steps.AFTER_EXECUTORS));
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void tasksOnVirtualThreadsPublishUntilTheyEnd() {
		ApplicationContext remaining = this.members.start(Shop.class, SHARED);
		Map.of("execution", "applicationTaskExecutor", "scheduling", "taskScheduler").forEach((kind, bean) -> {
			ConfigurableApplicationContext leaving = this.members.start(
					(context) -> context.register(Shop.class, Decorated.class), SHARED,
					"spring.threads.virtual.enabled=true", "spring.task." + kind + ".shutdown.await-termination=true",
					"spring.task." + kind + ".shutdown.await-termination-period=1m");
			leaving.getBeanFactory().registerAlias(bean, "pool");
			Decorated own = leaving.getBean(Decorated.class);
			assertThat(leaving.getBean(TaskDecorator.class)).isSameAs(own);
			assertPublishes(remaining, leaving, Steps.AFTER_EXECUTORS);
			assertThat(own.tasks).hasPositiveValue();
		});
	}

	@Test
	@Tag("slow")
	void aTaskOfAnExecutorWithoutACounterFailsOnceTheNodeHasLeft() {
		SimpleAsyncTaskScheduler threads = new SimpleAsyncTaskScheduler();
		threads.setTaskTerminationTimeout(Patience.LIMIT.toMillis());
		this.members.start(Shop.class, SHARED);
		ConfigurableApplicationContext member = start(Shop.class, threads, "close", SHARED);
		Locking locking = new Locking(member.getBean(ClusterLocks.class));
		CompletableFuture<Void> left = Steps.reached(member, 0);
		Future<?> task = Steps.begin(threads, () -> {
			left.get();
			assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> member.publishEvent(new Sold()));
			return locking.lock();
		});
		member.close();
		assertThat(task).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withCauseInstanceOf(LockNotAcquiredException.class);
	}

	@Test
	@Tag("slow")
	void anEndlessWorkerOfAPlainPoolDelaysTheStopBrieflyAndClearsNoCache(CapturedOutput output) {
		ApplicationContext remaining = this.members.start(Shop.class, SHARED);
		ConfigurableApplicationContext member = start(Shop.class, Executors.newFixedThreadPool(1), "shutdownNow",
				SHARED);
		stockOf(remaining).get("kept", () -> 1);
		Future<?> unused = Steps.begin(member.getBean("pool", Executor.class), new LinkedBlockingQueue<>()::take);
		assertThat(Steps.stop(member)).succeedsWithin(Duration.ofSeconds(25));
		assertThat(output).contains("No longer waiting for the tasks of 'pool': they have not ended within 5000 ms");
		assertThat(stockOf(remaining).get("kept")).isNotNull();
	}

	@Test
	@Tag("slow")
	void aWorkerThatALifecycleBeanEndsDelaysNoStop(CapturedOutput output) {
		ConfigurableApplicationContext member = start(Locking.class, Executors.newFixedThreadPool(1), "shutdown");
		Future<?> worker = Steps.begin(member.getBean("pool", Executor.class), new LinkedBlockingQueue<>()::take);
		CompletableFuture<Boolean> ended = Steps.reached(member, SmartLifecycle.DEFAULT_PHASE)
			.thenApply((now) -> worker.cancel(true));
		assertThat(Steps.stop(member)).succeedsWithin(Duration.ofMillis(4500));
		assertThat(ended).isCompletedWithValue(true);
		assertThat(output).doesNotContain("No longer waiting");
	}

	@Test
	@Tag("slow")
	void aPoolForWhichSpringWaitsGetsMoreTimeThanAPlainOne() {
		ConfigurableApplicationContext member = start(Locking.class, awaited(new ThreadPoolTaskExecutor()), "");
		Locking locking = member.getBean(Locking.class);
		CompletableFuture<Void> late = Steps.reached(member, Steps.AFTER_EXECUTORS);
		Future<?> task = Steps.begin(member.getBean("pool", Executor.class), () -> {
			late.get();
			Steps.work(6000);
			return locking.lock();
		});
		member.close();
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(true);
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "shutdown", "shutdownNow" })
	void aBusyTaskOfAPlainPoolCanStillLock(String destroy) throws Exception {
		ConfigurableApplicationContext member = start(Locking.class, Executors.newFixedThreadPool(1), destroy);
		// as a wrapper for tracing, which has no pool of its own
		member.getBeanFactory().registerSingleton("wrapper", new ThreadPoolTaskExecutor());
		Locking locking = member.getBean(Locking.class);
		assertThat(locking.lock()).isTrue();
		CompletableFuture<Void> late = Steps.reached(member, Steps.AFTER_EXECUTORS);
		Future<?> task = Steps.begin(member.getBean("pool", Executor.class), () -> {
			late.get();
			CompletionService<Boolean> parts = new ExecutorCompletionService<>((part) -> new Thread(part).start());
			Future<?> unused = parts.submit(() -> {
				Steps.work(700);
				return true;
			});
			return parts.take().get() && locking.lock();
		});
		member.close();
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(true);
	}

	@Test
	@Tag("slow")
	void theLastEventAndEvictionOfABatchProgramArrive() {
		ApplicationContext remaining = this.members.start(Shop.class, SHARED);
		Cache there = stockOf(remaining);
		Members.await(() -> there.putIfAbsent("sold", 1) != null);
		try (ConfigurableApplicationContext batch = this.members.startWithoutWaiting((context) -> {
			context.register(Shop.class);
			context.registerBean(ApplicationRunner.class, () -> (arguments) -> {
				stockOf(context).evict("sold");
				context.publishEvent(new Sold());
			});
		}, SHARED)) {
			assertThat(batch.getBean(Shop.class).events).contains(new Sold());
		}
		Members.await(() -> there.get("sold") == null && remaining.getBean(Shop.class).events.contains(new Sold()));
	}

	private static void assertPublishes(ApplicationContext remaining, ConfigurableApplicationContext leaving,
			int phase) {
		Shop shop = remaining.getBean(Shop.class);
		shop.events.clear();
		Cache there = stockOf(remaining);
		Stream.of("sold", "kept").forEach((key) -> there.get(key, () -> 1));
		Cache here = stockOf(leaving);
		CompletableFuture<Void> late = Steps.reached(leaving, phase);
		Future<?> task = Steps.begin(leaving.getBean("pool", Executor.class), () -> {
			late.get();
			Steps.work(300);
			here.evict("sold");
			leaving.publishEvent(new Sold());
			return null;
		});
		leaving.close();
		assertThat(task).succeedsWithin(Patience.LIMIT);
		Members.await(() -> there.get("sold") == null && !shop.events.isEmpty());
		assertThat(shop.events).containsExactly(new Sold());
		assertThat(there.get("kept")).isNotNull();
	}

	private ConfigurableApplicationContext start(Class<?> beans, Executor pool, String destroyMethod,
			String... properties) {
		return this.members.start((context) -> {
			context.register(beans);
			context.registerBean("pool", Executor.class, () -> pool,
					(bean) -> bean.setDestroyMethodName(destroyMethod));
		}, properties);
	}

	private static Cache stockOf(ApplicationContext member) {
		return member.getBean(CacheManager.class).getCache("stock");
	}

	private static <T extends ExecutorConfigurationSupport> T awaited(T pool) {
		pool.setWaitForTasksToCompleteOnShutdown(true);
		pool.setAwaitTerminationMillis(Patience.LIMIT.toMillis());
		return pool;
	}

	@ClusterWide
	record Sold() {
	}

	@EnableCaching
	static class Shop {

		final List<Object> events = new CopyOnWriteArrayList<>();

		@Bean
		static CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

		@EventListener({ Sold.class, TopicGapEvent.class })
		void on(Object event) {
			this.events.add(event);
		}

	}

	@EnableScheduling
	static class Decorated implements TaskDecorator {

		final AtomicInteger tasks = new AtomicInteger();

		@Override
		public Runnable decorate(Runnable task) {
			this.tasks.incrementAndGet();
			return task;
		}

	}

	record Locking(ClusterLocks locks) {

		boolean lock() throws InterruptedException {
			try (ClusterLock lock = this.locks.acquire("stock", Patience.LIMIT)) {
				return lock.isHeld();
			}
		}

	}

}
