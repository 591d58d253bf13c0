package com.example.contract.shutdown;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/** Running tasks can use the cluster until they end, and idle ones cost nothing. */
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
		SimpleAsyncTaskScheduler threads = new SimpleAsyncTaskScheduler();
		threads.setTaskTerminationTimeout(Patience.LIMIT.toMillis());
		Map<Executor, String> executors = Map.of(awaited(new ThreadPoolTaskExecutor()), "",
				awaited(new ThreadPoolTaskScheduler()), "", threads, "close", Executors.newCachedThreadPool(),
				"shutdown", Executors.newFixedThreadPool(1), "shutdownNow");
		executors.forEach((executor, destroy) -> assertPublishes(remaining,
				start(Shop.class, executor, destroy, SHARED), Steps.AFTER_EXECUTORS));
	}

	@Test
	@Tag("slow")
	void anIdleWorkerDelaysNoStopAndClearsNoCache() {
		ApplicationContext remaining = this.members.start(Shop.class, SHARED);
		for (ConfigurableApplicationContext member : List.of(
				start(Shop.class, Executors.newFixedThreadPool(1), "shutdownNow", SHARED),
				start(Locking.class, Executors.newFixedThreadPool(1), "shutdown"))) {
			stockOf(remaining).get("kept", () -> 1);
			Future<?> worker = Steps.begin(member.getBean("pool", Executor.class), new LinkedBlockingQueue<>()::take);
			ExecutorService ofALibrary = Executors.newFixedThreadPool(1);
			Future<?> unrelated = Steps.begin(ofALibrary, worker::get);
			ofALibrary.shutdown();
			assertThat(Steps.stop(member)).succeedsWithin(Duration.ofMillis(4500));
			unrelated.cancel(true);
			assertThat(stockOf(remaining).get("kept")).isNotNull();
			worker.cancel(true);
		}
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "shutdown, spring.application.name=shop", "shutdownNow, clusterboot.shutdown-task-wait=20s" })
	void aBusyTaskOfAPlainPoolCanStillLock(String destroy, String property) throws Exception {
		ConfigurableApplicationContext member = start(Locking.class, Executors.newFixedThreadPool(1), destroy,
				property);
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

	record Locking(ClusterLocks locks) {

		boolean lock() throws InterruptedException {
			try (ClusterLock lock = this.locks.acquire("stock", Patience.LIMIT)) {
				return lock.isHeld();
			}
		}

	}

}
