package com.example.contract.shutdown;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.example.contract.Members;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.ownership.AsyncClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Entities are saved early in a shutdown, and running work can still call them. */
@Tag("slow")
class EntitiesAtShutdownContractTests {

	private static final List<String> IDS = IntStream.range(0, 20).mapToObj(String::valueOf).toList();

	@RegisterExtension
	final Members members = new Members();

	private final Store store = new Store();

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theyAreSavedBeforeTasksAndStoresStopAndAgainAfterLateCalls(boolean enabled) {
		ConfigurableApplicationContext member = start(Meter.class, "clusterboot.enabled=" + enabled);
		ClusterEntities entities = member.getBean(ClusterEntities.class);
		callAll(entities);
		CompletableFuture<Integer> early = Steps.reached(member, Steps.BEFORE_EXECUTORS)
			.thenApply((now) -> this.store.total());
		Future<?> task = Steps.begin(Steps.tasksOf(member), () -> {
			early.get();
			return callAll(entities);
		});
		member.close();
		assertThat(early).isCompletedWithValue(20);
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(Set.of(2));
		assertThat(this.store.total()).isEqualTo(40);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aLateCallGetsANewInstanceWithOnlyWhatWasSaved(boolean enabled) {
		ConfigurableApplicationContext member = start(Meter.class, "clusterboot.enabled=" + enabled);
		Queue<Runnable> writtenLater = new ConcurrentLinkedQueue<>();
		this.store.writer = writtenLater::add;
		ClusterEntities entities = member.getBean(ClusterEntities.class);
		callAll(entities);
		CompletableFuture<Void> late = Steps.reached(member, Steps.BEFORE_EXECUTORS);
		Future<?> task = Steps.begin(Steps.tasksOf(member), () -> {
			late.get();
			return callAll(entities);
		});
		member.close();
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(Set.of(1));
		assertThat(writtenLater).hasSize(2 * IDS.size());
	}

	@Test
	void aTaskCallsThemWhileTheOnlyOtherHostStopsToo() throws Exception {
		ConfigurableApplicationContext member = start(Meter.class);
		ClusterEntities entities = member.getBean(ClusterEntities.class);
		callAll(entities);
		ConfigurableApplicationContext other = start(Meter.class);
		// the open lock keeps that host UP after its entities have ended
		AsyncClusterLock lock = other.getBean(ClusterLocks.class).acquireAsync("open", Patience.LIMIT).get();
		CompletableFuture<Void> moved = Steps.reached(member, Steps.BEFORE_EXECUTORS);
		CompletableFuture<Void> ended = Steps.reached(other, 6);
		Future<?> task = Steps.begin(Steps.tasksOf(member), () -> {
			moved.get();
			callAll(entities);
			CompletableFuture<Void> stopped = Steps.stop(other);
			ended.get();
			callAll(entities);
			assertThat(lock.isHeld()).isTrue();
			lock.close();
			stopped.get();
			return callAll(entities);
		});
		member.close();
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(Set.of(4));
		assertThat(this.store.total()).isEqualTo(80);
	}

	@Test
	void theLastHostSavesTheCallsOfOtherMembersWhileATaskStillRuns() {
		ClusterEntities frontEnd = start(Object.class).getBean(ClusterEntities.class);
		ConfigurableApplicationContext host = start(Meter.class);
		callAll(frontEnd);
		CompletableFuture<Void> saved = Steps.reached(host, Steps.BEFORE_EXECUTORS);
		Future<?> task = Steps.begin(Steps.tasksOf(host), () -> {
			saved.get();
			Set<Integer> counts = callAll(frontEnd);
			Members.await(() -> this.store.total() == 40);
			AtomicInteger saves = new AtomicInteger();
			this.store.writer = (save) -> {
				saves.incrementAndGet();
				save.run();
			};
			IntStream.range(0, 100).forEach((call) -> frontEnd.get(Tally.class, "busy").add());
			assertThat(saves).hasValueLessThan(25);
			return counts;
		});
		assertThat(Steps.stop(host)).succeedsWithin(Duration.ofSeconds(25));
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(Set.of(2));
	}

	@Test
	void aLateCallOfAListedIdStartsNoSchedule() {
		ConfigurableApplicationContext member = start(Partitions.class);
		ClusterEntities entities = member.getBean(ClusterEntities.class);
		Members.await(() -> this.store.runs.get() > 0);
		CompletableFuture<Integer> runs = Steps.reached(member, Steps.BEFORE_EXECUTORS)
			.thenApply((now) -> this.store.runs.get());
		Future<?> task = Steps.begin(Steps.tasksOf(member), () -> {
			runs.get();
			callAll(entities);
			return callAll(entities);
		});
		member.close();
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(Set.of(2));
		assertThat(runs).isCompletedWithValue(this.store.runs.get());
	}

	@Test
	void theirSavesMayWaitBehindAnotherTask() {
		ConfigurableApplicationContext member = start(Meter.class, "spring.task.execution.pool.core-size=1");
		callAll(member.getBean(ClusterEntities.class));
		Executor pool = Steps.tasksOf(member);
		CountDownLatch passivated = new CountDownLatch(IDS.size());
		this.store.writer = (save) -> {
			pool.execute(new FutureTask<>(() -> {
				Steps.work(100);
				save.run();
				return null;
			}));
			passivated.countDown();
		};
		Future<?> task = Steps.begin(pool, () -> passivated.await(Patience.SECONDS, TimeUnit.SECONDS));
		member.close();
		assertThat(task).succeedsWithin(Patience.LIMIT).isEqualTo(true);
		assertThat(this.store.total()).isEqualTo(20);
	}

	private ConfigurableApplicationContext start(Class<?> entity, String... properties) {
		return this.members.start((context) -> {
			context.registerBean(Store.class, () -> this.store);
			context.register(entity);
		}, properties);
	}

	private static Set<Integer> callAll(ClusterEntities entities) {
		return IDS.stream().map((id) -> entities.get(Tally.class, id).add()).collect(Collectors.toSet());
	}

	static class Store {

		final Map<String, Integer> rows = new ConcurrentHashMap<>();

		final AtomicInteger runs = new AtomicInteger();

		volatile Executor writer = Runnable::run;

		int total() {
			return this.rows.values().stream().mapToInt(Integer::intValue).sum();
		}

	}

	interface Tally {

		int add();

	}

	@ClusterEntity(Tally.class)
	static class Meter implements Tally, EntityLifecycle {

		final Store store;

		private String id;

		private int count;

		Meter(Store store) {
			this.store = store;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
			this.count = this.store.rows.getOrDefault(this.id, 0);
		}

		@Override
		public int add() {
			return ++this.count;
		}

		@Override
		public void passivate() {
			this.store.writer.execute(() -> this.store.rows.put(this.id, this.count));
		}

	}

	@ClusterEntity(value = Tally.class, ids = "partitions")
	static class Partition extends Meter {

		Partition(Store store) {
			super(store);
		}

		@Scheduled(fixedDelay = 10)
		void poll() {
			this.store.runs.incrementAndGet();
		}

	}

	@Import(Partition.class)
	static class Partitions {

		@Bean
		EntityIds partitions() {
			return EntityIds.range(IDS.size());
		}

	}

}
